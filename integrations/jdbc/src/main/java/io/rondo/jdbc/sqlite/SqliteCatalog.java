package io.rondo.jdbc.sqlite;

import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Tables;
import io.rondo.formats.table.Tables.Role;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Catalog;
import io.rondo.jdbc.read.CatalogNotices;
import io.rondo.jdbc.read.CatalogNotices.Check;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.TableSample;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks SQLite's pragmas and its table of definitions. */
final class SqliteCatalog extends Catalog {
    private static final String REFERENCES = """
            SELECT c.name, p.name, k.on_delete NOT IN ('NO ACTION', 'RESTRICT')
            FROM pragma_foreign_keys, pragma_table_list c, pragma_foreign_key_list(c.name) k, pragma_table_list p
            WHERE foreign_keys AND p.name = k.[table] COLLATE NOCASE""";

    /** A key of integers numbers its rows itself. Generated columns are not listed. */
    private static final String WITHOUT_DEFAULT = """
            SELECT name FROM pragma_table_info(?)
            WHERE upper(coalesce(dflt_value, 'NULL')) = 'NULL' AND NOT (pk AND upper(type) = 'INTEGER')""";

    private static final String GENERATED_COLUMNS =
            "SELECT t.name, c.name FROM pragma_table_list t, pragma_table_xinfo(t.name) c"
                    + " WHERE ? IS NULL AND t.type = 'table' AND hidden > 1";

    private static final List<Check> CHECKS = List.of(
            new Check(
                    Role.TARGET,
                    "SELECT tbl_name, name FROM sqlite_master WHERE ? IS NULL AND type = 'trigger'",
                    CatalogNotices.TRIGGERS),
            new Check(Role.TARGET, GENERATED_COLUMNS, CatalogNotices.GENERATED),
            new Check(Role.SOURCE_OF_NEW_TABLE, GENERATED_COLUMNS, CatalogNotices.ONLY_VALUES));

    @Override
    public List<String> tables(Session session, Optional<String> schema) throws SQLException {
        return session.texts(
                "SELECT name FROM pragma_table_list WHERE type IN ('table', 'virtual') AND name NOT GLOB 'sqlite_*'");
    }

    @Override
    public List<Tables.Reference> references(Session session, Optional<String> schema) throws SQLException {
        return session.query(REFERENCE, REFERENCES);
    }

    @Override
    protected List<Check> checks() {
        return CHECKS;
    }

    @Override
    public List<String> primaryKey(Relation table) throws SQLException {
        return table.session()
                .texts(
                        "SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk",
                        SqliteServer.bareName(table.sql()));
    }

    @Override
    protected List<String> uniqueColumns(Relation table) throws SQLException {
        return table.session()
                .texts(
                        "SELECT min(c.name) FROM pragma_index_list(?) i, pragma_index_info(i.name) c"
                                + " WHERE i.[unique] AND NOT i.partial GROUP BY i.name HAVING count(*) = 1",
                        SqliteServer.bareName(table.sql()));
    }

    @Override
    public List<String> columnsWithoutDefault(Relation table, Optional<String> schema, String name)
            throws SQLException {
        return table.session().texts(WITHOUT_DEFAULT, name);
    }

    @Override
    protected Optional<TableSample> sample(Relation table) throws SQLException {
        Optional<RowNumbers> numbers = RowNumbers.of(table);
        return numbers.isPresent() ? Optional.of(numbers.get().sample()) : Optional.empty();
    }

    @Override
    protected List<String> viewsNamed(Session session, List<String> names) throws SQLException {
        return session.texts(
                "SELECT sql FROM sqlite_master WHERE type = 'view' AND lower(name)" + among(names), names.toArray());
    }

    @Override
    public Map<String, DeclaredType> declaredTypes(Relation table) throws SQLException {
        Map<String, DeclaredType> types = new HashMap<>();
        Clause.of("PRAGMA table_xinfo(" + table.sql() + ")")
                .query(
                        table.session(),
                        row -> types.put(row.getString("name"), DeclaredType.of(row.getString("type"))));
        return types;
    }

    @Override
    public Schema schemaOf(Relation table, Database database) throws Exception {
        return SqliteShapes.of(table, database);
    }

    @Override
    public Schema demandedTypes(Relation table) throws SQLException {
        return SqliteShapes.observed(table);
    }
}
