package io.rondo.engine.planned.io;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The claims of jobs to one run id, in a {@link RunLedger}. A job writes its claim and then lists those of others, so of
 * two jobs at least one sees the other and gives way. That needs no conditional write.
 *
 * <pre>
 * key                          value       written
 * id.ID.JOB.claim              its tables  when the job has reserved them
 * id.ID.JOB.committed.MILLIS               when it cleans up, so after all of its outputs are published
 * id.ID.JOB.aborted.MILLIS                 likewise; it also voids a claim that arrives late
 * </pre>
 *
 * ID, JOB and the tables are digests. A dead job's claim is settled by whoever finishes or undoes that job.
 */
final class IdClaims {
    private static final String PREFIX = "id.";
    private static final String CLAIM = "claim";
    private static final String COMMITTED = "committed.";
    private static final String ABORTED = "aborted.";
    private static final Pattern END = Pattern.compile("(.*\\.)(committed|aborted)\\.(\\d{1,18})");

    private final RunLedger ledger;
    private final String id;
    private final List<TrackedSink> tables;

    IdClaims(RunLedger ledger, String id, List<TrackedSink> tables) {
        this.ledger = ledger;
        this.id = id;
        this.tables = tables;
    }

    /** The tables that have a commit with the id. Throws USER {@code output-reserved} if a claim is not settled. */
    List<TrackedSink> loaded() throws IOException {
        return loadedExceptBy("");
    }

    private List<TrackedSink> loadedExceptBy(String own) throws IOException {
        List<String> keys = ledger.keys(ofId());
        List<TrackedSink> loaded = new ArrayList<>();
        for (String key : keys) {
            String job = key.substring(0, key.lastIndexOf('.') + 1);
            if (key.endsWith(CLAIM) && !job.equals(own) && !has(keys, job + ABORTED)) {
                String claimed = ledger.get(key).orElse("");
                List<TrackedSink> shared = new ArrayList<>();
                for (TrackedSink table : tables) {
                    if (ledger.spellingsOf(table).sought().stream()
                            .map(RunLedger::digest)
                            .anyMatch(claimed::contains)) {
                        shared.add(table);
                    }
                }
                if (!shared.isEmpty() && !has(keys, job + COMMITTED)) {
                    throw taken(shared.get(0));
                }
                loaded.addAll(shared);
            }
        }
        return loaded;
    }

    /** Throws USER {@code output-reserved} if another job has one of the tables under this id. */
    void claim(String job) throws IOException {
        StringJoiner digests = new StringJoiner(" ");
        for (TrackedSink table : tables) {
            ledger.spellingsOf(table).written().forEach(name -> digests.add(RunLedger.digest(name)));
        }
        ledger.put(ofJob(job) + CLAIM, digests.toString());
        List<TrackedSink> loaded = loadedExceptBy(ofJob(job));
        if (!loaded.isEmpty()) {
            throw taken(loaded.get(0));
        }
    }

    /** Ends a job's claim, and forgets old ids. Can be repeated. */
    void settle(String job, boolean committed, Instant now) throws IOException {
        List<String> keys = new ArrayList<>(ledger.keys(PREFIX));
        String end = ofJob(job) + (committed ? COMMITTED : ABORTED);
        if (!has(keys, end)) {
            ledger.put(end + now.toEpochMilli(), "");
            keys.add(end + now.toEpochMilli());
        }
        forgetOld(keys, now.minus(RunLedger.RETENTION).toEpochMilli());
    }

    /** As {@link #settle}, for a job whose id is not known. */
    static void settleAny(RunLedger ledger, String job, boolean committed, Instant now) throws IOException {
        for (String key : ledger.keys(PREFIX)) {
            if (key.endsWith("." + RunLedger.digest(job) + "." + CLAIM)) {
                ledger.put(
                        key.substring(0, key.length() - CLAIM.length())
                                + (committed ? COMMITTED : ABORTED)
                                + now.toEpochMilli(),
                        "");
            }
        }
    }

    /** Commits and aborts are counted apart, so that a job which keeps failing pushes no commit out. */
    private void forgetOld(List<String> keys, long oldestMillis) throws IOException {
        Map<String, Integer> counts = new HashMap<>();
        List<Matcher> old = new ArrayList<>();
        for (Matcher end : keys.stream()
                .map(END::matcher)
                .filter(Matcher::matches)
                .sorted(Comparator.comparingLong(IdClaims::millis).reversed())
                .toList()) {
            if (counts.merge(end.group(2), 1, Integer::sum) > RunLedger.MAX_IDS || millis(end) < oldestMillis) {
                old.add(end);
            }
        }
        if (!old.isEmpty()) { // the claims go first, since one without its end would look unsettled
            ledger.remove(old.stream().map(end -> end.group(1) + CLAIM).toList());
            ledger.remove(old.stream().map(Matcher::group).toList());
        }
    }

    private static long millis(Matcher end) {
        return Long.parseLong(end.group(3));
    }

    private static boolean has(List<String> keys, String prefix) {
        return keys.stream().anyMatch(key -> key.startsWith(prefix));
    }

    private String ofId() {
        return PREFIX + RunLedger.digest(id) + ".";
    }

    private String ofJob(String job) {
        return ofId() + RunLedger.digest(job) + ".";
    }

    private RondoException taken(TrackedSink table) {
        return RondoException.user(
                ErrorCode.OUTPUT_RESERVED,
                "Another run with the id " + id + " is writing to " + table.target()
                        + ". Wait for its end. If it ran without a cluster and has died, repeat it without a cluster, as the same"
                        + " user and with the same URLs. If a cluster has lost it, run bin/rondo recover with its database or Iceberg table.");
    }
}
