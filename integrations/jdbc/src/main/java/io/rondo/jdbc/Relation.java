package io.rondo.jdbc;

import io.rondo.formats.row.RowType;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Asks about a table, a view or a query in parentheses.
 *
 * @param sql what stands after FROM
 */
record Relation(Session session, String sql) {
    Clause select(Clause columns, Clause where) {
        return Clause.of("SELECT ")
                .plus(columns)
                .plus(" FROM " + sql + " WHERE ")
                .plus(where);
    }

    /** The query for at most this many rows. Other databases give all, since each has its own way to say it. */
    Clause limited(Clause query, int rows) {
        return session.dialect() == Dialect.OTHER ? query : query.plus(" LIMIT " + rows);
    }

    long count(Clause where) throws SQLException {
        return select(Clause.of("COUNT(*)"), where)
                .query(session, row -> row.getLong(1))
                .get(0);
    }

    boolean has(Clause where) throws SQLException {
        try (ResultSet rows = limited(select(Clause.of("1"), where), 1).open(session, 1)) {
            return rows.next();
        }
    }

    /** Waits for the transactions that hold a table of these rows in PostgreSQL. Only a plan locks partitions. */
    void lock(Clause rows) throws SQLException {
        if (session.dialect() == Dialect.POSTGRES) {
            limited(select(Clause.of("1"), rows), 0).open(session, 0).close();
        }
    }

    List<SourceColumn> columns() throws SQLException {
        return describe("*", List.of());
    }

    /** Also has the invisible columns that the record names, which {@code SELECT *} leaves out. */
    List<SourceColumn> columnsFor(RowType<?> type) throws SQLException {
        List<SourceColumn> columns = columns();
        List<Integer> found =
                columns.stream().map(column -> type.fieldOf(column.name())).toList();
        if (!IntStream.range(0, type.fields().size()).allMatch(found::contains)) {
            for (String name : MariaDbColumn.names(this, MariaDbColumn::isInvisible)) {
                if (type.fieldOf(name) >= 0 && !found.contains(type.fieldOf(name))) {
                    columns.addAll(describe(quoted(name), List.of()));
                }
            }
        }
        return columns;
    }

    List<SourceColumn> columns(List<String> expressions) throws SQLException {
        return expressions.isEmpty() ? List.of() : describe(String.join(", ", expressions), expressions);
    }

    private List<SourceColumn> describe(String list, List<String> expressions) throws SQLException {
        try (ResultSet none = select(Clause.of(list), Clause.of("1 = 0")).open(session, 0)) {
            ResultSetMetaData all = none.getMetaData();
            List<SourceColumn> columns = new ArrayList<>();
            for (int i = 1; i <= all.getColumnCount(); i++) {
                String name = all.getColumnLabel(i);
                columns.add(new SourceColumn(
                        session.dialect(),
                        name,
                        expressions.isEmpty() ? quoted(name) : "(" + expressions.get(i - 1) + ")",
                        String.valueOf(all.getColumnTypeName(i)),
                        all.getColumnType(i),
                        all.getPrecision(i)));
            }
            return columns;
        }
    }

    String quoted(String name) throws SQLException {
        String quote =
                session.connection().getMetaData().getIdentifierQuoteString().strip();
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** Whether this is a name alone, perhaps with its schema. */
    boolean isNamed() {
        return isName(sql);
    }

    static boolean isName(String sql) {
        List<String> words = SqlWords.of(sql);
        return words.size() == 1 || (words.size() == 3 && words.get(1).equals("."));
    }

    /** Whether this is a table of PostgreSQL, and no view or query. */
    boolean isTable() throws SQLException {
        return isNamed()
                && !session.texts("SELECT 1 FROM pg_class WHERE oid = to_regclass(?) AND relkind IN ('r', 'p')", sql)
                        .isEmpty();
    }

    /** The quoted columns of the primary key; none for a view, a query, or another database than the three known. */
    List<String> primaryKey() throws SQLException {
        List<String> columns = new ArrayList<>();
        for (String name : isNamed() ? primaryKeyNames() : List.<String>of()) {
            columns.add(quoted(name));
        }
        return columns;
    }

    /** Whether a column names its row: it has a unique index of its own, or is generated beside a primary key. */
    boolean isId(String column) throws SQLException {
        if (!isNamed() || session.dialect() == Dialect.OTHER) {
            return false;
        }
        List<String> primary = primaryKey();
        String name;
        try (ResultSet none = select(Clause.of(column), Clause.of("1 = 0")).open(session, 0)) {
            if (!primary.isEmpty() && none.getMetaData().isAutoIncrement(1)) {
                return true;
            }
            name = none.getMetaData().getColumnLabel(1);
        }
        return (primary.size() == 1 && primary.get(0).equalsIgnoreCase(quoted(name)))
                || uniqueNames().stream().anyMatch(name::equalsIgnoreCase);
    }

    private List<String> uniqueNames() throws SQLException {
        List<String> words = SqlWords.of(sql);
        return switch (session.dialect()) {
            case POSTGRES ->
                session.texts(
                        "SELECT attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]"
                                + " WHERE indrelid = to_regclass(?) AND indisunique AND indnkeyatts = 1"
                                + " AND indpred IS NULL",
                        sql);
            case MARIADB ->
                Clause.of("SHOW COLUMNS FROM " + sql + " WHERE `Key` = 'UNI'").query(session, row -> row.getString(1));
            case SQLITE ->
                session.texts(
                        "SELECT min(c.name) FROM pragma_index_list(?) i, pragma_index_info(i.name) c"
                                + " WHERE i.[unique] AND NOT i.partial GROUP BY i.name HAVING count(*) = 1",
                        SqlWords.name(words.get(words.size() - 1)));
            case OTHER -> List.of();
        };
    }

    List<String> primaryKeyNames() throws SQLException {
        List<String> words = SqlWords.of(sql);
        return switch (session.dialect()) {
            case POSTGRES ->
                session.texts(
                        "SELECT attname FROM pg_index, unnest(indkey) WITH ORDINALITY k (number, place), pg_attribute"
                                + " WHERE indrelid = to_regclass(?) AND indisprimary AND place <= indnkeyatts"
                                + " AND attrelid = indrelid AND attnum = number ORDER BY place",
                        sql);
            case MARIADB ->
                Clause.of("SHOW KEYS FROM " + sql + " WHERE Key_name = 'PRIMARY'")
                        .query(session, row -> row.getString("Column_name"));
            case SQLITE ->
                session.texts(
                        "SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk",
                        SqlWords.name(words.get(words.size() - 1)));
            case OTHER -> List.of();
        };
    }
}
