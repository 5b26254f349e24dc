package io.rondo.jdbc;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.Increment;
import io.rondo.api.io.IncrementalSource;
import io.rondo.api.io.RecordReader;
import io.rondo.api.io.Sink;
import io.rondo.api.io.Split;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.planned.io.SinkFinder;
import io.rondo.engine.planned.io.TrackedSource;
import io.rondo.engine.planned.position.PositionCommands;
import io.rondo.engine.recorded.reject.RejectingSource;
import io.rondo.jdbc.connection.Link;
import io.rondo.jdbc.connection.Moment;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.Census;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.DatabaseClock;
import io.rondo.jdbc.read.JobSnapshots;
import io.rondo.jdbc.read.Key;
import io.rondo.jdbc.read.OpenWriters;
import io.rondo.jdbc.read.Range;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.SourceColumn;
import io.rondo.jdbc.read.TableReader;
import io.rondo.jdbc.read.Ties;
import io.rondo.jdbc.read.Versions;
import io.rondo.jdbc.read.Watermark;
import io.rondo.jdbc.sql.SqlWords;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The rows of a table above a {@link Watermark}. The greatest value is found first, then {@link OpenWriters} end, and
 * if they have committed a row below that value, the job's snapshot is taken anew.
 *
 * @param zone that of the column's times, if the program names it
 * @param ofCopy whether it serves a mirror of {@code rondo copy}, whose user has chosen to trust the cursor, and so is not
 *     refused for them
 */
