package io.rondo.jdbc.write;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.ClaimingCommitter;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.ReplacingCommitter;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Link;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Commits a job's rows in one database. One transaction copies the staged rows of all tables and sets the
 * {@link Marker}. If it can be prepared, preparing does that, and publishing commits it. Otherwise preparing rehearses
 * it, and publishing runs it until it holds. A call that changes anything else first takes over from all earlier calls.
 *
 * <p>If an operator rolls a prepared transaction back, the job waits: finishing would leave files without rows, and
 * copying the rows again would overrule the operator. A job must reach a database by one URL and user, because every
 * step must group the tables alike, even while the database is down.
 */
public final class TableCommitter implements ReplacingCommitter, ClaimingCommitter {
    /**
     * What {@code prepare} returns. That of a prepared transaction which only appends is the bare number of its call.
     *
     * @param call that of the prepared transaction, or {@link #UNPREPARED}
     * @param digest vouches for the stored changes, whose SQL others could alter; empty if all tables are appended to
     */
    private record Vote(long call, String digest) {
        /** Its text is no number, so a release that knows only prepared transactions fails on it. */
        static final long UNPREPARED = -1;

        static Vote parse(String text) {
            String[] words = text.split(" ", 2);
            return new Vote(
                    words[0].equals(Marker.CHECKED) ? UNPREPARED : Long.parseLong(words[0]),
                    words.length == 1 ? "" : words[1]);
        }

        String text() {
            return ((call == UNPREPARED ? Marker.CHECKED : Long.toString(call)) + " " + digest).strip();
        }
    }

    private interface Step {
        void run(Server server, Marker marker) throws SQLException;
    }

    private final Database database;
    private final List<StagingTable> tables;
    private final String job;
    private final long call;
    private Vote vote;

    public TableCommitter(Database database, List<StagingTable> tables, String job, long call) {
        this.database = database;
        this.tables = tables;
        this.job = job;
        this.call = call;
    }

    /** Does not wait for a server that is out of reach, since the URL may be wrong. */
    private void once(Step step) throws Exception {
        try (Session session = database.connect()) {
            run(session, step);
        }
    }

    private void retrying(Step step) throws Exception {
        try (Link link = new Link(database)) {
            link.call(session -> {
                run(session, step);
                return null;
            });
        }
    }

    private void run(Session session, Step step) throws SQLException {
        String id = tables.get(0).name();
        try (Server server = Server.on(session, database.url(), job, Server.sessionName(id, call))) {
            try {
                step.run(
                        server,
                        server.marker(
                                id, tables.stream().map(StagingTable::table).toList()));
            } catch (ConnectorRefusal e) {
                Map<String, List<String>> rights = new LinkedHashMap<>();
                tables.forEach(table -> rights.put(table.table(), Grants.neededFor(table.mode())));
                throw server.withGrants(e, rights);
            }
        }
    }

    /**
     * Evidence: the marker is read back with this call's number, and each staging table's columns are read from the
     * catalog, with one for each component.
     */
    @Override
    public void reserve(String claim) throws Exception {
        once((server, marker) -> {
            server.takeOver(marker, call);
            server.transaction(() -> {
                marker.hold(call);
                List<String> lines = new ArrayList<>(MarkedCommit.lines(server, tables, claim));
                lines.add(Marker.CURRENT);
                marker.setReceipts(lines);
                for (StagingTable table : tables) {
                    table.create(server);
                }
                if (server.hasOtherCommitter(marker)) {
                    throw new IllegalPlan("The job writes to this database through another URL too, and its rows must"
                            + " be one transaction. Take all its tables from one Jdbc, and name those of other schemas"
                            + " as schema.table.");
                }
            });
        });
    }

    /**
     * Evidence: the counts of {@link Load}, or {@link Server#provesAccepted}. After that, the server lists the transaction as
     * prepared, or the marker is read back as checked.
     */
    @Override
    public String prepare(List<String> written, Optional<Instant> began) throws Exception {
        retrying((server, marker) -> {
            server.takeOver(marker, call);
            List<String> stored = new ArrayList<>(written);
            stored.addAll(MarkedCommit.lines(server, tables, MarkedCommit.claimIn(marker.receipts())));
            stored.addAll(marker.release());
            if (began.isPresent()) {
                stored.add(Replacements.line(server, began.get()));
            }
            List<Load> loads = check(server, marker, stored);
            String digest = digest(loads.stream().map(Load::change).toList());
            boolean prepared;
            try {
                prepared = tryOut(server, marker, loads);
            } catch (ConnectorRefusal e) {
                throw withAdvice(server, e);
            }
            if (!prepared) {
                marker.require(Marker.CHECKED);
            } else if (!server.isPrepared(new Branch(marker.id, call))) {
                throw new SQLException("The database does not list the transaction that it has just prepared.");
            }
            vote = new Vote(prepared ? call : Vote.UNPREPARED, digest);
        });
        return vote.text();
    }

