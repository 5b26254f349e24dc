package io.rondo.jdbc.postgres;

import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Tables;
import io.rondo.formats.table.Tables.Role;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Catalog;
import io.rondo.jdbc.read.CatalogNotices;
import io.rondo.jdbc.read.CatalogNotices.Check;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.read.TableSample;
import java.math.BigDecimal;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Asks PostgreSQL's system tables. */
final class PostgresCatalog extends Catalog {
    private static final int SAMPLED_PAGES = 500;

    /** Those of extensions belong to the server's installation, as pg_dump has it. */
    private static final String TABLES = """
            SELECT relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE nspname = coalesce(CAST(? AS text), current_schema()) AND relkind IN ('r', 'p') AND NOT relispartition
            AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')""";

    private static final String REFERENCES = """
            SELECT CASE WHEN c.relnamespace = n.oid THEN '' ELSE c.relnamespace::regnamespace || '.' END || c.relname,
              p.relname, confdeltype NOT IN ('a', 'r')
            FROM pg_constraint JOIN pg_class c ON c.oid = coalesce(pg_partition_root(conrelid), conrelid)
            JOIN pg_class p ON p.oid = confrelid JOIN pg_namespace n ON n.oid = p.relnamespace
            WHERE nspname = coalesce(CAST(? AS text), current_schema())""";

    private static final String WITHOUT_DEFAULT = """
            SELECT attname FROM pg_attribute JOIN pg_type t ON t.oid = atttypid WHERE attrelid = to_regclass(?) AND attnum > 0
              AND NOT attisdropped AND NOT atthasdef AND attidentity = '' AND typdefault IS NULL ORDER BY attnum""";

    private static final String IN_SCHEMA = """
             JOIN pg_namespace n ON n.oid = c.relnamespace
            WHERE nspname = coalesce(CAST(? AS text), current_schema()) AND\s""";

    private static final String COLUMNS =
            "SELECT relname, attname FROM pg_attribute JOIN pg_class c ON c.oid = attrelid"
                    + " LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum" + IN_SCHEMA
                    + "NOT attisdropped AND ";

    private static final List<Check> CHECKS = List.of(
            new Check(
                    Role.TARGET,
                    "SELECT relname, tgname FROM pg_trigger JOIN pg_class c ON c.oid = tgrelid" + IN_SCHEMA
                            + "NOT tgisinternal AND tgenabled IN ('O', 'A')",
                    CatalogNotices.TRIGGERS),
            new Check(
                    Role.TARGET,
                    COLUMNS + "(attidentity <> '' OR pg_get_expr(adbin, adrelid) LIKE '%nextval(%')"
                            + " AND NOT EXISTS (" + Sequence.OF_COLUMN + ")",
                    "The copy cannot advance some sequences, so a later insert may get a value that is taken: %s."
                            + " If the source has these columns, call setval after the copy."),
            new Check(Role.TARGET, COLUMNS + "attgenerated <> ''", CatalogNotices.GENERATED),
            new Check(
                    Role.SOURCE_OF_NEW_TABLE,
                    COLUMNS
                            + "(attgenerated <> '' OR attidentity <> '' OR pg_get_expr(adbin, adrelid) LIKE '%nextval(%'"
                            + " OR (SELECT typtype IN ('c', 'd', 'e') FROM pg_type WHERE oid = atttypid))",
                    CatalogNotices.ONLY_VALUES));

    @Override
    public List<String> tables(Session session, Optional<String> schema) throws SQLException {
        return session.texts(TABLES, schema.orElse(null));
    }

    @Override
    public List<Tables.Reference> references(Session session, Optional<String> schema) throws SQLException {
        return session.query(REFERENCE, REFERENCES, schema.orElse(null));
    }

    @Override
    protected List<Check> checks() {
        return CHECKS;
    }

    /** Whether a name may exceed 63 bytes, in any encoding. */
    @Override
    public boolean mayCut(String name) {
        return name.chars().map(each -> each < 0x80 ? 1 : 4).sum() > PostgresValues.MAX_NAME_BYTES;
    }

    @Override
    public String storedName(Session session, String name) throws SQLException {
        return session.texts("SELECT CAST(CAST(? AS text) AS name)", name).get(0);
    }

    private static List<String> ask(Relation table, String query) throws SQLException {
        return table.session().texts(query, table.sql());
    }

    @Override
    public boolean isTable(Relation relation) throws SQLException {
        return relation.isNamed()
                && !ask(relation, "SELECT 1 FROM pg_class WHERE oid = to_regclass(?) AND relkind IN ('r', 'p')")
                        .isEmpty();
    }

