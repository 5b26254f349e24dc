package io.rondo.jdbc.read;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a position remembers of the rows behind it, to notice those that appear or change there. Rows may leave, by a
 * purge or by an update that moves them ahead. Late rows mostly lie near the position, so the newest rows have a
 * fingerprint each. Older ones are only counted, which an index can do.
 *
 * @param watched the columns of the fingerprints
 * @param spans the older rows, in the order of their values
 * @param newest the fingerprints of the rows above the last span
 * @param values those of the same rows' values alone, which tell a new row from a changed one; none before release 0.8.0
 * @param crowd if many rows have the last span's bound: for each of some cells, the number and the sum of the
 *     fingerprints that fall into it
 */
public record Census(
        List<String> watched, List<Span> spans, List<Integer> newest, List<Integer> values, List<Integer> crowd) {
    public static final Census EMPTY = new Census(List.of(), List.of(), List.of(), List.of(), List.of());

    private static final int MAX_NEWEST = 1_000;
    private static final int MAX_SPANS = 16;
    private static final int CELLS = 128;

    /** Each run fetches a crowd's rows. */
    private static final int MAX_CROWD = 100_000;

    /** The rows above the span before, up to a bound. */
    record Span(String bound, long rows) {}

    public long rows() {
        return spans.stream().mapToLong(Span::rows).sum() + newest.size();
    }

    /** The same spans as they are now. If a watched column is gone, none is watched and the fingerprints are blank. */
    public Census repeat(Key key, Clause behind) throws SQLException {
        Ties ties = new Ties(key.relation(), watched);
        List<Span> counted =
                count(key, Clause.ALWAYS, spans.stream().map(Span::bound).toList());
        Clause recent = behind.and(above(key, spans));
        if (!ties.canHash()) {
            int rows = (int) Math.min(Integer.MAX_VALUE, key.relation().count(recent));
            return new Census(List.of(), counted, Collections.nCopies(rows, 0), values(key, recent), List.of());
        }
        return new Census(
                watched,
                counted,
                ties.fingerprints(key, recent),
                values(key, recent),
                crowd.isEmpty() ? crowd : cells(ties.fingerprints(key, atLastBound(key, spans))));
    }

    private static List<Integer> values(Key key, Clause rows) throws SQLException {
        return new Ties(key.relation(), List.of()).fingerprints(key, rows);
    }

    /** The least number of rows that have appeared since an earlier census of the same spans. */
    public long appeared(Census earlier) {
        int unknown = Ties.without(values, earlier.values).size();
        // If no value is known, the earlier census has none, or the column's type has changed.
        return grownSpans(earlier)
                + (unknown < values.size() ? unknown : Math.max(0, newest.size() - earlier.newest.size()));
    }

    private long grownSpans(Census earlier) {
        long rows = 0;
        for (int i = 0; i < spans.size(); i++) {
            rows += Math.max(0, spans.get(i).rows() - earlier.spans.get(i).rows());
        }
        return rows;
    }

    /** The same for the rows that have appeared or changed. */
    public long strangers(Census earlier) {
        long inCrowd = 0;
        for (int cell = 0; cell < crowd.size(); cell += 2) {
            int more = crowd.get(cell) - earlier.crowd.get(cell);
            boolean other = !crowd.get(cell + 1).equals(earlier.crowd.get(cell + 1));
            inCrowd += more == 0 && other ? 1 : Math.max(0, more);
        }
        long inNewest = watched.isEmpty()
                ? Math.max(0, newest.size() - earlier.newest.size())
                : Ties.without(newest, earlier.newest).size();
        return Math.max(grownSpans(earlier), inCrowd) + inNewest;
    }

    /** The census for a later position, whose rows {@code behind} include this one's. */
    public Census extend(Key key, Clause behind, Ties ties) throws SQLException {
        List<Span> all = new ArrayList<>(spans);
        Clause added = above(key, spans);
        Optional<List<String>> floor = key.greatest(behind.and(added), MAX_NEWEST);
        if (floor.isPresent()) {
            Clause below = added.and(key.compared("<", floor.get()));
            List<String> bounds = new ArrayList<>();
            long rows = key.relation().count(below);
            if (rows > 1 && key.relation().reading().hasLimitAndWindows()) {
                key.bounds(below, rows, MAX_SPANS).forEach(bound -> bounds.add(bound.get(0)));
            }
            bounds.add(floor.get().get(0));
            all.addAll(count(key, added, bounds));
        }
        while (all.size() > MAX_SPANS) {
            mergeSmallest(all);
        }
        long tied = all.isEmpty() ? 0 : key.relation().count(atLastBound(key, all));
        return new Census(
                ties.identity(),
                all,
                ties.fingerprints(key, behind.and(above(key, all))),
                values(key, behind.and(above(key, all))),
                tied > CELLS && tied <= MAX_CROWD ? cells(ties.fingerprints(key, atLastBound(key, all))) : List.of());
    }

    private static void mergeSmallest(List<Span> spans) {
        int first = 0;
        for (int i = 1; i < spans.size() - 1; i++) {
            first = pair(spans, i).rows() < pair(spans, first).rows() ? i : first;
        }
        spans.set(first + 1, pair(spans, first));
        spans.remove(first);
    }

    private static Span pair(List<Span> spans, int first) {
        Span second = spans.get(first + 1);
        return new Span(second.bound(), spans.get(first).rows() + second.rows());
    }

    private static Clause above(Key key, List<Span> spans) {
        return spans.isEmpty() ? Clause.ALWAYS : key.compared(">", lastBound(spans));
    }

    private static Clause atLastBound(Key key, List<Span> spans) {
        return key.compared("=", lastBound(spans));
    }

    private static List<String> lastBound(List<Span> spans) {
        return List.of(spans.get(spans.size() - 1).bound());
    }

    /** Each span is a range of the index, and one statement sees them all at one moment. */
    private static List<Span> count(Key key, Clause rows, List<String> bounds) throws SQLException {
        if (bounds.isEmpty()) {
            return List.of();
        }
        Clause query = Clause.of("");
        Clause after = rows;
        for (int i = 0; i < bounds.size(); i++) {
            List<String> bound = List.of(bounds.get(i));
            query = query.plus(i == 0 ? "" : " UNION ALL ")
                    .plus(key.relation().select(Clause.of(i + ", COUNT(*)"), after.and(key.compared("<=", bound))));
            after = key.compared(">", bound);
        }
        long[] counts = new long[bounds.size()];
        query.query(key.relation().session(), row -> counts[row.getInt(1)] = row.getLong(2));
        return IntStream.range(0, counts.length)
                .mapToObj(i -> new Span(bounds.get(i), counts[i]))
                .toList();
    }

    private static List<Integer> cells(List<Integer> fingerprints) {
        int[] cells = new int[2 * CELLS];
        for (int fingerprint : fingerprints) {
            int cell = 2 * Math.floorMod(fingerprint, CELLS);
            cells[cell]++;
            cells[cell + 1] += fingerprint;
        }
        return Arrays.stream(cells).boxed().toList();
    }
}