    private static ConnectorRefusal withAdvice(Server server, ConnectorRefusal refusal) {
        if (refusal.getCause() instanceof SQLException cause && server.isViolation(cause)) {
            return new ConnectorRefusal(
                    refusal.getMessage() + "\nFilter such rows out, or change the constraint. "
                            + "Unless it is a CHECK or NOT NULL on written columns, --rejects does not take them.",
                    cause);
        }
        return refusal;
    }

    /** Stores what publishing needs, and checks what the database would not. */
    private List<Load> check(Server server, Marker marker, List<String> written) throws SQLException {
        List<Load> loads = new ArrayList<>();
        server.transaction(() -> {
            marker.hold(call);
            if (marker.is(Marker.PUBLISHED)) {
                throw committedByHand();
            }
            for (StagingTable table : tables) {
                loads.add(table.load(server, written));
            }
            marker.setState(Marker.OPEN);
            marker.setReceipts(Stream.concat(
                            written.stream(),
                            loads.stream().map(load -> load.change().line()))
                    .toList());
            for (Load load : loads) {
                server.beforeChecks(load);
                load.requireSameTypes();
                load.checkRows();
            }
        });
        for (Load load : loads) {
            server.afterChecks(load);
        }
        return loads;
    }

    /** Returns true if the transaction is prepared, and false if it has been rehearsed. */
    private boolean tryOut(Server server, Marker marker, List<Load> loads) throws SQLException {
        Replacements replacements = new Replacements(server, marker.receipts());
        replacements.renew(loads);
        if (!server.shouldPrepare(loads)) {
            server.rehearse(() -> {
                marker.hold(call);
                replacements.enterOrRefuse(loads);
                enter(server, loads);
                if (!server.provesAccepted(loads)) {
                    copy(marker, loads);
                }
            });
        } else if (server.prepare(new Branch(marker.id, call), () -> {
            marker.hold(call);
            replacements.enterOrRefuse(loads);
            enter(server, loads);
            copy(marker, loads);
        })) {
            return true;
        }
        server.transaction(() -> {
            marker.hold(call);
            for (Load load : loads) {
                server.makeDurable(load);
            }
            marker.setState(Marker.CHECKED);
        });
        return false;
    }

    /** Defaults and triggers get the time zone that other clients give them. All jobs take their locks in one order. */
    private static void enter(Server server, List<Load> loads) throws SQLException {
        SessionZone.USER.set(server.session);
        for (Load load :
                loads.stream().sorted(Comparator.comparing(Load::table)).toList()) {
            server.enter(load);
        }
    }

    /** Old rows go in the reverse of the order in which new ones come, so that foreign keys hold throughout. */
    private static void copy(Marker marker, List<Load> loads) throws SQLException {
        for (int i = loads.size() - 1; i >= 0; i--) {
            loads.get(i).deleteOldRows();
        }
        for (Load load : loads) {
            load.writeNewRows();
        }
        marker.advance(Marker.PUBLISHED);
    }

    /** Evidence: the marker is read back as published, which it becomes only in the transaction that has the rows. */
    @Override
    public void publish(String prepared) throws Exception {
        retrying((server, marker) -> publish(server, marker, Vote.parse(prepared)));
    }

    private void publish(Server server, Marker marker, Vote given) throws SQLException {
        if (given.call() != Vote.UNPREPARED) {
            commit(server, marker, given);
        } else if (!marker.is(Marker.PUBLISHED)) {
            copyNow(server, marker, given, Marker.CHECKED);
        }
        marker.require(Marker.PUBLISHED);
    }

    /** The database forgets a transaction when it ends, so only the marker tells an earlier commit from a rollback. */
    private void commit(Server server, Marker marker, Vote given) throws SQLException {
        try {
            server.commit(new Branch(marker.id, given.call()));
        } catch (SQLException | ConnectorRefusal e) {
            if (!marker.is(Marker.PUBLISHED)) {
                throw e;
            }
        }
        if (marker.is(Marker.REPEAT)) {
            copyNow(server, marker, given, Marker.REPEAT);
        } else if (!marker.is(Marker.PUBLISHED)) {
            throw new ConnectorRefusal(
                    "The job's prepared transaction was rolled back by hand, so its rows are missing. To have them"
                            + " copied again, run " + marker.statementFor(Marker.REPEAT)
                            + ". To do without them, set the state to '" + Marker.PUBLISHED + "'.");
        }
    }

