package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Split;
import io.rondo.engine.connector.Connectors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rows of a table above a {@link Watermark}. The greatest value is found first, then {@link OpenWriters} end, and
 * only then is the snapshot taken, which therefore has all rows below that value.
 */
record NewRows<R>(TableSource<R> all, String column, String path) implements IncrementalSource<Long, R, Split> {
    /** A position holds the hashes of at most so many rows. */
    private static final int MAX_TIES = 1_000;

    /** No later transaction gets a time again that has a fraction of a second. */
    private static final Pattern FINE_TIME = Pattern.compile("\\d:\\d\\d:\\d\\d\\.\\d*[1-9]");

    private static final Clause NEVER = Clause.of("1 = 0");

    @Override
    public Class<Long> keyType() {
        return all.keyType();
    }

    @Override
    public Class<R> valueType() {
        return all.valueType();
    }

    @Override
    public String name() {
        return all.name();
    }

    @Override
    public Optional<String> positionPath() {
        return Optional.of(path);
    }

    @Override
    public String positionOwner() {
        return column + " in " + name();
    }

    @Override
    public List<Split> splits(long length) throws Exception {
        return all.splits(length);
    }

    @Override
    public RecordReader<Long, R> open(Split split) throws Exception {
        return all.open(split);
    }

    @Override
    public Increment<Split> splitsAfter(Optional<String> position, long length) throws Exception {
        Optional<Watermark> last =
                position.filter(text -> !text.equals(Watermark.NONE)).map(Watermark::parse);
        Increment<Split> nothing = new Increment<>(List.of(), position.orElse(Watermark.NONE));
        all.requireReachable();
        Optional<List<String>> greatest;
        try (Link link = new Link(all.database())) {
            greatest = link.call(session -> settledGreatest(key(session, ""), last));
        }
        if (greatest.isEmpty()) {
            return nothing;
        }
        String snapshot = Snapshot.forJob(all.database(), true);
        try (Link link = new Link(all.database())) {
            return link.call(session -> cut(key(session, snapshot), last, greatest.get(), length, snapshot))
                    .orElse(nothing);
        }
    }

    private Key key(Session session, String snapshot) throws SQLException {
        Relation relation = all.begin(session, snapshot);
        return new Key(relation, relation.columns(List.of(column)));
    }

    private Optional<List<String>> settledGreatest(Key key, Optional<Watermark> last) throws Exception {
        Relation relation = key.relation();
        if (!TableSource.isStable(relation, List.of(column))) {
            throw new IllegalPlan("The query computes " + column + ", so a row may have another value in the next run."
                    + " Name a stored column whose values rise.");
        }
        if (relation.has(key.hasNull())) {
            throw new IllegalPlan("Some rows have no value in " + column + ", so no run would read them. Fill it in, or"
                    + " leave them out with a query.");
        }
        Optional<List<String>> greatest = key.greatest();
        if (greatest.isEmpty() && relation.has(Clause.ALWAYS)) {
            throw new IllegalPlan("The type of " + column + " cannot be a position. Name a number, a date or a text.");
        }
        if (greatest.isPresent()) {
            OpenWriters.await(all.database(), key, ahead(key, last).and(key.compared("<=", greatest.get())));
        }
        return greatest;
    }

    private static Clause ahead(Key key, Optional<Watermark> last) {
        return last.map(mark -> mark.ahead(key)).orElse(Clause.ALWAYS);
    }

