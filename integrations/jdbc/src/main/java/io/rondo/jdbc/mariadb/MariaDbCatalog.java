package io.rondo.jdbc.mariadb;

import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Tables;
import io.rondo.formats.table.Tables.Role;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Catalog;
import io.rondo.jdbc.read.CatalogNotices;
import io.rondo.jdbc.read.CatalogNotices.Check;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import java.math.BigDecimal;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks the information schema and the SHOW statements of MariaDB and MySQL. */
final class MariaDbCatalog extends Catalog {
    private static final int UNSIGNED_LONG_DIGITS = 20;

    private static final String REFERENCES = """
            SELECT concat_ws('.', nullif(constraint_schema, unique_constraint_schema), table_name), referenced_table_name,
              delete_rule NOT IN ('NO ACTION', 'RESTRICT')
            FROM information_schema.referential_constraints WHERE unique_constraint_schema = coalesce(?, database())""";

    /** MariaDB spells a missing default as NULL. */
    private static final String WITHOUT_DEFAULT = """
            SELECT column_name FROM information_schema.columns WHERE table_schema = coalesce(?, database()) AND table_name = ?
              AND coalesce(column_default, 'NULL') = 'NULL' AND extra NOT REGEXP 'auto_increment|GENERATED' ORDER BY ordinal_position""";

    private static final String COLUMNS = "SELECT table_name, column_name FROM information_schema.columns"
            + " WHERE table_schema = coalesce(?, database()) AND ";

    private static final List<Check> CHECKS = List.of(
            new Check(
                    Role.SOURCE,
                    COLUMNS + "column_name = 'my_row_id' AND extra LIKE '%auto_increment%INVISIBLE%'",
                    "A primary key that the server has added is not copied, so a mirror replaces its table in each run: %s. To copy it, make the column visible."),
            new Check(
                    Role.TARGET,
                    "SELECT event_object_table, trigger_name FROM information_schema.triggers"
                            + " WHERE event_object_schema = coalesce(?, database())",
                    CatalogNotices.TRIGGERS),
            new Check(Role.TARGET, COLUMNS + "extra LIKE '% GENERATED%'", CatalogNotices.GENERATED),
            new Check(
                    Role.SOURCE_OF_NEW_TABLE,
                    COLUMNS + "(extra LIKE '% GENERATED%' OR extra = 'auto_increment')",
                    CatalogNotices.ONLY_VALUES));

    @Override
    public List<String> tables(Session session, Optional<String> schema) throws SQLException {
        return session.texts(
                "SELECT table_name FROM information_schema.tables WHERE table_schema = coalesce(?, database())"
                        + " AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')",
                schema.orElse(null));
    }

    @Override
    public List<Tables.Reference> references(Session session, Optional<String> schema) throws SQLException {
        return session.query(REFERENCE, REFERENCES, schema.orElse(null));
    }

    @Override
    protected List<Check> checks() {
        return CHECKS;
    }

    @Override
    public boolean isDenied(SQLException e) {
        return e.getErrorCode() == MariaDbServer.COMMAND_DENIED;
    }

    @Override
    public List<String> primaryKey(Relation table) throws SQLException {
        return Clause.of("SHOW KEYS FROM " + table.sql() + " WHERE Key_name = 'PRIMARY'")
                .query(table.session(), row -> row.getString("Column_name"));
    }

    @Override
    protected List<String> uniqueColumns(Relation table) throws SQLException {
        return Clause.of("SHOW COLUMNS FROM " + table.sql() + " WHERE `Key` = 'UNI'")
                .query(table.session(), row -> row.getString(1));
    }

    @Override
    protected List<String> invisibleColumns(Relation relation) throws SQLException {
        return MariaDbColumn.names(relation, MariaDbColumn::isInvisible);
    }

    @Override
    public List<String> columnsWithoutDefault(Relation table, Optional<String> schema, String name)
            throws SQLException {
        return table.session().texts(WITHOUT_DEFAULT, schema.orElse(null), name);
    }

    @Override
    protected List<String> viewsNamed(Session session, List<String> names) throws SQLException {
        List<String> twice = new ArrayList<>(names);
        twice.addAll(names);
        return session.texts(
                "SELECT view_definition FROM information_schema.views WHERE lower(table_name)" + among(names)
                        + " AND (table_schema = DATABASE() OR lower(table_schema)" + among(names) + ")",
                twice.toArray());
    }

    @Override
    public Map<String, DeclaredType> declaredTypes(Relation table) throws SQLException {
        Map<String, DeclaredType> types = new HashMap<>();
        for (MariaDbColumn column : MariaDbColumn.of(table)) {
            String charset = column.collation() == null
                    ? DeclaredType.NO_CHARSET
                    : column.collation().split("_", 2)[0];
            types.put(column.name(), new DeclaredType(column.type().toString(), charset));
        }
        // The copy's key has whole columns, for which these are too long.
        Clause.of("SHOW KEYS FROM " + table.sql() + " WHERE Key_name = 'PRIMARY' AND Sub_part IS NOT NULL")
                .query(table.session(), row -> types.remove(row.getString("Column_name")));
        return types;
    }

    @Override
    public Schema schemaOf(Relation table) throws SQLException {
        List<MariaDbColumn> listed = MariaDbColumn.of(table).stream()
                .filter(column -> !column.isServersKey())
                .toList();
        List<String> names = new ArrayList<>();
        for (MariaDbColumn column : listed) {
            names.add(table.quoted(column.name()));
        }
        List<Shape.Member> members = members(table, names.isEmpty() ? "*" : String.join(", ", names));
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

    /** A BOOLEAN is a TINYINT(1), and may hold any small number. */
    @Override
    protected Shape shapeOf(ResultSetMetaData columns, int index) throws SQLException {
        return switch (columns.getColumnTypeName(index)) {
            case "BOOLEAN", "TINYINT", "YEAR" -> new Shape.Scalar(Short.class);
            case "SMALLINT UNSIGNED" -> new Shape.Scalar(Integer.class);
            case "INT UNSIGNED", "INTEGER UNSIGNED" -> new Shape.Scalar(Long.class);
            case "BIGINT UNSIGNED" -> new Shape.Scalar(BigDecimal.class, "", UNSIGNED_LONG_DIGITS, 0);
            case "TIMESTAMP" -> new Shape.Scalar(Instant.class);
            case "BIT" ->
                columns.getPrecision(index) > 1 ? new Shape.Scalar(String.class) : new Shape.Scalar(Boolean.class);
            default -> super.shapeOf(columns, index);
        };
    }
}