    private void copyNow(Server server, Marker marker, Vote given, String expectedState) throws SQLException {
        server.takeOver(marker, call);
        try {
            server.transaction(() -> {
                marker.hold(call);
                if (marker.is(expectedState)) {
                    List<String> stored = marker.receipts();
                    List<Load> loads = new Replacements(server, stored).enter(storedLoads(server, stored, given));
                    enter(server, loads);
                    copy(marker, loads);
                } else if (!marker.is(Marker.PUBLISHED)) {
                    throw new ConnectorRefusal(
                            "The database has no record of the checked rows. It has lost data, or the"
                                    + " job published them more than a week ago.");
                }
            });
        } catch (SQLException | IllegalPlan e) {
            if (e instanceof SQLException failure && database.dialect().passes(failure)) {
                throw failure;
            }
            marker.requireNoLaterCall(call);
            throw new ConnectorRefusal(
                    "The job has committed, but its rows are not published yet: " + e.getMessage()
                            + "\nRemove the cause, and the next try publishes them. To do without them, run "
                            + marker.statementFor(Marker.PUBLISHED) + ".",
                    e);
        }
    }

    /** The vote of the call that has stored these lines, on the assumption that nobody has altered them. */
    static String voteOf(List<String> stored, boolean rehearsed, long call) {
        return new Vote(rehearsed ? Vote.UNPREPARED : call, digest(changesIn(stored))).text();
    }

    private static List<Change> changesIn(List<String> stored) {
        return stored.stream()
                .filter(line -> line.startsWith(Change.PREFIX))
                .map(Change::parse)
                .toList();
    }

    private List<Load> storedLoads(Server server, List<String> stored, Vote given) throws SQLException {
        MarkedCommit.requireSameTables(server, tables, stored);
        List<Change> changes = changesIn(stored);
        if (!digest(changes).equals(given.digest())) {
            throw new ConnectorRefusal("The job's marker has been altered.");
        }
        List<Load> loads = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++) {
            loads.add(
                    new Load(server, tables.get(i), given.digest().isEmpty() ? Change.APPEND : changes.get(i), stored));
        }
        return loads;
    }

    private static String digest(List<Change> changes) {
        if (changes.stream().allMatch(Change.APPEND::equals)) {
            return "";
        }
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            changes.forEach(change -> digest.update((change.line() + "\n").getBytes(StandardCharsets.UTF_8)));
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Evidence: staged rows of a job that has committed are dropped only while the marker says that they are published,
     * since a crash or a failover may have undone that. At the end the marker is read back as ended.
     */
    @Override
    public void clean(Optional<String> published) throws Exception {
        Step step = (server, marker) -> {
            if (published.isPresent() && marker.isPending()) {
                publish(server, marker, Vote.parse(published.get()));
            }
            try {
                server.takeOver(marker, call);
            } catch (IllegalPlan refused) {
                if (marker.get(Marker.Field.STATE) == null) {
                    return; // no call can have made anything
                }
                throw refused;
            }
            if (published.isPresent()) {
                List<Change> changes = changesIn(marker.receipts());
                if (changes.stream().anyMatch(change -> !change.dropped().isEmpty())) {
                    MarkedCommit.requireSameTables(server, tables, marker.receipts());
                }
                Replacements replacements = new Replacements(server, marker.receipts());
                if (digest(changes).equals(Vote.parse(published.get()).digest())) {
                    for (int i = 0; i < changes.size(); i++) {
                        if (!replacements.isOvertaken(tables.get(i).table(), changes.get(i))) {
                            tables.get(i).dropColumns(server, changes.get(i).dropped());
                        }
                    }
                }
                for (StagingTable table : tables) {
                    new TableZones(server).settle(table);
                }
            }
            List<String> kept = new ArrayList<>();
            for (StagingTable table : tables) {
                if (!server.dropStaging(table.name())) {
                    kept.add(table.name());
                }
            }
            server.transaction(() -> {
                List<String> release = marker.release();
                marker.end();
                if (!release.isEmpty()) {
                    marker.setReceipts(release);
                }
            });
            if (marker.get(Marker.Field.ENDED) == null) {
                throw new SQLException("The marker " + marker.id + " does not show the job's end.");
            }
            marker.removeOld();
            if (published.isEmpty() && marker.is(Marker.PUBLISHED)) {
                throw committedByHand();
            } else if (!kept.isEmpty()) {
                throw new ConnectorRefusal(
                        "The user may not drop tables, so the job's staging tables stay behind, empty."
                                + " Ask for GRANT DROP on the database, and run DROP TABLE " + String.join(", ", kept)
                                + ".");
            }
        };
        if (published.isPresent()) {
            retrying(step);
        } else {
            once(step);
        }
    }

    private static ConnectorRefusal committedByHand() {
        return new ConnectorRefusal("The job's prepared transaction was committed by hand,"
                + " so its rows are there although the job has not committed.");
    }
}
