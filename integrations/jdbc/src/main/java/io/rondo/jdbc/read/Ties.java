package io.rondo.jdbc.read;

import io.rondo.formats.row.RowType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tells apart the rows that have one value of a rising column, and the versions of such a row, by a hash. Equal rows
 * count as often as they occur.
 *
 * @param identity the columns that are hashed
 */
public record Ties(Relation relation, List<String> identity) {
    /** The primary key and the columns that are read, except those that a query computes anew, such as {@code now()}. */
    public static Ties ofRecord(Relation relation, RowType<?> type) throws SQLException {
        Set<String> identity = new LinkedHashSet<>(relation.primaryKey());
        List<SourceColumn> all = relation.columnsFor(type);
        KeyOrigin origin = KeyOrigin.of(relation);
        for (int position : TableReader.positions(type, all)) {
            if (position >= 0 && origin.kindOf(all.get(position).sql()) == KeyOrigin.Kind.STABLE) {
                identity.add(all.get(position).sql());
            }
        }
        return identity.isEmpty() ? ofAllColumns(relation) : new Ties(relation, List.copyOf(identity));
    }

    public static Ties ofAllColumns(Relation relation) throws SQLException {
        return new Ties(
                relation, relation.columns().stream().map(SourceColumn::sql).toList());
    }

    /** Has no columns if there is no such key. */
    public static Ties ofPrimaryKey(Relation relation) throws SQLException {
        return new Ties(relation, relation.primaryKey());
    }

    /** Those of a position. One that names no columns has hashed only the primary key, if there is one. */
    public static Ties of(Relation relation, Watermark position) throws SQLException {
        if (!position.hashed().isEmpty()) {
            return new Ties(relation, position.hashed());
        }
        Ties primary = ofPrimaryKey(relation);
        return primary.identity.isEmpty() ? ofAllColumns(relation) : primary;
    }

    /** False if a column has been dropped or renamed. A primary key may be invisible to {@code SELECT *}. */
    public boolean canHash() throws SQLException {
        List<String> present = new ArrayList<>(ofAllColumns(relation).identity);
        present.addAll(relation.primaryKey());
        for (String name : relation.catalog().invisibleColumns(relation)) {
            present.add(relation.quoted(name));
        }
        return present.containsAll(identity);
    }

    /** The hashes of the rows that meet a condition; at most this many. */
    public List<Long> hashes(Clause where, int most) throws SQLException {
        List<Long> hashes = new ArrayList<>();
        scan(identity, where, most, row -> hashes.add(RowHash.of(0, row, 0, row.length)));
        return hashes;
    }

    /** The same for those that are not among the seen. */
    public List<Long> unseen(Clause where, List<Long> seen, int most) throws SQLException {
        return without(hashes(where, seen.size() + most), seen);
    }

    /** How many of the seen rows meet a condition. */
    long countSeen(Clause where, List<Long> seen) throws SQLException {
        return rehashed(where, seen, new Ties(relation, List.of())).size();
    }

    /** The hashes that seen rows have in other columns. */
    public List<Long> rehashed(Clause where, List<Long> seen, Ties other) throws SQLException {
        Map<Long, Integer> left = counted(seen);
        List<Long> hashes = new ArrayList<>();
        List<String> both =
                Stream.concat(identity.stream(), other.identity.stream()).toList();
        scan(both, where, Integer.MAX_VALUE, row -> {
            if (remove(left, RowHash.of(0, row, 0, identity.size()))) {
                hashes.add(RowHash.of(0, row, identity.size(), row.length));
            }
        });
        return hashes;
    }

    /** A hash of 32 bits for each row that meets a condition, which also covers its value of the key. */
    List<Integer> fingerprints(Key key, Clause where) throws SQLException {
        List<Integer> fingerprints = new ArrayList<>();
        List<String> columns =
                Stream.concat(Stream.of(key.list()), identity.stream()).toList();
        scan(columns, where, Integer.MAX_VALUE, row -> fingerprints.add((int) RowHash.of(0, row, 0, row.length)));
        return fingerprints;
    }

    private void scan(List<String> expressions, Clause where, int most, Consumer<Object[]> each) throws SQLException {
        List<SourceColumn> columns = relation.columns(expressions);
        Clause query = relation.select(
                Clause.list(columns.stream()
                        .map(column -> Clause.of(column.selected()))
                        .toList()),
                where);
        Object[] values = new Object[columns.size()];
        try (ResultSet rows = relation.limited(query, most).open(relation.session(), 100)) {
            for (int read = 0; read < most && rows.next(); read++) {
                for (int i = 0; i < values.length; i++) {
                    values[i] = columns.get(i).fetch(rows, i + 1);
                }
                each.accept(values);
            }
        }
    }

    public static <T> List<T> without(List<T> hashes, List<T> known) {
        Map<T, Integer> left = counted(known);
        List<T> others = new ArrayList<>();
        for (T hash : hashes) {
            if (!remove(left, hash)) {
                others.add(hash);
            }
        }
        return others;
    }

    static <T> Map<T, Integer> counted(List<T> hashes) {
        Map<T, Integer> counts = new HashMap<>();
        hashes.forEach(hash -> counts.merge(hash, 1, Integer::sum));
        return counts;
    }

    /** Takes out one occurrence, and returns whether there was one. */
    static <T> boolean remove(Map<T, Integer> counts, T hash) {
        boolean there = counts.containsKey(hash);
        counts.computeIfPresent(hash, (same, count) -> count == 1 ? null : count - 1);
        return there;
    }
}
