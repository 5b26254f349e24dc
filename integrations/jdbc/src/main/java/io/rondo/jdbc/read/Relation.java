package io.rondo.jdbc.read;

import io.rondo.formats.row.RowType;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.sql.SqlWords;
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
public record Relation(Session session, String sql) {

    Reading reading() {
        return Reading.of(session.dialect());
    }

    public Catalog catalog() {
        return reading().catalog();
    }

    public Clause select(Clause columns, Clause where) {
        return Clause.of("SELECT ")
                .plus(columns)
                .plus(" FROM " + sql + " WHERE ")
                .plus(where);
    }

    /** The query for at most this many rows. Other databases give all, since each has its own way to say it. */
    public Clause limited(Clause query, int rows) {
        return reading().hasLimitAndWindows() ? query.plus(" LIMIT " + rows) : query;
    }

    public long count(Clause where) throws SQLException {
        return select(Clause.of("COUNT(*)"), where)
                .query(session, row -> row.getLong(1))
                .get(0);
    }

    public boolean has(Clause where) throws SQLException {
        try (ResultSet rows = limited(select(Clause.of("1"), where), 1).open(session, 1)) {
            return rows.next();
        }
    }

    public List<SourceColumn> columns() throws SQLException {
        return describe("*", List.of());
    }

    /** Also has the invisible columns that the record names, which {@code SELECT *} leaves out. */
    public List<SourceColumn> columnsFor(RowType<?> type) throws SQLException {
        List<SourceColumn> columns = columns();
        List<Integer> found =
                columns.stream().map(column -> type.fieldOf(column.name())).toList();
        if (!IntStream.range(0, type.fields().size()).allMatch(found::contains)) {
            for (String name : catalog().invisibleColumns(this)) {
                if (type.fieldOf(name) >= 0 && !found.contains(type.fieldOf(name))) {
                    columns.addAll(describe(quoted(name), List.of()));
                }
            }
        }
        return columns;
    }

    public List<SourceColumn> columns(List<String> expressions) throws SQLException {
        return expressions.isEmpty() ? List.of() : describe(String.join(", ", expressions), expressions);
    }

    private List<SourceColumn> describe(String list, List<String> expressions) throws SQLException {
        RawValues values = reading().values(session);
        try (ResultSet none = select(Clause.of(list), Clause.of("1 = 0")).open(session, 0)) {
            ResultSetMetaData all = none.getMetaData();
            List<SourceColumn> columns = new ArrayList<>();
            for (int i = 1; i <= all.getColumnCount(); i++) {
                String name = all.getColumnLabel(i);
                columns.add(new SourceColumn(
                        values,
                        name,
                        expressions.isEmpty() ? quoted(name) : "(" + expressions.get(i - 1) + ")",
                        String.valueOf(all.getColumnTypeName(i)),
                        all.getColumnType(i),
                        all.getPrecision(i)));
            }
            return columns;
        }
    }

    public String quoted(String name) throws SQLException {
        String quote =
                session.connection().getMetaData().getIdentifierQuoteString().strip();
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** Whether this is a name alone, perhaps with its schema. */
    public boolean isNamed() {
        return isName(sql);
    }

    public static boolean isName(String sql) {
        List<String> words = SqlWords.of(sql);
        return words.size() == 1 || (words.size() == 3 && words.get(1).equals("."));
    }

    /** The quoted columns of the primary key; none for a view, a query, or a database without a known catalog. */
    public List<String> primaryKey() throws SQLException {
        List<String> columns = new ArrayList<>();
        for (String name : isNamed() ? catalog().primaryKey(this) : List.<String>of()) {
            columns.add(quoted(name));
        }
        return columns;
    }

    /** Whether a column names its row: it has a unique index of its own, or is generated beside a primary key. */
    public boolean isId(String column) throws SQLException {
        if (!isNamed() || !reading().hasLimitAndWindows()) {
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
                || catalog().uniqueColumns(this).stream().anyMatch(name::equalsIgnoreCase);
    }
}
