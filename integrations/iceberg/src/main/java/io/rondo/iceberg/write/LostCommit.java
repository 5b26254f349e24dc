package io.rondo.iceberg.write;

import io.rondo.engine.planned.io.PendingCommit.Progress;
import io.rondo.engine.planned.io.PendingTables;
import io.rondo.iceberg.catalog.OpenCatalog;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.Table;

/**
 * A job's commit as the table alone shows it. The reservation has the job's claim, and the property that preparing sets has the
 * receipt, so the job can be settled without its program and its cluster.
 *
 * @param receipt empty unless the job has prepared, and for a job of 0.5.0 or older
 */
record LostCommit(TableTarget target, String job, String claim, Progress progress, Optional<String> receipt)
        implements PendingTables {
    /** Comes before the receipt in the property's value. */
    static final String PREPARED = "prepared ";

    private static final Pattern PROPERTY =
            Pattern.compile(Pattern.quote(TableCommitter.JOB) + "\\.([\\w-]+)\\.(\\d{1,18}|published)");

    /** The text begins with the table's stamp, since tables may share their directory. */
    static String reservationText(Table table, String claim) {
        return JobFiles.stamp(table) + " " + claim;
    }

    /** As {@link TableLedger#pendingCommits}. */
    static Map<String, PendingTables> all(TableTarget target) throws IOException {
        Map<String, PendingTables> all = new TreeMap<>();
        attempt(target, () -> {
            try (OpenCatalog catalog = target.connect()) {
                Table table = catalog.load(target.address());
                Map<String, List<String>> files = Orphans.byJob(table);
                Map<String, String> claims = claims(table, files);
                properties(table).forEach(property -> claims.putIfAbsent(property.group(1), ""));
                claims.forEach((job, claim) ->
                        all.put(job, read(target, table, job, claim, files.getOrDefault(job, List.of()))));
            }
        });
        return all;
    }

    /** By the jobs that have reserved the table. Up to 0.5.0, a reservation has no text. */
    private static Map<String, String> claims(Table table, Map<String, List<String>> files) throws IOException {
        String start = reservationText(table, "");
        Map<String, String> claims = new TreeMap<>();
        for (Map.Entry<String, List<String>> job : files.entrySet()) {
            for (String name : job.getValue()) {
                if (name.startsWith(TableTarget.RESERVATION)) {
                    String text = JobFiles.data(table, job.getKey()).read(name);
                    if (text.isEmpty() || text.startsWith(start)) {
                        claims.put(job.getKey(), text.isEmpty() ? "" : text.substring(start.length()));
                    }
                }
            }
        }
        return claims;
    }

    private static Stream<Matcher> properties(Table table) {
        return table.properties().keySet().stream().map(PROPERTY::matcher).filter(Matcher::matches);
    }

    private static LostCommit read(TableTarget target, Table table, String job, String claim, List<String> files) {
        if (committer(target, job).isPublished(table)) {
            return new LostCommit(target, job, claim, Progress.COMMITTED, Optional.empty());
        }
        Optional<String> latest = properties(table)
                .filter(property -> property.group(1).equals(job))
                .max(Comparator.comparingLong(property -> Long.parseLong(property.group(2))))
                .map(property -> table.properties().get(property.group()));
        Optional<String> receipt = latest.filter(value -> value.startsWith(PREPARED) && Orphans.hasReservation(files))
                .map(value -> value.substring(PREPARED.length()));
        boolean empty = latest.isEmpty()
                && files.stream()
                        .allMatch(name ->
                                name.startsWith(TableTarget.RESERVATION) || name.startsWith(TableCommitter.START));
        Progress unprepared = empty ? Progress.EMPTY : Progress.RESERVED;
        return new LostCommit(target, job, claim, receipt.isPresent() ? Progress.PREPARED : unprepared, receipt);
    }

    private static TableCommitter committer(TableTarget target, String job) {
        return new TableCommitter(List.of(target), job, Long.MAX_VALUE);
    }

    @Override
    public String place() {
        return target.address().toString();
    }

    @Override
    public void publish() throws IOException {
        if (progress != Progress.COMMITTED) {
            attempt(
                    target,
                    () -> committer(target, job)
                            .publish(receipt.orElseThrow(() -> new IOException("nothing is prepared"))));
        }
    }

    @Override
    public void abandon() throws IOException {
        attempt(target, committer(target, job)::abandon);
    }

    static void attempt(TableTarget target, TableCommitter.Change step) throws IOException {
        try {
            step.run();
        } catch (Exception e) {
            throw new IOException(target.address() + ": " + e.getMessage(), e);
        }
    }
}
