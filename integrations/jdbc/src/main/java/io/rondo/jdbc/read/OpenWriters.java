package io.rondo.jdbc.read;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.recorded.Advice;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Outage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Waits for the transactions that may still commit rows below the greatest value that is visible. Such rows would be
 * behind the position when they appear. Each {@link Reading} finds them in its own way.
 *
 * @param rows those that this run would read
 * @param changing the columns in which a change counts, beside the key
 * @param lingering the ids of other transactions that are not waited for; it gets those that stay open
 * @param repeatable whether the next run may read the same rows again
 */
public record OpenWriters(
        Database database, Key key, Clause rows, List<String> changing, Set<String> lingering, boolean repeatable) {

    /** @param start in seconds since 1970 */
    public record Transaction(String id, String name, Optional<Long> start) {}

    /**
     * Returns what is left when a wait has brought no progress. One look at a large table may take longer than that wait.
     *
     * @param open says what is left, which never grows
     */
    private List<String> await(Duration longest, Callable<List<String>> open) throws Exception {
        Outage pauses = new Outage(database);
        List<String> left = open.call();
        long progress = System.nanoTime();
        while (!left.isEmpty()) {
            pauses.pause();
            List<String> before = left;
            left = open.call();
            if (!left.containsAll(before)) {
                progress = System.nanoTime();
            } else if (Duration.ofNanos(System.nanoTime() - progress).compareTo(longest) >= 0) {
                break;
            }
        }
        return left;
    }

    /** Throws an {@link IllegalPlan} if something is left. */
    public void requireEnd(Callable<List<String>> open) throws Exception {
        List<String> left = await(database.limits().writerWait(), open);
        if (!left.isEmpty()) {
            var advice = new Advice(" A program can wait longer, with Jdbc.retryFor.", "");
            throw advice.on(refusal(String.join(", ", left), advice.forProgram()));
        }
    }

    /** For transactions that may not be the table's. Returns what is left. */
    public List<String> awaitBriefly(Callable<List<String>> open) throws Exception {
        return await(
                Collections.min(List.of(database.limits().writerWait(), Database.Limits.DEFAULT.writerWait())), open);
    }

    public static IllegalPlan refusal(String open, String advice) {
        return new IllegalPlan("A transaction is still open (" + open
                + "). It may commit rows below the newest, which no later run would read. Nothing was read; run the job"
                + " again when it has ended." + advice);
    }
}
