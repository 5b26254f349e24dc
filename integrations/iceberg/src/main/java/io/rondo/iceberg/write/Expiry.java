package io.rondo.iceberg.write;

import io.rondo.iceberg.catalog.ManifestThreads;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.iceberg.ExpireSnapshots;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.util.PropertyUtil;

/** Expires old snapshots, except those whose changes a position or an overwrite has yet to look at. */
final class Expiry {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot (-?\\d{1,19})");

    private final Table table;
    private final List<String> warnings;
    private final long wanted;
    private long before;

    /** @param history empty for the table's own rule */
    Expiry(Table table, Optional<Duration> history, List<String> warnings) {
        this.table = table;
        this.warnings = warnings;
        this.wanted = System.currentTimeMillis()
                - history.map(Duration::toMillis)
                        .orElseGet(() -> PropertyUtil.propertyAsLong(
                                table.properties(),
                                TableProperties.MAX_SNAPSHOT_AGE_MS,
                                TableProperties.MAX_SNAPSHOT_AGE_MS_DEFAULT));
        this.before = Long.MAX_VALUE;
    }

    /** @param sources how far each source of the position has read */
    void sparePosition(String path, List<String> sources) {
        List<String> own = sources.stream()
                .map(this::asStored)
                .filter(text -> text.contains(table.uuid().toString()))
                .toList();
        if (own.isEmpty()) {
            warnings.add("The position " + path + " has not read this table, so nothing is kept for it.");
        }
        for (String text : own) {
            Matcher snapshot = SNAPSHOT.matcher(text);
            if (snapshot.find()
                    && !spare(
                            Long.valueOf(snapshot.group(1)),
                            "Their expiry would strand the position " + path + ". Run its job.")) {
                warnings.add("The position " + path + " is stranded: the snapshots that follow it have expired.");
            }
        }
    }

    /** What a user has set names a snapshot, but no table. */
    private String asStored(String text) {
        String id = text.replaceFirst("^snapshot ", "").split(" without ", -1)[0];
        boolean known = snapshots()
                .anyMatch(snapshot -> id.equals(String.valueOf(snapshot.snapshotId()))
                        || id.equals(String.valueOf(snapshot.parentId())));
        return known ? "snapshot " + id + " of table " + table.uuid() : text;
    }

    void spareOverwrites() throws IOException {
        for (Map.Entry<String, List<String>> job : Orphans.byJob(table).entrySet()) {
            for (String name : job.getValue()) {
                if (name.startsWith(TableCommitter.START) && Orphans.hasReservation(job.getValue())) {
                    String[] words =
                            JobFiles.data(table, job.getKey()).read(name).split(" ", -1);
                    spare(
                            words.length > 1 ? Long.valueOf(words[1]) : null,
                            "The job " + job.getKey() + " needs them for its overwrite. If it is dead, recover it.");
                }
            }
        }
    }

    /**
     * Returns false if the snapshots after this one are gone.
     *
     * @param id null for the time before the first
     */
    private boolean spare(Long id, String reason) {
        OptionalLong next = snapshots()
                .filter(snapshot -> Objects.equals(snapshot.parentId(), id))
                .mapToLong(Snapshot::timestampMillis)
                .min();
        if (next.isPresent()) {
            // A reader needs its own snapshot too, to tell whether the next has removed any of its rows.
            Snapshot own = id == null ? null : table.snapshot(id);
            before = Math.min(before, Math.min(next.getAsLong(), own == null ? Long.MAX_VALUE : own.timestampMillis()));
            if (table.expireSnapshots().expireOlderThan(wanted).apply().stream()
                    .anyMatch(old -> old.timestampMillis() >= next.getAsLong())) {
                warnings.add("The snapshots since " + Instant.ofEpochMilli(next.getAsLong()) + " are kept. " + reason);
            }
        }
        return next.isPresent() || id == null || table.snapshot(id) != null;
    }

    private Stream<Snapshot> snapshots() {
        return StreamSupport.stream(table.snapshots().spliterator(), false);
    }

    /** Returns how many snapshots expire. The library deletes the files that only they have named. */
    int run(boolean dryRun, ManifestThreads threads) {
        ExpireSnapshots expiry = table.expireSnapshots()
                .expireOlderThan(Math.min(wanted, before))
                .planWith(threads.pool())
                .executeDeleteWith(threads.pool());
        List<Snapshot> expired = expiry.apply();
        if (expired.stream().anyMatch(snapshot -> snapshot.timestampMillis() >= before)) {
            warnings.add("No snapshot expires, since the rule of a branch or tag would remove one that is needed.");
            return 0;
        } else if (!dryRun && !expired.isEmpty()) {
            // With ids the library keeps each file that is still reachable. Its shortcut might take a file of deletion
            // vectors of which only some have been replaced.
            expired.forEach(snapshot -> expiry.expireSnapshotId(snapshot.snapshotId()));
            expiry.commit();
        }
        return expired.size();
    }
}
