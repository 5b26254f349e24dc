package io.rondo.jdbc;

import io.rondo.formats.table.Tables.Role;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Asks a database's catalog for what a copy of its tables does not carry or see. Each query gives a table and a name. */
final class CatalogNotices {
    private static final String IN_POSTGRES_SCHEMA = """
             JOIN pg_namespace n ON n.oid = c.relnamespace
            WHERE nspname = coalesce(CAST(? AS text), current_schema()) AND\s""";

    private static final String POSTGRES_COLUMNS =
            "SELECT relname, attname FROM pg_attribute JOIN pg_class c ON c.oid = attrelid"
                    + " LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum" + IN_POSTGRES_SCHEMA
                    + "NOT attisdropped AND ";

    private static final String MARIADB_COLUMNS = "SELECT table_name, column_name FROM information_schema.columns"
            + " WHERE table_schema = coalesce(?, database()) AND ";

    private static final String SQLITE_GENERATED =
            "SELECT t.name, c.name FROM pragma_table_list t, pragma_table_xinfo(t.name) c"
                    + " WHERE ? IS NULL AND t.type = 'table' AND hidden > 1";

    private static final String GENERATED =
            "The target computes its generated columns, and takes no values for them: %s.";

    private static final String ONLY_VALUES =
            "A new table gets the values of these columns, but not their sequences, expressions or user-defined types: %s."
                    + " To have those and the source's triggers, indexes and constraints, create the tables first.";

    /** @param notice has a {@code %s} for the names */
    private record Check(Role role, Dialect dialect, String query, String notice) {}

    private record Found(String table, String name) {}

    private static final String TRIGGERS =
            "Triggers fire for the copied rows, and may change them or other tables: %s. Disable them during the copy to get the source's values.";

    private static final String FOREIGN_KEYS =
            "A foreign key may change rows without raising their rising column, and the mirror then keeps the old values: %s."
                    + " To copy such a table whole in each run, name the rising columns of the other tables as TABLE.COLUMN.";

    private static final List<Check> CHECKS = List.of(
            new Check(
                    Role.SOURCE,
                    Dialect.POSTGRES,
                    "SELECT relname, attname FROM pg_attribute JOIN pg_class c ON c.oid = attrelid"
                            + " JOIN pg_type t ON t.oid = atttypid" + IN_POSTGRES_SCHEMA
                            + "attnum > 0 AND NOT attisdropped AND CAST('oid' AS regtype) IN (t.oid, typbasetype)",
                    "The copy has only the numbers of large objects, and not their contents: %s. That does not apply to a column for which --type 'COLUMN=byte[]' fetches the contents."),
            new Check(
                    Role.SOURCE,
                    Dialect.MARIADB,
                    MARIADB_COLUMNS + "column_name = 'my_row_id' AND extra LIKE '%auto_increment%INVISIBLE%'",
                    "A primary key that the server has added is not copied, so a mirror replaces its table in each run: %s. To copy it, make the column visible."),
            new Check(
                    Role.MIRRORED_SOURCE,
                    Dialect.POSTGRES,
                    "SELECT relname, conname FROM pg_constraint JOIN pg_class c ON c.oid = conrelid"
                            + IN_POSTGRES_SCHEMA
                            + "contype = 'f' AND (confdeltype IN ('n', 'd') OR confupdtype IN ('c', 'n', 'd'))",
                    FOREIGN_KEYS),
            new Check(
                    Role.MIRRORED_SOURCE,
                    Dialect.MARIADB,
                    "SELECT table_name, constraint_name FROM information_schema.referential_constraints"
                            + " WHERE constraint_schema = coalesce(?, database())"
                            + " AND (delete_rule LIKE 'SET %' OR update_rule NOT IN ('NO ACTION', 'RESTRICT'))",
                    FOREIGN_KEYS),
            new Check(
                    Role.MIRRORED_SOURCE,
                    Dialect.SQLITE,
                    "SELECT t.name, k.[from] FROM pragma_table_list t, pragma_foreign_key_list(t.name) k"
                            + " WHERE ? IS NULL AND (on_delete LIKE 'SET %' OR on_update NOT IN ('NO ACTION', 'RESTRICT'))",
                    FOREIGN_KEYS),
            new Check(
                    Role.TARGET,
                    Dialect.POSTGRES,
                    "SELECT relname, tgname FROM pg_trigger JOIN pg_class c ON c.oid = tgrelid" + IN_POSTGRES_SCHEMA
                            + "NOT tgisinternal AND tgenabled IN ('O', 'A')",
                    TRIGGERS),
            new Check(
                    Role.TARGET,
                    Dialect.MARIADB,
                    "SELECT event_object_table, trigger_name FROM information_schema.triggers"
                            + " WHERE event_object_schema = coalesce(?, database())",
                    TRIGGERS),
            new Check(
                    Role.TARGET,
                    Dialect.SQLITE,
                    "SELECT tbl_name, name FROM sqlite_master WHERE ? IS NULL AND type = 'trigger'",
                    TRIGGERS),
            new Check(
                    Role.TARGET,
                    Dialect.POSTGRES,
                    POSTGRES_COLUMNS + "(attidentity <> '' OR pg_get_expr(adbin, adrelid) LIKE '%nextval(%')"
                            + " AND NOT EXISTS (" + Sequence.OF_COLUMN + ")",
                    "The copy cannot advance some sequences, so a later insert may get a value that is taken: %s."
                            + " If the source has these columns, call setval after the copy."),
            new Check(Role.TARGET, Dialect.POSTGRES, POSTGRES_COLUMNS + "attgenerated <> ''", GENERATED),
            new Check(Role.TARGET, Dialect.MARIADB, MARIADB_COLUMNS + "extra LIKE '% GENERATED%'", GENERATED),
            new Check(Role.TARGET, Dialect.SQLITE, SQLITE_GENERATED, GENERATED),
            new Check(
                    Role.SOURCE_OF_NEW_TABLE,
                    Dialect.POSTGRES,
                    POSTGRES_COLUMNS
                            + "(attgenerated <> '' OR attidentity <> '' OR pg_get_expr(adbin, adrelid) LIKE '%nextval(%'"
                            + " OR (SELECT typtype IN ('c', 'd', 'e') FROM pg_type WHERE oid = atttypid))",
                    ONLY_VALUES),
            new Check(
                    Role.SOURCE_OF_NEW_TABLE,
                    Dialect.MARIADB,
                    MARIADB_COLUMNS + "(extra LIKE '% GENERATED%' OR extra = 'auto_increment')",
                    ONLY_VALUES),
            new Check(Role.SOURCE_OF_NEW_TABLE, Dialect.SQLITE, SQLITE_GENERATED, ONLY_VALUES));

    private CatalogNotices() {}

    /** One notice for each kind of finding in these tables. */
    static List<String> of(Session session, Optional<String> schema, Role role, List<String> tables)
            throws SQLException {
        List<String> notices = new ArrayList<>();
        for (Check check : CHECKS) {
            if (check.role() == role && check.dialect() == session.dialect()) {
                List<String> names = session
                        .query(row -> new Found(row.getString(1), row.getString(2)), check.query(), schema.orElse(null))
                        .stream()
                        .filter(found -> tables.contains(found.table()))
                        .map(found -> found.name() + " of " + found.table())
                        .distinct()
                        .sorted()
                        .toList();
                if (!names.isEmpty()) {
                    notices.add(check.notice().formatted(String.join(", ", names)));
                }
            }
        }
        return notices;
    }
}