    @Override
    public List<String> primaryKey(Relation table) throws SQLException {
        return ask(
                table,
                "SELECT attname FROM pg_index, unnest(indkey) WITH ORDINALITY k (number, place), pg_attribute"
                        + " WHERE indrelid = to_regclass(?) AND indisprimary AND place <= indnkeyatts"
                        + " AND attrelid = indrelid AND attnum = number ORDER BY place");
    }

    @Override
    protected List<String> uniqueColumns(Relation table) throws SQLException {
        return ask(
                table,
                "SELECT attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]"
                        + " WHERE indrelid = to_regclass(?) AND indisunique AND indnkeyatts = 1 AND indpred IS NULL");
    }

    @Override
    public List<String> columnNumbers(Relation relation) throws SQLException {
        return isTable(relation)
                ? ask(
                        relation,
                        "SELECT ' #' || attnum FROM pg_attribute WHERE attrelid = to_regclass(?)"
                                + " AND attnum > 0 AND NOT attisdropped ORDER BY attnum")
                : List.of();
    }

    @Override
    public boolean hasHeirs(Relation table) throws SQLException {
        return !ask(table, "SELECT 1 FROM pg_class WHERE oid = to_regclass(?) AND relkind = 'r' AND relhassubclass")
                .isEmpty();
    }

    @Override
    public List<String> columnsWithoutDefault(Relation table, Optional<String> schema, String name)
            throws SQLException {
        return ask(table, WITHOUT_DEFAULT);
    }

    @Override
    protected Optional<TableSample> sample(Relation table) throws SQLException {
        long pages = table.session()
                .query(
                        row -> row.getLong(1),
                        "SELECT max(pg_relation_size(oid)) / current_setting('block_size')::int FROM pg_class"
                                + " WHERE oid = to_regclass(?) AND relkind = 'r' AND NOT relhassubclass",
                        table.sql())
                .get(0);
        long oneIn = pages / SAMPLED_PAGES;
        String sample = table.sql() + " TABLESAMPLE SYSTEM (100.0 / " + oneIn + ") REPEATABLE (0)";
        return oneIn > 1
                ? Optional.of(TableSample.counted(new Relation(table.session(), sample), Clause.ALWAYS, oneIn))
                : Optional.empty();
    }

    /** The server has locked all views that it has expanded. */
    @Override
    protected void addViews(Session session, List<String> statements) throws SQLException {
        statements.addAll(session.texts("SELECT pg_get_viewdef(c.oid) FROM pg_locks JOIN pg_class c"
                + " ON c.oid = relation WHERE pid = pg_backend_pid() AND relkind = 'v'"
                + " AND relnamespace <> 'pg_catalog'::regnamespace"));
    }

    @Override
    protected Set<String> volatileFunctions(Session session) throws SQLException {
        return new HashSet<>(session.texts("SELECT lower(proname) FROM pg_proc WHERE provolatile = 'v'"));
    }

    @Override
    public Map<String, DeclaredType> declaredTypes(Relation table) throws SQLException {
        Map<String, DeclaredType> types = new HashMap<>();
        PostgresServer.columns(table.session(), table.sql())
                .forEach((name, type) -> types.put(name, DeclaredType.of(type.toString())));
        types.values().removeIf(DeclaredType.of("oid")::equals); // a copy has the contents of large objects
        return types;
    }

    /** Only the server knows how its locale writes money, so such a column demands no type. An oid is written as a number. */
    @Override
    public Schema demandedTypes(Relation table) throws SQLException {
        Schema all = schemaOf(table);
        for (SourceColumn column : table.columns()) {
            all = column.typeName().equals("oid") ? all.with(column.name(), Long.class) : all;
        }
        List<String> typed = new ArrayList<>(all.names());
        typed.removeAll(ask(
                table,
                "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(?) AND atttypid = 'money'::regtype"));
        return all.select(typed);
    }

    @Override
    protected Shape shapeOf(ResultSetMetaData columns, int index) throws SQLException {
        boolean array = columns.getColumnType(index) == Types.ARRAY;
        String name = columns.getColumnTypeName(index).substring(array ? 1 : 0);
        if (name.equals("oid") && !array) { // also a domain such as lo
            return new Shape.Scalar(byte[].class);
        }
        Shape element = name.equals("numeric") ? decimal(columns, index) : new Shape.Scalar(classOf(name));
        return array ? new Shape.ListOf(element) : element;
    }

    private static Class<?> classOf(String type) {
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
}
