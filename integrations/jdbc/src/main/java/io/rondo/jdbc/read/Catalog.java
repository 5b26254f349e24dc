package io.rondo.jdbc.read;

import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import io.rondo.formats.table.Tables;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.sql.SqlWords;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What one kind of database tells of its tables. This class asks only the driver. Names of columns are bare. Immutable. */
public class Catalog {
    protected static final Session.RowReader<Tables.Reference> REFERENCE =
            row -> new Tables.Reference(row.getString(1), row.getString(2), row.getBoolean(3));

    /** @param charset a hyphen if the column has none of its own */
    public record DeclaredType(String type, String charset) {
        public static final String NO_CHARSET = "-";

        public static DeclaredType of(String type) {
            return new DeclaredType(type, NO_CHARSET);
        }
    }

    protected Catalog() {}

    // Schemas

    /** @param schema empty for that of the connection, here and below */
    public List<String> tables(Session session, Optional<String> schema) throws SQLException {
        Connection connection = session.connection();
        String wanted = schema.orElse(connection.getSchema());
        List<String> names = new ArrayList<>();
        try (ResultSet tables = connection
                .getMetaData()
                .getTables(connection.getCatalog(), wanted, "%", new String[] {"TABLE", "BASE TABLE"})) {
            while (tables.next()) {
                if (wanted == null
                        || wanted.equals(tables.getString("TABLE_SCHEM"))) { // the driver takes it for a pattern
                    names.add(tables.getString("TABLE_NAME"));
                }
            }
        }
        return names;
    }

    public List<Tables.Reference> references(Session session, Optional<String> schema) throws SQLException {
        return List.of();
    }

    protected List<CatalogNotices.Check> checks() {
        return List.of();
    }

    /** Whether {@link #storedName} may differ from the name. */
    public boolean mayCut(String name) {
        return false;
    }

    public String storedName(Session session, String name) throws SQLException {
        return name;
    }

    /** Whether the user lacks the right to read. */
    public boolean isDenied(SQLException e) {
        return Session.NO_PRIVILEGE.equals(e.getSQLState());
    }

    // Tables

    /** Whether it is known to be no view or query. */
    public boolean isTable(Relation relation) throws SQLException {
        return false;
    }

    public List<String> primaryKey(Relation table) throws SQLException {
        return List.of();
    }

    /** Those that have a unique index of their own. */
    protected List<String> uniqueColumns(Relation table) throws SQLException {
        return List.of();
    }

    /** Those that {@code SELECT *} leaves out. */
    protected List<String> invisibleColumns(Relation relation) throws SQLException {
        return List.of();
    }

    /** For each column, what tells it from an earlier one with the same name and type; or none at all. */
    public List<String> columnNumbers(Relation relation) throws SQLException {
        return List.of();
    }

    /** The rows of tables that inherit from it are read with its own, and its key does not bind them. */
    public boolean hasHeirs(Relation table) throws SQLException {
        return false;
    }

    /** The columns that the database leaves null in a row that lacks them. The name is the table's bare one. */
    public List<String> columnsWithoutDefault(Relation table, Optional<String> schema, String name)
            throws SQLException {
        return List.of();
    }

    /** Some rows of a large table, which are found without a scan, and are the same each time. */
    protected Optional<TableSample> sample(Relation table) throws SQLException {
        return Optional.empty();
    }

    // Queries

    /** Adds the definitions of the views that the statements read. These have run in the session's transaction. */
    protected void addViews(Session session, List<String> statements) throws SQLException {
        Set<String> asked = new HashSet<>();
        for (int i = 0; i < statements.size(); i++) {
            List<String> names = SqlWords.of(statements.get(i)).stream()
                    .filter(SqlWords::isName)
                    .map(KeyOrigin::plain)
                    .distinct()
                    .toList();
            if (asked.addAll(names)) {
                viewsNamed(session, names).stream()
                        .filter(view -> !statements.contains(view))
                        .forEach(statements::add);
            }
        }
    }

    /** @param names in lower case */
    protected List<String> viewsNamed(Session session, List<String> names) throws SQLException {
        return List.of();
    }

    protected static String among(List<String> parameters) {
        return " IN (" + String.join(", ", Collections.nCopies(parameters.size(), "?")) + ")";
    }

    /** In lower case. */
    protected Set<String> volatileFunctions(Session session) throws SQLException {
        return Set.of();
    }

    // Types

    public Map<String, DeclaredType> declaredTypes(Relation table) throws SQLException {
        return Map.of();
    }

    /** Chooses for each column the Java type that holds its values. */
    public Schema schemaOf(Relation table) throws SQLException {
        return Shapes.schemaOf(members(table, "*"));
    }

    /** The same for one who may open further connections. */
    public Schema schemaOf(Relation table, Database database) throws Exception {
        return schemaOf(table);
    }

    /** The same for the columns whose types the values of a load must have. */
    public Schema demandedTypes(Relation table) throws SQLException {
        return schemaOf(table);
    }

    protected final List<Shape.Member> members(Relation table, String selected) throws SQLException {
        List<Shape.Member> members = new ArrayList<>();
        try (ResultSet none =
                table.select(Clause.of(selected), Clause.of("1 = 0")).open(table.session(), 0)) {
            ResultSetMetaData columns = none.getMetaData();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                members.add(new Shape.Member(columns.getColumnLabel(i), shapeOf(columns, i)));
            }
        }
        return members;
    }

    /** A type without a counterpart is read as text. */
    protected Shape shapeOf(ResultSetMetaData columns, int index) throws SQLException {
        int type = columns.getColumnType(index);
        return type == Types.NUMERIC || type == Types.DECIMAL
                ? decimal(columns, index)
                : new Shape.Scalar(classOf(type));
    }

    private static Class<?> classOf(int type) {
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

    protected static Shape decimal(ResultSetMetaData columns, int index) throws SQLException {
        return new Shape.Scalar(BigDecimal.class, "", columns.getPrecision(index), columns.getScale(index));
    }
}