record NewRows<R>(TableSource<R> all, String column, String path, Optional<ZoneId> zone, boolean ofCopy)
        implements IncrementalSource<Long, R, Split>, TrackedSource, SinkFinder, RejectingSource {
    /** A position holds the hashes of at most this many rows. */
    private static final int MAX_TIES = 1_000;

    /** A later transaction hardly gets a time again that has a fraction of a second. If one does, the census tells. */
    private static final Pattern FINE_TIME = Pattern.compile("\\d:\\d\\d:\\d\\d\\.\\d*[1-9]");

    private static final int DATE_CHARS = 10;
    private static final Pattern DATE = Pattern.compile("text:\\d{4}-\\d\\d-\\d\\d");

    private static final String NAME_ZONE = "the column's time zone as a ZoneId, the last argument of incrementalRows.";

    /** The class of SQL states for a value that does not fit its type. */
    private static final String BAD_DATA = "22";

    private static final Clause NEVER = Clause.of("1 = 0");

    /**
     * Where a run ends.
     *
     * @param over whether the clock gives no more rows that value
     * @param settled false if an open transaction may yet commit a row below it, so that the position must stay
     * @param repeatable whether a row may be given again in a later run
     */
    private record End(List<String> greatest, boolean over, boolean settled, boolean repeatable) {}

    @Override
    public List<Sink<?, ?>> sinksOf(String participant) {
        return all.sinksOf(participant);
    }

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

    /** It notes the missed rows that a run has accepted. */
    @Override
    public boolean movesWithoutRows() {
        return true;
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
        columns(); // refuses a wrong URL, and waits for a migration
        return fixEnd(position, length, false).call();
    }

    @Override
    public List<TrackedSource.Column> columns() throws Exception {
        all.requireReachable();
        return call(session -> columns(all.begin(session, "")));
    }

    private List<TrackedSource.Column> columns(Relation relation) throws SQLException {
        List<SourceColumn> present = relation.columnsFor(all.type());
        List<String> numbers = relation.catalog().columnNumbers(relation);
        BitSet read = new BitSet();
        IntStream.of(TableReader.positions(all.type(), present))
                .filter(place -> place >= 0)
                .forEach(read::set);
        return IntStream.range(0, present.size())
                .mapToObj(i -> new TrackedSource.Column(
                        present.get(i).name(),
                        typeOf(present.get(i)) + (i < numbers.size() ? numbers.get(i) : ""),
                        read.get(i)))
                .toList();
    }

    @Override
    public boolean isUnique(List<String> names) throws Exception {
        all.requireReachable();
        Set<Integer> key = fieldsOfKey();
        return !key.isEmpty() && !key.contains(-1) && fieldsOf(names).containsAll(key);
    }

    private Set<Integer> fieldsOfKey() throws Exception {
        return fieldsOf(call(session -> all.begin(session, "").primaryKey()).stream()
                .map(SqlWords::name)
                .toList());
    }

    /** Has -1 for a column without a component. */
    private Set<Integer> fieldsOf(List<String> columns) {
        return columns.stream().map(all.type()::fieldOf).collect(Collectors.toSet());
    }

    @Override
    public Optional<Size> sizeByKey(List<String> names) throws Exception {
        Set<Integer> key = fieldsOfKey();
        if (key.isEmpty() || key.contains(-1) || !key.equals(fieldsOf(names))) {
            return Optional.empty();
        }
        JobSnapshots snapshots = all.reading().snapshots(all.database());
        String snapshot = snapshots.forTasks(all.database());
        Optional<Moment> moment = all.moment(snapshots);
        try (Link link = new Link(all.database()).at(moment)) {
            long rows = link.call(session -> all.begin(session, snapshot).count(Clause.ALWAYS));
            return Optional.of(new Size(rows, moment.isPresent() || !snapshot.isEmpty()));
        }
    }

    private static String typeOf(SourceColumn column) {
        return column.typeName() + (column.isDecimal() || column.isTime() ? " " + column.precision() : "");
    }

    @Override
    public boolean misses(String name, List<TrackedSource.Column> present) {
        int field = all.type().fieldOf(name);
        return field >= 0 && present.stream().noneMatch(other -> all.type().fieldOf(other.name()) == field);
    }

    @Override
    public Callable<Increment<Split>> fixEnd(Optional<String> position, long length, boolean repeatable)
            throws Exception {
        Increment<RowRange> nothing = new Increment<>(List.of(), position.orElse(Watermark.NONE));
        Optional<Watermark> last = watermark(position.filter(text -> !text.equals(Watermark.NONE)));
        JobSnapshots snapshots = all.reading().snapshots(all.database());
        String first = snapshots.forEnds(all.database());
        Optional<End> end = call(session -> settle(session, first, snapshots, last, repeatable));
        if (end.isEmpty() && !repeatable) {
            return () -> new Increment<>(List.of(), nothing.position());
        }
        return () -> {
            String snapshot = snapshots.forTasks(all.database());
            Optional<Moment> moment = all.moment(snapshots);
            try (Link link = new Link(all.database()).at(moment)) {
                return link.call(session -> {
                    Key key = key(session, snapshot);
                    Increment<RowRange> increment = end.isEmpty()
                            ? nothing
                            : cut(key, last, end.get(), length, snapshot).orElse(nothing);
                    List<RowRange> ranges = new ArrayList<>(increment.splits());
                    if (repeatable && (moment.isPresent() || !snapshot.equals(first))) {
                        beyond(key, last, end, ranges.size(), snapshot).ifPresent(ranges::add);
                    }
                    // A function locks its tables only when it runs.
                    all.reading().checkRewrites(session, !snapshot.isEmpty());
                    return new Increment<>(
                            TableSource.named(ranges, snapshots, session, snapshot, OptionalLong.of(0)),
                            (end.filter(End::settled).isPresent() ? increment : nothing).position());
                });
            }
        };
    }

    /**
     * The rows that have passed the end before the snapshot was taken anew, to which those of other tables may refer. The
     * position stays below them, since nobody has waited for the writers among them.
     */
    private Optional<RowRange> beyond(Key key, Optional<Watermark> last, Optional<End> end, int number, String snapshot)
            throws SQLException {
        Clause later = above(key, last)
                .and(end.map(at -> key.compared(">", at.greatest())).orElse(Clause.ALWAYS));
        Optional<List<String>> newest =
                key.greatest(later.and(DatabaseClock.of(key, zone).reached()), 0);
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        Clause rows = later.and(key.compared("<=", newest.get()));
        Range.Order order = TableSource.order(key, List.of(column), rows);
        return Optional.of(new RowRange(number, rows, key.relation().count(rows), order, snapshot, Optional.empty()));
    }

    private <T> T call(Link.Work<T> work) throws Exception {
        try (Link link = new Link(all.database())) {
            return link.call(work);
        }
    }

    /** What a run has stored, or the plain value that a user has set. */
    private Optional<Watermark> watermark(Optional<String> text) throws Exception {
        Optional<Watermark> stored = text.flatMap(Watermark::parse);
        if (text.isEmpty() || stored.isPresent()) {
            return stored;
        }
        return Optional.of(call(session -> after(key(session, ""), text.get())));
    }

    /** The value is bound as those of the column are. */
    private Watermark after(Key key, String value) throws SQLException {
        String like = key.greatest().map(greatest -> greatest.get(0)).orElse("text:");
        String bound = like.substring(0, like.indexOf(':') + 1) + value;
        try {
            if (DATE.matcher(like).lookingAt() && !DATE.matcher(bound).lookingAt()) { // would be compared as any text
                throw new IllegalArgumentException("no date");
            }
            int afterDate = like.indexOf(':') + 1 + DATE_CHARS;
            if (DATE.matcher(like).lookingAt()
                    && Math.min(like.length(), bound.length()) > afterDate
                    && like.charAt(afterDate) != bound.charAt(afterDate)) {
                throw new IllegalArgumentException("a T sorts after a space");
            }
            long passed = key.relation().count(key.compared("<=", List.of(bound)));
            return new Watermark(bound, Optional.empty(), passed, List.of(), Optional.empty(), Versions.NONE, "");
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).startsWith(BAD_DATA)) {
                throw e;
            }
            throw noValue(value, like);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw noValue(value, like);
        }
    }

    private IllegalPlan noValue(String value, String like) {
        return new IllegalPlan("The position '" + value + "' is no value of " + column + ", such as '"
                + Clause.textOf(like) + "'. Correct it with " + setCommand() + ".");
    }

    String setCommand() {
        return setCommand("VALUE");
    }

    String setCommand(String value) {
        return PositionCommands.of("set", path, positionOwner(), value);
    }

    /** It begins with a hash of the position's owner, since a position that a user has moved to another name may lie anywhere. */
    private String place(Relation relation) throws SQLException {
        return ownerHash() + all.reading().placeOf(relation);
    }

    private String ownerHash() {
        return Integer.toHexString(positionOwner().hashCode()) + ":";
    }

    private void requireSamePlace(Relation relation, Watermark last) throws SQLException {
        if (last.place().startsWith(ownerHash()) && !last.place().equals(place(relation))) {
            Connectors.refuse(
                    "position-of-other-schema",
                    "The position " + path + " belongs to " + all.table() + " in " + Clause.textOf(last.place())
                            + ", and this connection finds it in " + Clause.textOf(place(relation))
                            + ". Correct the URL, or give that table a position of its own. If the table has only"
                            + " moved, accept this until a run has read new rows.");
        }
    }

    private Key key(Session session, String snapshot) throws SQLException {
        Relation relation = all.begin(session, snapshot);
        all.reading().checkRewrites(session, !snapshot.isEmpty());
        return new Key(relation, relation.columns(List.of(column)));
    }

    /** Finds the greatest value, and waits for the transactions that may commit rows below it. */
    private Optional<End> settle(
            Session session, String snapshot, JobSnapshots snapshots, Optional<Watermark> last, boolean repeatable)
            throws Exception {
        Key key = key(session, snapshot);
        Relation relation = key.relation();
        if (last.isPresent()) {
            requireSamePlace(relation, last.get());
        }
        if (!ofCopy && all.reading().isStandby(session)) {
            Connectors.refuse(
                    "reads-standby",
                    all.database().url() + " is a standby or replica, which does not show all open transactions of its"
                            + " primary. The position could pass rows that these commit later. Read " + all.table()
                            + " from the primary, and hand the position to its URL with "
                            + PositionCommands.of("move", path, positionOwner(), "NAME") + " if it has one.");
        }
        DatabaseClock clock = DatabaseClock.of(key, zone);
        Optional<List<String>> greatest = greatest(key, clock, last, !snapshot.isEmpty());
        if (greatest.isEmpty()) {
            return Optional.empty();
        }
        // Rows with a past date often come late, so a later run that cannot repeat rows waits for the next date.
        boolean over = (last.isEmpty()
                        || repeatable
                        || !DATE.matcher(greatest.get().get(0)).matches())
                && clock.isOver(greatest.get());
        Clause rows = ahead(key, last).and(key.compared("<=", greatest.get()));
        // An update leaves an id as it is, so no run would read it.
        List<String> changing = isId(key, greatest.get())
                ? List.of()
                : Ties.ofRecord(relation, all.type()).identity();
        Optional<String> versions = snapshot.isEmpty() || snapshots.isStale()
                ? Optional.empty()
                : all.reading().versions(relation, rows);
        Optional<OpenWriters.Transaction> open = all.reading()
                .await(new OpenWriters(all.database(), key, rows, changing, snapshots.lingering, repeatable));
        if (versions.isEmpty() || !versions.equals(all.reading().versions(all.begin(session, ""), rows))) {
            snapshots.markStale();
        }
        if (open.isEmpty() || repeatable) {
            open.ifPresent(other ->
                    Connectors.notice("A transaction in " + all.database().url() + " is still open (" + other.name()
                            + "), so the next run reads the same rows again."));
            return Optional.of(new End(greatest.get(), over, open.isEmpty(), repeatable));
        }
        return endBefore(open.get(), key(session, ""), clock, rows);
    }

    /** A transaction that has not written to the table, such as a report, holds up only the rows since its start. */
    private Optional<End> endBefore(OpenWriters.Transaction open, Key key, DatabaseClock clock, Clause rows)
            throws SQLException {
        Clause older = open.start()
                .flatMap(clock::before)
                .orElseThrow(() -> OpenWriters.refusal(
                        open.name(),
                        open.start().isPresent() ? "" : all.reading().howToSeeStarts()));
        if (key.relation().has(rows.and(Clause.of("NOT (").plus(older).plus(")")))) {
            warn("a transaction is still open (" + open.name()
                    + "), so the rows that may be from after its start are left for a later run.");
        }
        return key.greatest(rows.and(older), 0).map(value -> new End(value, false, true, false));
    }

    private Optional<List<String>> greatest(Key key, DatabaseClock clock, Optional<Watermark> last, boolean inSnapshot)
            throws SQLException {
        Relation relation = key.relation();
        if (!TableSource.isStable(relation, List.of(column))) {
            throw new IllegalPlan("The query computes " + column + ", so a row may have another value in the next run."
                    + " Name a stored column whose values rise.");
        }
        if (relation.has(key.hasNull())) {
            throw new IllegalPlan("Some rows have no value in " + column
                    + ", so no run would read them. Fill it in, name an expression such as coalesce(" + column
                    + ", created), or leave them out with a query.");
        }
        Clause due = clock.reached();
        Optional<List<String>> greatest = key.greatest(due, 0);
        all.reading().checkRewrites(relation.session(), inSnapshot);
        all.reading().checkHiddenRows(relation);
        if (greatest.isEmpty() && relation.has(due)) {
            throw new IllegalPlan("The type of " + column + " cannot be a position. Name a number, a date or a text.");
        }
        if (!due.equals(Clause.ALWAYS)) {
            warnOfFuture(key, greatest.map(value -> key.compared(">", value)).orElse(Clause.ALWAYS), clock, last);
        }
        if (greatest.isPresent() && clock.mayBeAhead(above(key, last).and(key.compared("=", greatest.get())))) {
            warn("the new position " + Clause.textOf(greatest.get().get(0)) + " has been reached in the database's"
                    + " time zone, but not in UTC. If " + column
                    + " is in UTC, no run reads the rows written until then. Give " + NAME_ZONE);
        }
        return greatest;
    }

    private void warnOfFuture(Key key, Clause above, DatabaseClock clock, Optional<Watermark> last)
            throws SQLException {
        Clause future = above.and(Clause.of("NOT (").plus(clock.reached()).plus(")"));
        long rows = key.relation().count(future);
        if (rows == 0) {
            return;
        }
        String orZone = clock.assumed() ? " If they are local times of another place, give " + NAME_ZONE : "";
        if (last.isPresent() && key.relation().has(future.and(last.get().at(key)))) {
            warn("the position " + Clause.textOf(last.get().value()) + " lies beyond the database's clock, so no change"
                    + " is read until then. If the values are wrong, go back with " + setCommand() + "." + orZone);
        } else {
            warn("rows whose " + column + " lies beyond the database's clock are not read before that time (" + rows
                    + " of them, up to "
                    + key.greatest().map(value -> Clause.textOf(value.get(0))).orElse("?")
                    + "). Correct the values if they are wrong." + orZone);
        }
    }

    /** A date or time can be set anew by an update, even if no two rows have the same. */
    boolean isId(Key key, List<String> value) throws SQLException {
        return !key.columns().get(0).isTime()
                && !DATE.matcher(value.get(0)).lookingAt()
                && key.relation().isId(column);
    }

    void warn(String text) {
        Connectors.warn(name() + ": " + text);
    }

    private static Clause above(Key key, Optional<Watermark> last) {
        return last.map(mark -> key.compared(">", List.of(mark.value()))).orElse(Clause.ALWAYS);
    }

    private static Clause ahead(Key key, Optional<Watermark> last) {
        return last.map(mark -> mark.ahead(key)).orElse(Clause.ALWAYS);
    }

    private Optional<Increment<RowRange>> cut(
            Key key, Optional<Watermark> stored, End end, long length, String snapshot) throws SQLException {
        List<String> greatest = end.greatest();
        Relation relation = key.relation();
        Clause atGreatest = key.compared("=", greatest);
        boolean alone = hasOneRowOfId(key, atGreatest);
        Ties watched = Ties.ofRecord(relation, all.type());
        boolean fine = isFineTime(greatest.get(0));
        Ties ties;
        if (relation.primaryKey().isEmpty()) { // so any column may be what tells two rows apart
            ties = alone ? watched : Ties.ofAllColumns(relation);
        } else { // an update that sets a fine time anew leaves the position, so a row that stays is not read again
            ties = fine ? Ties.ofPrimaryKey(relation) : watched;
        }
        Census census = Census.EMPTY;
        Optional<Watermark> last = stored;
        boolean accepted = false;
        if (stored.isPresent()) {
            PassedRows earlier = new PassedRows(this, key, stored.get(), end.repeatable());
            census = earlier.checkBehind();
            last = Optional.of(resumed(key, stored.get(), ties, earlier));
            earlier.checkTies();
            accepted = earlier.isAccepted();
        }
        Clause ahead = ahead(key, last);
        Clause atLast = last.map(mark -> mark.at(key)).orElse(NEVER);
        Clause below = ahead.and(key.compared("<", greatest));
        List<Long> seen = last.flatMap(Watermark::seen).orElse(List.of());
        List<Long> seenAtGreatest = relation.has(atLast.and(atGreatest)) ? seen : List.of();

        List<Long> tied = ties.hashes(ahead.and(atGreatest), MAX_TIES + 1);
        List<Long> taken = Ties.without(tied, seenAtGreatest);
        boolean tooMany = tied.size() > MAX_TIES;
        boolean closed = tooMany ? fine || end.over() : tied.size() == 1 && isId(key, greatest);
        boolean heldBack = tooMany && !closed && !end.repeatable();
        boolean unhashed = tooMany || closed;
        if (heldBack) {
            warn("more than " + MAX_TIES + " rows have the greatest " + column + ", "
                    + Clause.textOf(greatest.get(0))
                    + ". They are read once a greater one shows that no more will come.");
        }
        Clause between = above(key, last).and(key.compared("<", greatest));
        long rowsBetween = relation.count(between);
        if (rowsBetween == 0
                && (heldBack || taken.isEmpty())
                && ties.unseen(below.and(atLast), seen, 1).isEmpty()) {
            return accepted
                    ? Optional.of(new Increment<>(
                            List.of(),
                            recounted(key, last.get(), census, ties, watched).text()))
                    : Optional.empty();
        }

        Clause rows = heldBack ? below : ahead.and(key.compared("<=", greatest));
        Census passed = census.extend(key, key.compared(closed ? "<=" : "<", greatest), watched);
        // Only the rows' present versions count as seen, since a row may return to an earlier one.
        Watermark next = new Watermark(
                greatest.get(0),
                closed ? Optional.empty() : Optional.of(tooMany ? seenAtGreatest : tied),
                passed.rows(),
                ties.identity(),
                Optional.of(passed),
                unhashed ? Versions.NONE : Versions.of(watched, atGreatest, MAX_TIES),
                place(relation));
        // The next run takes an id's only row for read, so this one must read it even if its hash has changed.
        Clause byHash = seenAtGreatest.isEmpty() && alone
                ? atGreatest
                        .plus(" AND 1 < (")
                        .plus(relation.select(Clause.of("COUNT(*)"), atGreatest))
                        .plus(")")
                : atGreatest;
        Range.Edges edges =
                new Range.Edges(ties.identity(), atLast, seen, unhashed ? NEVER : byHash, unhashed ? List.of() : taken);
        Range.Order order = TableSource.order(key, List.of(column), rows);
        // The bounds lie strictly between the two values, so only the first and the last range meet them.
        List<Clause> ranges = key.ranges(between, rowsBetween, all.wantedSplits(rowsBetween, length, snapshot));
        long share = Math.max(1, relation.count(rows) / ranges.size());
        List<RowRange> splits = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            Optional<Range.Edges> own = i == 0 || i == ranges.size() - 1 ? Optional.of(edges) : Optional.empty();
            splits.add(new RowRange(i, rows.and(ranges.get(i)), share, order, snapshot, own));
        }
        return Optional.of(new Increment<>(splits, next.text()));
    }

    /** The same position, which knows the rows at and behind it as they are now. */
    private Watermark recounted(Key key, Watermark last, Census now, Ties ties, Ties watched) throws SQLException {
        Census passed = now.extend(key, last.behind(key), watched);
        return new Watermark(
                last.value(),
                last.seen(),
                passed.rows(),
                ties.identity(),
                Optional.of(passed),
                last.seen().orElse(List.of()).isEmpty() ? Versions.NONE : Versions.of(watched, last.at(key), MAX_TIES),
                place(key.relation()));
    }

    static boolean isFineTime(String value) {
        return FINE_TIME.matcher(value).find();
    }

    /** The position with the hashes that its rows have in this run's columns. */
    private Watermark resumed(Key key, Watermark last, Ties ties, PassedRows earlier) throws SQLException {
        List<Long> seen = last.seen().orElse(List.of());
        if (seen.isEmpty()) {
            return last;
        }
        Ties stored = Ties.of(key.relation(), last);
        boolean comparable = stored.canHash();
        // Without a primary key, the only row with a whole number is taken for the one that was read.
        if (seen.size() == 1 && hasOneRowOfId(key, last.at(key))) {
            if (comparable && !stored.unseen(last.at(key), seen, 1).isEmpty()) {
                earlier.tellOfChanges("rows whose " + column + " is " + earlier.position(), 1, true);
            }
            return last.withSeen(Optional.empty());
        } else if (!comparable) {
            earlier.refuseRepeat("a column has been dropped or renamed");
            return last.withSeen(Optional.of(List.of()));
        }
        return stored.equals(ties) ? last : last.withSeen(Optional.of(stored.rehashed(last.at(key), seen, ties)));
    }

    static boolean hasOneRowOfId(Key key, Clause value) throws SQLException {
        return key.relation().primaryKey().isEmpty()
                && key.isWhole(value)
                && key.relation().count(value) == 1;
    }
}
