package io.rondo.jdbc.read;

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
public record Key(Relation relation, List<SourceColumn> columns) {
    /** MariaDB sorts text by its beginning only, and bounds are stored with the job. */
    private static final int LONGEST_BOUND = 250;

    private Reading reading() {
        return relation.reading();
    }

    String list() {
        return columns.stream().map(SourceColumn::sql).collect(Collectors.joining(", "));
    }

    /** A row with a null in its key is in no range. */
    public Clause hasNull() {
        return Clause.of(columns.stream().map(SourceColumn::isNull).collect(Collectors.joining(" OR ", "(", ")")));
    }

    public Clause hasNoNull() {
        return Clause.of("NOT ").plus(hasNull());
    }

    /** @param operator one of =, &lt;, &lt;=, &gt; and &gt;=, with the key on its left */
    public Clause compared(String operator, List<String> bound) {
        return comparedTo(
                operator,
                columns.stream().map(SourceColumn::sql).toList(),
                IntStream.range(0, bound.size())
                        .mapToObj(i -> reading().values().value(columns.get(i), bound.get(i)))
                        .toList());
    }

    /** A database that uses no index to compare rows gets it column by column. */
    private Clause comparedTo(String operator, List<String> left, List<Clause> right) {
        int size = left.size();
        if (size == 1) {
            return Clause.of(left.get(0) + " " + operator + " ").plus(right.get(0));
        } else if (reading().comparesRows()) {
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
    public List<Clause> ranges(Clause sampled, long rows, long wanted) throws SQLException {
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
        Clause descends = !reading().maySortOtherwise()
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
                        + reading().remainder("rondo_n", step)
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
            reading().values().fetchBound(columns.get(i), row, first + i).ifPresent(values::add);
        }
        return values.size() == columns.size() ? Optional.of(values) : Optional.empty();
    }

    /** The greatest key without a null; empty if there is none, or it cannot be a bound. */
    public Optional<List<String>> greatest() throws SQLException {
        return greatest(Clause.ALWAYS, 0);
    }

    /** The same among some rows, after this many have been skipped from the top. */
    public Optional<List<String>> greatest(Clause rows, int skipped) throws SQLException {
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
    public boolean isWhole(Clause rows) throws SQLException {
        if (columns.size() != 1) {
            return false;
        }
        Optional<String> unfit = reading().values().notLongCondition(columns.get(0));
        return unfit.isPresent() && !relation.has(rows.and(Clause.of("(" + unfit.get() + ")")));
    }
}
