package io.rondo.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells apart the rows that have one value of a rising column, by the hash of their primary key, or of all their columns
 * if there is none. Equal rows count as often as they occur.
 */
record Ties(Relation relation, List<String> identity) {
    static Ties of(Relation relation) throws SQLException {
        List<String> primary = relation.primaryKey();
        return new Ties(
                relation,
                primary.isEmpty()
                        ? relation.columns().stream().map(SourceColumn::sql).toList()
                        : primary);
    }

    /** The hashes of the rows that meet a condition and are not among those seen; at most so many. */
    List<Long> unseen(Clause where, List<Long> seen, int most) throws SQLException {
        Map<Long, Integer> left = counted(seen);
        List<SourceColumn> columns = relation.columns(identity);
        Clause query = relation.select(
                Clause.list(columns.stream()
                        .map(column -> Clause.of(column.selected()))
                        .toList()),
                where);
        List<Long> hashes = new ArrayList<>();
        Object[] values = new Object[columns.size()];
        try (ResultSet rows = relation.limited(query, seen.size() + most).open(relation.session(), 100)) {
            while (hashes.size() < most && rows.next()) {
                for (int i = 0; i < values.length; i++) {
                    values[i] = columns.get(i).fetch(rows, i + 1);
                }
                long hash = RowHash.of(0, values, 0, values.length);
                if (!remove(left, hash)) {
                    hashes.add(hash);
                }
            }
        }
        return hashes;
    }

    static Map<Long, Integer> counted(List<Long> hashes) {
        Map<Long, Integer> counts = new HashMap<>();
        hashes.forEach(hash -> counts.merge(hash, 1, Integer::sum));
        return counts;
    }

    /** Takes out one occurrence, and returns whether there was one. */
    static boolean remove(Map<Long, Integer> counts, long hash) {
        boolean there = counts.containsKey(hash);
        counts.computeIfPresent(hash, (same, count) -> count == 1 ? null : count - 1);
        return there;
    }
}
