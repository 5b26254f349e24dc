package io.rondo.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The columns by which rows are cut into ranges. Only the database compares keys, so any order and collation will do.
 */
record Key(Relation relation, List<SourceColumn> columns) {
    /** MariaDB sorts text by its beginning only, and bounds are stored with the job. */
    private static final int LONGEST_BOUND = 250;

    private Dialect dialect() {
        return relation.session().dialect();
    }

    String list() {
        return columns.stream().map(SourceColumn::sql).collect(Collectors.joining(", "));
    }

    /** A row with a null in its key is in no range. */
    Clause hasNull() {
        return Clause.of(columns.stream().map(SourceColumn::isNull).collect(Collectors.joining(" OR ", "(", ")")));
    }

    Clause hasNoNull() {
        return Clause.of("NOT ").plus(hasNull());
    }

    /** @param operator one of =, &lt;, &lt;=, &gt; and &gt;=, with the key on its left */
    Clause compared(String operator, List<String> bound) {
        return comparedTo(
                operator,
                columns.stream().map(SourceColumn::sql).toList(),
                bound.stream().map(value -> Clause.value(dialect(), value)).toList());
    }

    /** Only PostgreSQL and SQLite use an index to compare rows; others get it column by column. */
    private Clause comparedTo(String operator, List<String> left, List<Clause> right) {
        int size = left.size();
        if (size == 1) {
            return Clause.of(left.get(0) + " " + operator + " ").plus(right.get(0));
        } else if (dialect() == Dialect.POSTGRES || dialect() == Dialect.SQLITE) {
            return Clause.of("(" + String.join(", ", left) + ") " + operator + " (")
                    .plus(Clause.list(right))
                    .plus(")");
        }
        return Clause.of("(" + left.get(0) + " " + operator.charAt(0) + " ")
                .plus(right.get(0))
                .plus(" OR " + left.get(0) + " = ")
                .plus(right.get(0))
                .and(comparedTo(operator, left.subList(1, size), right.subList(1, size)))
                .plus(")");
    }

    /**
     * Conditions of which each key without a null meets exactly one. They are found by counting rows, since ranges of
     * equal width would be skewed by any gap in the keys.
     *
     * @param sampled the rows that are spread evenly, of which there are {@code rows}
     */
    List<Clause> ranges(Clause sampled, long rows, long wanted) throws SQLException {
        List<Clause> ranges = new ArrayList<>();
        Clause after = Clause.ALWAYS;
        for (List<String> bound : wanted > 1 && rows > 1 ? bounds(sampled, rows, wanted) : List.<List<String>>of()) {
            ranges.add(after.and(compared("<=", bound)));
            after = compared(">", bound);
        }
        ranges.add(after);
        return ranges;
    }

    /** The key of one row in this many. None if they are compared otherwise than sorted, as MariaDB's ENUM is. */
    List<List<String>> bounds(Clause sampled, long rows, long wanted) throws SQLException {
        long step = (rows + wanted - 1) / wanted;
        List<String> names =
                IntStream.range(0, columns.size()).mapToObj(i -> "rondo_k" + i).toList();
        StringBuilder inner = new StringBuilder();
        for (int i = 0; i < columns.size(); i++) {
            inner.append(columns.get(i).sql() + " AS rondo_k" + i + ", "
                    + columns.get(i).selected() + " AS rondo_v" + i + ", ");
        }
        Clause descends = dialect() != Dialect.MARIADB
                ? Clause.of("1 = 0")
                : comparedTo(
                        "<",
                        names,
                        names.stream()
                                .map(name -> Clause.of("LAG(" + name + ") OVER (ORDER BY rondo_n)"))
                                .toList());
        Clause query = Clause.of("SELECT CASE WHEN ")
                .plus(descends)
                .plus(" THEN 1 ELSE 0 END, " + String.join(", ", names).replace('k', 'v') + " FROM (")
                .plus(relation.select(
                        Clause.of(inner + "ROW_NUMBER() OVER (ORDER BY " + list() + ") AS rondo_n"), sampled))
                .plus(") numbered WHERE rondo_n < " + rows + " AND "
                        + (dialect() == Dialect.SQLITE ? "rondo_n % " + step : "MOD(rondo_n, " + step + ")")
                        + " = 0 ORDER BY rondo_n");
        List<List<String>> bounds = new ArrayList<>();
        try (ResultSet row = query.open(relation.session(), 1000)) {
            while (row.next()) {
                if (row.getInt(1) == 1) {
                    return List.of();
                }
                bound(row, 2)
                        .filter(bound -> bounds.isEmpty() || !bound.equals(bounds.get(bounds.size() - 1)))
                        .filter(bound -> bound.stream().allMatch(value -> value.length() <= LONGEST_BOUND))
                        .ifPresent(bounds::add);
            }
        }
        return bounds;
    }

    private Optional<List<String>> bound(ResultSet row, int first) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            // Text of SQLite that is no UTF-8 is fetched as bytes, which sort elsewhere.
            boolean text = dialect() == Dialect.SQLITE && row.getObject(first + i) instanceof String;
            Object raw = columns.get(i).fetch(row, first + i);
            if (!text || raw instanceof String) {
                columns.get(i).bound(raw).ifPresent(values::add);
            }
        }
        return values.size() == columns.size() ? Optional.of(values) : Optional.empty();
    }

    /** The greatest key without a null; empty if there is none, or it cannot be a bound. */
    Optional<List<String>> greatest() throws SQLException {
        return greatest(Clause.ALWAYS, 0);
    }

    /** The same among some rows, after this many have been skipped from the top. */
    Optional<List<String>> greatest(Clause rows, int skipped) throws SQLException {
        String values = columns.stream().map(SourceColumn::selected).collect(Collectors.joining(", "));
        String order = columns.stream().map(column -> column.sql() + " DESC").collect(Collectors.joining(", "));
        Clause query = relation.select(Clause.of(values), hasNoNull().and(rows)).plus(" ORDER BY " + order);
        try (ResultSet row = relation.limited(query, skipped + 1).open(relation.session(), skipped + 1)) {
            for (int i = 0; i <= skipped; i++) {
                if (!row.next()) {
                    return Optional.empty();
                }
            }
            return bound(row, 1);
        }
    }

    /** Whether it is one column, all of whose values in these rows are whole numbers that fit a long. */
    boolean isWhole(Clause rows) throws SQLException {
        if (columns.size() != 1) {
            return false;
        }
        SourceColumn column = columns.get(0);
        String unfit;
        if (dialect() == Dialect.SQLITE) {
            unfit = " OR typeof(" + column.sql() + ") <> 'integer'";
        } else if (column.isDecimal() || column.typeName().equals("BIGINT UNSIGNED")) {
            unfit = " OR " + column.sql() + " <> ROUND(" + column.sql() + ", 0) OR " + column.sql() + " NOT BETWEEN "
                    + Long.MIN_VALUE + " AND " + Long.MAX_VALUE;
        } else if (column.isInteger()) {
            unfit = "";
        } else {
            return false;
        }
        return !relation.has(rows.and(Clause.of("(" + column.isNull() + unfit + ")")));
    }
}
