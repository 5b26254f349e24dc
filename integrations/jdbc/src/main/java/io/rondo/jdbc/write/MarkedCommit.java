package io.rondo.jdbc.write;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.PendingCommit.Progress;
import io.rondo.engine.planned.io.PendingTables;
import io.rondo.formats.row.RowType;
import io.rondo.jdbc.connection.Database;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A job's commit as its {@link Marker} shows it. The marker names the job's tables from the reservation on, so neither the
 * program nor the vote is needed to settle it.
 *
 * @param tables empty for a job of 0.5.0 or older
 * @param vote what preparing has returned, made anew from the marker
 * @param call later than all calls so far
 */
record MarkedCommit(
        Database database,
        String id,
        String job,
        List<StagingTable> tables,
        Progress progress,
        String vote,
        long call,
        String claim)
        implements PendingTables {
    private static final String CLAIM_LINE = "claim ";
    private static final String RESOLVED_LINE = "resolved ";
    private static final Pattern TABLE_LINE = Pattern.compile("table (rondo_[0-9a-f]{32}) (\\S+)( skips)?");

    /** Above the calls of a master, which have the ordinal of their step in their upper half. */
    private static final long FIRST_CALL = 4L << Integer.SIZE;

    /** The lines that name these tables and the claim among a marker's receipts. */
    static List<String> lines(Server server, List<StagingTable> tables, String claim) throws SQLException {
        Stream<String> named = tables.stream()
                .map(table -> "table " + table.name() + " " + URLEncoder.encode(table.table(), StandardCharsets.UTF_8)
                        + (table.mode().allowsSkippedRows() ? " skips" : ""));
        List<String> lines = new ArrayList<>(named.toList());
        lines.add(CLAIM_LINE + claim);
        if (server.qualifiesNames(tables.stream().map(StagingTable::table).toList())) {
            lines.add(resolved(server, tables));
        }
        return lines;
    }

    private static String resolved(Server server, List<StagingTable> tables) throws SQLException {
        List<String> names = new ArrayList<>();
        for (StagingTable table : tables) {
            names.add(server.resolve(table.table()).text());
        }
        return RESOLVED_LINE + URLEncoder.encode(String.join(", ", names), StandardCharsets.UTF_8);
    }

    /** A marker that is found from any search path must not lead its rows to a namesake of their table. */
    static void requireSameTables(Server server, List<StagingTable> tables, List<String> lines) throws SQLException {
        for (String line : lines) {
            if (line.startsWith(RESOLVED_LINE) && !line.equals(resolved(server, tables))) {
                throw new ConnectorRefusal("The job writes to "
                        + URLDecoder.decode(line.substring(RESOLVED_LINE.length()), StandardCharsets.UTF_8)
                        + ", but its names mean other tables in this search path. Use the job's own URL.");
            }
        }
    }

    static String claimIn(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(CLAIM_LINE))
                .map(line -> line.substring(CLAIM_LINE.length()))
                .findFirst()
                .orElse("");
    }

    @Override
    public String place() {
        return database.url().toString();
    }

    /** As {@link DatabaseLedger#pendingCommits}. */
    static Map<String, PendingTables> all(Database database, Server server, List<String> targets) throws SQLException {

        Map<String, PendingTables> all = new TreeMap<>();
        for (List<String> row : server.unendedMarkers(targets)) {
            if (row.get(0).matches("rondo_[0-9a-f]{32}")) { // it becomes part of statements
                try (Server ofJob = Server.on(server.session, database.url(), row.get(1), "")) {
                    all.put(row.get(1), read(database, ofJob, ofJob.marker(row.get(0), targets)));
                }
            }
        }
        return all;
    }

    private static MarkedCommit read(Database database, Server server, Marker marker) throws SQLException {
        List<String> stored = marker.receipts();
        long latest = Long.parseLong(Objects.requireNonNullElse(marker.get(Marker.Field.LATEST_CALL), "0"));
        boolean checked = marker.is(Marker.CHECKED);
        Progress progress =
                checked || server.isPrepared(new Branch(marker.id, latest)) ? Progress.PREPARED : Progress.RESERVED;
        return new MarkedCommit(
                database,
                marker.id,
                marker.job,
                stored.stream()
                        .map(TABLE_LINE::matcher)
                        .filter(Matcher::matches)
                        .map(line -> standIn(
                                line.group(1),
                                URLDecoder.decode(line.group(2), StandardCharsets.UTF_8),
                                line.group(3) != null))
                        .toList(),
                marker.is(Marker.PUBLISHED) || marker.is(Marker.REPEAT) ? Progress.COMMITTED : progress,
                TableCommitter.voteOf(stored, checked, latest),
                Math.max(FIRST_CALL, latest + 1),
                claimIn(stored));
    }

    private static StagingTable standIn(String staging, String target, boolean skips) {
        return new StagingTable(
                staging,
                target,
                RowType.untyped(List.of()),
                skips ? LoadRules.APPEND.with(LoadRules.Option.ALLOWS_SKIPPED_ROWS) : LoadRules.APPEND);
    }

    @Override
    public void publish() throws IOException {
        if (tables.isEmpty()) {
            throw new IOException("a job of an earlier release has not noted its tables in " + database.url());
        }
        try {
            new TableCommitter(database, tables, job, call).publish(vote);
        } catch (Exception e) {
            throw failed(e);
        }
    }

    /** The first staging table has the marker's name, so even a marker without lines leads to that one. */
    @Override
    public void abandon() throws IOException {
        try {
            new TableCommitter(database, tables.isEmpty() ? List.of(standIn(id, id, false)) : tables, job, call)
                    .clean(progress == Progress.COMMITTED ? Optional.of(vote) : Optional.empty());
        } catch (Exception e) {
            throw failed(e);
        }
    }

    private IOException failed(Exception cause) {
        return new IOException(
                database.url() + ": " + database.url().hiddenIn(String.valueOf(cause.getMessage())), cause);
    }
}