    private Optional<Increment<Split>> cut(
            Key key, Optional<Watermark> stored, List<String> greatest, long length, String snapshot)
            throws SQLException {
        Relation relation = key.relation();
        Optional<Watermark> last = stored.isPresent() ? Optional.of(pastOnlyRow(key, stored.get())) : stored;
        long passed = last.isPresent() ? countPassed(key, last.get()) : 0;
        Clause ahead = ahead(key, last);
        Clause atLast =
                last.map(mark -> key.compared("=", List.of(mark.value()))).orElse(NEVER);
        Clause atGreatest = key.compared("=", greatest);
        Clause below = ahead.and(key.compared("<", greatest));
        List<Long> seen = last.flatMap(Watermark::seen).orElse(List.of());
        List<Long> seenAtGreatest = relation.has(atLast.and(atGreatest)) ? seen : List.of();

        Ties ties = Ties.of(relation);
        List<Long> taken = ties.unseen(ahead.and(atGreatest), seenAtGreatest, MAX_TIES + 1);
        boolean tooMany = seenAtGreatest.size() + taken.size() > MAX_TIES;
        boolean closed = tooMany && FINE_TIME.matcher(greatest.get(0)).find();
        boolean heldBack = tooMany && !closed;
        if (heldBack) {
            Connectors.warn(name() + ": more than " + MAX_TIES + " rows have the greatest " + column + ", "
                    + Clause.textOf(greatest.get(0))
                    + ". They are read once a greater one shows that no more will come.");
        }
        Clause between = last.map(mark -> key.compared(">", List.of(mark.value())))
                .orElse(Clause.ALWAYS)
                .and(key.compared("<", greatest));
        long rowsBetween = relation.count(between);
        if (rowsBetween == 0
                && (heldBack || taken.isEmpty())
                && ties.unseen(below.and(atLast), seen, 1).isEmpty()) {
            return Optional.empty();
        }

        Clause rows = heldBack ? below : ahead.and(key.compared("<=", greatest));
        Watermark next = new Watermark(
                greatest.get(0),
                closed
                        ? Optional.empty()
                        : Optional.of(Stream.concat(seenAtGreatest.stream(), heldBack ? Stream.empty() : taken.stream())
                                .toList()),
                passed + relation.count(closed ? rows : below));
        // The next run takes an id's only row for read, so this one must read it even if its hash has changed.
        Clause byHash = seenAtGreatest.isEmpty() && hasOneRowOfId(key, atGreatest)
                ? atGreatest
                        .plus(" AND 1 < (")
                        .plus(relation.select(Clause.of("COUNT(*)"), atGreatest))
                        .plus(")")
                : atGreatest;
        RowRange.Edges edges = new RowRange.Edges(
                ties.identity(), atLast, seen, tooMany ? NEVER : byHash, tooMany ? List.of() : taken);
        RowRange.Order order = TableSource.order(key, List.of(column), rows);
        // The bounds lie strictly between the two values, so only the first and the last range meet them.
        List<Clause> ranges = key.ranges(between, rowsBetween, all.wantedSplits(rowsBetween, length, snapshot));
        long share = Math.max(1, relation.count(rows) / ranges.size());
        List<Split> splits = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            Optional<RowRange.Edges> own = i == 0 || i == ranges.size() - 1 ? Optional.of(edges) : Optional.empty();
            splits.add(new RowRange(i, rows.and(ranges.get(i)), share, order, snapshot, own));
        }
        return Optional.of(new Increment<>(splits, next.text()));
    }

    /** Without a primary key, an update changes a row's hash. The only row with an id is still the one that was read. */
    private static Watermark pastOnlyRow(Key key, Watermark last) throws SQLException {
        boolean same = last.seen().filter(hashes -> hashes.size() == 1).isPresent()
                && hasOneRowOfId(key, key.compared("=", List.of(last.value())));
        return same ? new Watermark(last.value(), Optional.empty(), last.passed() + 1) : last;
    }

    private static boolean hasOneRowOfId(Key key, Clause value) throws SQLException {
        return key.relation().primaryKey().isEmpty()
                && key.isWhole(value)
                && key.relation().count(value) == 1;
    }

    /** Reports rows that have appeared behind the position. Which ones they are is not known. */
    private long countPassed(Key key, Watermark last) throws SQLException {
        long passed = key.relation().count(last.behind(key));
        if (passed > last.passed()) {
            Connectors.warn(name() + ": rows have appeared whose " + column + " is below the position "
                    + Clause.textOf(last.value()) + " (at least " + (passed - last.passed())
                    + "). No run reads them, unless the position is reset.");
        }
        if (!key.relation().has(key.compared(">=", List.of(last.value())))) {
            Connectors.warn(name() + ": no row's " + column + " reaches the position " + Clause.textOf(last.value())
                    + " any more. If the values have begun again, reset the position.");
        }
        return passed;
    }
}
