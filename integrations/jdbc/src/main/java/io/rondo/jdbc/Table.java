package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A table and the record class of its rows. */
record Table<R>(String name, RowType<R> type, List<ScalarType> scalars) {
    /**
     * The column of a record's component.
     *
     * @param quoted its name in statements
     * @param stored the class in which the driver is asked for its values
     */
    record Column(int field, String quoted, Class<?> stored) {
        Object read(ResultSet row, int index) throws SQLException {
            if (stored == String.class) {
                return row.getString(index);
            } else if (stored == byte[].class) {
                return row.getBytes(index);
            }
            return stored == Object.class ? row.getObject(index) : row.getObject(index, stored);
        }

        static String list(List<Column> columns) {
            return columns.stream().map(Column::quoted).collect(Collectors.joining(", "));
        }
    }

    Table(String name, Class<R> type) {
        this(name, RowType.of(type));
    }

    private Table(String name, RowType<R> type) {
        this(name, type, type.scalars("JDBC"));
    }

    /**
     * The columns in the order of the components. Throws an {@link IllegalPlan} if one is missing that is not optional.
     */
    List<Column> columns(Session session) throws SQLException {
        String quote =
                session.connection().getMetaData().getIdentifierQuoteString().strip();
        try (Statement statement = session.connection().createStatement()) {
            ResultSetMetaData all = statement
                    .executeQuery("SELECT * FROM " + name + " WHERE 1 = 0")
                    .getMetaData();
            List<String> names = new ArrayList<>();
            for (int i = 1; i <= all.getColumnCount(); i++) {
                names.add(all.getColumnLabel(i));
            }
            int[] positions = type.positionsIn(names);
            List<Column> columns = new ArrayList<>();
            for (int field = 0; field < positions.length; field++) {
                int at = positions[field];
                if (at >= 0) {
                    columns.add(new Column(
                            field,
                            quote + names.get(at).replace(quote, quote + quote) + quote,
                            storedClass(all, at + 1)));
                }
            }
            return columns;
        } catch (BadValue e) {
            throw new IllegalPlan(e.getMessage() + ".", e);
        } catch (SQLException e) {
            throw Session.unlessLasting(e);
        }
    }

    /** The classes of java.sql would shift times by the JVM's zone. */
    private static Class<?> storedClass(ResultSetMetaData all, int column) throws SQLException {
        boolean zoned = all.getColumnTypeName(column).endsWith("tz"); // PostgreSQL's driver says it only there
        return switch (all.getColumnType(column)) {
            case Types.DATE -> LocalDate.class;
            case Types.TIME -> zoned ? OffsetTime.class : LocalTime.class;
            case Types.TIMESTAMP -> zoned ? OffsetDateTime.class : LocalDateTime.class;
            case Types.TIMESTAMP_WITH_TIMEZONE -> OffsetDateTime.class;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> byte[].class;
            case Types.BIT,
                    Types.BOOLEAN,
                    Types.TINYINT,
                    Types.SMALLINT,
                    Types.INTEGER,
                    Types.BIGINT,
                    Types.REAL,
                    Types.FLOAT,
                    Types.DOUBLE,
                    Types.NUMERIC,
                    Types.DECIMAL -> Object.class;
            default -> String.class;
        };
    }
}
