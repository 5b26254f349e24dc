package io.rondo.jdbc;

import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Chooses for each column of a table the Java type that holds its values. A type without a counterpart is read as text. */
final class ColumnShapes {
    private static final Shape.Scalar TEXT = new Shape.Scalar(String.class);
    private static final int UNSIGNED_LONG_DIGITS = 20;

    private ColumnShapes() {}

    static Schema of(Relation table) throws SQLException {
        if (table.session().dialect() == Dialect.SQLITE) {
            return SqliteShapes.of(table);
        }
        List<Shape.Member> members = new ArrayList<>();
        List<MariaDbColumn> listed = MariaDbColumn.of(table).stream()
                .filter(column -> !column.isServersKey())
                .toList();
        List<String> names = new ArrayList<>();
        for (MariaDbColumn column : listed) {
            names.add(table.quoted(column.name()));
        }
        Clause all = Clause.of(names.isEmpty() ? "*" : String.join(", ", names));
        try (ResultSet none = table.select(all, Clause.of("1 = 0")).open(table.session(), 0)) {
            ResultSetMetaData columns = none.getMetaData();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                Shape shape =
                        switch (table.session().dialect()) {
                            case POSTGRES -> ofPostgres(columns, i);
                            case MARIADB -> ofMariaDb(columns, i);
                            default -> standard(columns, i);
                        };
                members.add(new Shape.Member(columns.getColumnLabel(i), shape));
            }
        }
        // MySQL's driver calls a TINYINT(1) a BIT. Released copies have made booleans of those that hold only 0 and 1.
        for (int i = 0; i < listed.size(); i++) {
            if (listed.get(i).type().kind().equals("tinyint")
                    && members.get(i).shape().equals(new Shape.Scalar(Boolean.class))
                    && table.has(Clause.of(names.get(i) + " NOT IN (0, 1)"))) {
                members.set(i, new Shape.Member(members.get(i).name(), new Shape.Scalar(Short.class)));
            }
        }
        return Shapes.schemaOf(members);
    }

    private static Shape ofPostgres(ResultSetMetaData columns, int index) throws SQLException {
        boolean array = columns.getColumnType(index) == Types.ARRAY;
        String name = columns.getColumnTypeName(index).substring(array ? 1 : 0);
        Shape element = name.equals("numeric") ? decimal(columns, index) : new Shape.Scalar(ofPostgres(name));
        return array ? new Shape.ListOf(element) : element;
    }

    private static Class<?> ofPostgres(String type) {
        return switch (type) {
            case "bool" -> Boolean.class;
            case "int2", "smallserial" -> Short.class;
            case "int4", "serial" -> Integer.class;
            case "int8", "bigserial", "oid" -> Long.class;
            case "float4" -> Float.class;
            case "float8" -> Double.class;
            case "money" -> BigDecimal.class;
            case "bytea" -> byte[].class;
            case "uuid" -> UUID.class;
            case "date" -> LocalDate.class;
            case "time" -> LocalTime.class;
            case "timestamp" -> LocalDateTime.class;
            case "timestamptz" -> Instant.class;
            default -> String.class;
        };
    }

    /** A BOOLEAN is a TINYINT(1), and may hold any small number. */
    private static Shape ofMariaDb(ResultSetMetaData columns, int index) throws SQLException {
        return switch (columns.getColumnTypeName(index)) {
            case "BOOLEAN", "TINYINT", "YEAR" -> new Shape.Scalar(Short.class);
            case "SMALLINT UNSIGNED" -> new Shape.Scalar(Integer.class);
            case "INT UNSIGNED", "INTEGER UNSIGNED" -> new Shape.Scalar(Long.class);
            case "BIGINT UNSIGNED" -> new Shape.Scalar(BigDecimal.class, "", UNSIGNED_LONG_DIGITS, 0);
            case "TIMESTAMP" -> new Shape.Scalar(Instant.class);
            case "BIT" -> columns.getPrecision(index) > 1 ? TEXT : new Shape.Scalar(Boolean.class);
            default -> standard(columns, index);
        };
    }

    private static Shape standard(ResultSetMetaData columns, int index) throws SQLException {
        int type = columns.getColumnType(index);
        return type == Types.NUMERIC || type == Types.DECIMAL
                ? decimal(columns, index)
                : new Shape.Scalar(standard(type));
    }

    private static Class<?> standard(int type) {
        return switch (type) {
            case Types.BIT, Types.BOOLEAN -> Boolean.class;
            case Types.TINYINT, Types.SMALLINT -> Short.class;
            case Types.INTEGER -> Integer.class;
            case Types.BIGINT -> Long.class;
            case Types.REAL -> Float.class;
            case Types.FLOAT, Types.DOUBLE -> Double.class;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> byte[].class;
            case Types.DATE -> LocalDate.class;
            case Types.TIME -> LocalTime.class;
            case Types.TIMESTAMP -> LocalDateTime.class;
            case Types.TIMESTAMP_WITH_TIMEZONE -> Instant.class;
            default -> String.class;
        };
    }

    private static Shape decimal(ResultSetMetaData columns, int index) throws SQLException {
        return new Shape.Scalar(BigDecimal.class, "", columns.getPrecision(index), columns.getScale(index));
    }
}
