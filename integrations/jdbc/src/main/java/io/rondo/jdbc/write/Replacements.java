package io.rondo.jdbc.write;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.ReplacingCommitter;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.jdbc.sql.SqlWords;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a job from replacing the rows of one that has begun later. Each replaced table has a note with a line for each of
 * its latest replacements: when the job began, by the database's clock, and a digest of its condition. The loading
 * transaction locks the note and adds its line. A note that is unused for a week goes, as a job's marker does.
 */
final class Replacements {
    /** Begins the line with the job's beginning among its stored receipts. */
    private static final String BEGAN = "began ";

    private static final int CLOCK_READINGS = 3;
    private static final int MAX_LINES = 1_000;
    private static final String ALL_ROWS = RunLedger.digest(LoadRules.ALL_ROWS);

    private final Server server;

    /** Empty for the job of an earlier client. */
    private final Optional<Long> began;

    Replacements(Server server, List<String> stored) {
        this.server = server;
        this.began = stored.stream()
                .filter(line -> line.startsWith(BEGAN))
                .map(line -> Long.valueOf(line.substring(BEGAN.length())))
                .findFirst();
    }

    /** The line to store. It has the database's time, so the clocks of two runs without a cluster need not agree. */
    static String line(Server server, Instant began) throws SQLException {
        long best = Long.MIN_VALUE;
        for (int reading = 0; reading < CLOCK_READINGS; reading++) {
            best = Math.max(best, onDatabaseClock(server, began));
        }
        return BEGAN + best;
    }

    /** The result is too early by the time that the database's reply takes, so the latest of several is the best. */
    private static long onDatabaseClock(Server server, Instant began) throws SQLException {
        long now = server.clockMillis();
        return now - Math.max(0, System.currentTimeMillis() - began.toEpochMilli());
    }

    /** Renews the notes in a transaction of their own, so that no cleaning waits to remove one that a load has locked. */
    void renew(List<Load> loads) throws SQLException {
        for (Load load : replacing(loads)) {
            Marker note = note(load.table());
            server.transaction(() -> {
                List<String> lines = lock(note);
                note.end();
                note.setReceipts(lines);
            });
        }
    }

    /** Notes the job's replacements in the loading transaction, and returns the loads that no later job has overtaken. */
    List<Load> enter(List<Load> loads) throws SQLException {
        List<Load> current = new ArrayList<>(loads);
        for (Load load : replacing(loads)) {
            Marker note = note(load.table());
            List<String> lines = lock(note);
            if (covers(lines, load.change())) {
                current.remove(load);
            } else {
                String condition = RunLedger.digest(load.change().replaced());
                note.setReceipts(Stream.concat(
                                Stream.of(began.orElseThrow() + " " + condition),
                                lines.stream().filter(line -> !line.endsWith(condition)))
                        .limit(MAX_LINES)
                        .toList());
            }
        }
        return current;
    }

    /** Before the decision, a job is also refused if a later one has replaced only some of its rows. */
    void enterOrRefuse(List<Load> loads) throws SQLException {
        List<Load> current = enter(loads);
        for (Load load : replacing(loads)) {
            if (!current.contains(load)
                    || (load.change().replaced().equals(LoadRules.ALL_ROWS)
                            && !later(lock(note(load.table()))).isEmpty())) {
                throw new ConnectorRefusal(
                        "The table " + load.table() + " has changed. " + ReplacingCommitter.OVERTAKEN);
            }
        }
    }

    boolean isOvertaken(String table, Change change) throws SQLException {
        return began.isPresent()
                && !change.replaced().isEmpty()
                && covers(note(table).receipts(), change);
    }

    /** When the last job began that has replaced all rows; 0 if the note does not tell. */
    long lastOfAllRows(String table) throws SQLException {
        return note(table).receipts().stream()
                .filter(line -> line.endsWith(" " + ALL_ROWS))
                .mapToLong(line -> Long.parseLong(line.split(" ", 2)[0]))
                .max()
                .orElse(0);
    }

    private boolean covers(List<String> lines, Change change) {
        return !Collections.disjoint(later(lines), List.of(ALL_ROWS, RunLedger.digest(change.replaced())));
    }

    /** The digests of the conditions of the jobs that have begun later. */
    private List<String> later(List<String> lines) {
        return lines.stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> Long.parseLong(words[0]) > began.orElseThrow())
                .map(words -> words[1])
                .toList();
    }

    /** All jobs lock their notes in this order. */
    private List<Load> replacing(List<Load> loads) {
        return loads.stream()
                .filter(load -> began.isPresent() && !load.change().replaced().isEmpty())
                .sorted(Comparator.comparing(load -> SqlWords.unquoted(load.table())))
                .toList();
    }

    private static List<String> lock(Marker note) throws SQLException {
        return Objects.requireNonNullElse(note.lockNote(), "").lines().toList();
    }

    private Marker note(String table) throws SQLException {
        String key = "replaced."
                + RunLedger.digest(
                        server.qualifiesNames(List.of(table))
                                ? server.resolve(table).text()
                                : SqlWords.unquoted(table));
        return server.sharedNote(key, List.of(table));
    }
}
