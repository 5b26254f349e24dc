package io.rondo.iceberg.write;

import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.catalog.StorageIo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.Table;

/**
 * Finds the files that Rondo has written for a table, and that no snapshot names or ever will. They are left by processes
 * that stall beyond the end of their job, and by compactions that fail.
 *
 * <p>A job has its reservation from before its first file until after its snapshot. So the files are listed first, the
 * reservations next, and the table is loaded last.
 */
final class Orphans {
    /** A compaction has no reservation, since nobody would recover it. */
    private static final Duration LONGEST_COMPACTION = Duration.ofDays(3);

    private static final Pattern COMPACTION = Pattern.compile(Compaction.PREFIX + "(\\d{1,18})-.*");

    private Orphans() {}

    /** The names of the files directly within each directory that may be a job's. */
    static Map<String, List<String>> byJob(Table table) throws IOException {
        String root = JobFiles.root(table);
        Map<String, List<String>> jobs = new TreeMap<>();
        for (String location : StorageIo.of(table).listTree(root)) {
            List<String> parts = List.of(withinJobs(location).split("/", -1));
            if (location.endsWith(root.substring(root.lastIndexOf('/')) + "/" + String.join("/", parts))) {
                jobs.computeIfAbsent(parts.get(0), job -> new ArrayList<>()).add(parts.get(1));
            }
        }
        return jobs;
    }

    /** The last two parts of a location, which are alike however its storage is spelt. */
    private static String withinJobs(String location) {
        return location.substring(location.lastIndexOf('/', location.lastIndexOf('/') - 1) + 1);
    }

    static boolean hasReservation(List<String> names) {
        return names.stream().anyMatch(name -> name.startsWith(TableTarget.RESERVATION));
    }

    /** The names of the orphans of each job that has any. */
    static Map<String, Set<String>> find(Callable<Table> load, ManifestThreads threads) throws Exception {
        Table before = load.call();
        Map<String, List<String>> files = byJob(before);
        byJob(before).forEach((job, names) -> {
            if (hasReservation(names)) {
                files.remove(job);
            }
        });
        Table table = load.call();
        String stamp = JobFiles.stamp(table);
        Set<String> named = named(table, threads);
        Map<String, Set<String>> orphans = new TreeMap<>();
        files.forEach((job, names) -> {
            Set<String> unnamed = names.stream()
                    .filter(name -> name.contains(stamp) && !named.contains(job + "/" + name))
                    .collect(Collectors.toSet());
            if (!unnamed.isEmpty() && !mayStillCommit(table, job)) {
                orphans.put(job, unnamed);
            }
        });
        return orphans;
    }

    /** The hidden files and the orphans among the files of a job that can no longer commit. */
    static Set<String> among(List<String> names, String job, Table table) throws IOException {
        try (ManifestThreads threads = new ManifestThreads()) {
            Set<String> named = named(table, threads);
            return names.stream()
                    .filter(name -> name.startsWith("_") || name.contains(JobFiles.stamp(table)))
                    .filter(name -> !named.contains(job + "/" + name))
                    .collect(Collectors.toSet());
        }
    }

    private static boolean mayStillCommit(Table table, String job) {
        Matcher compaction = COMPACTION.matcher(job);
        return compaction.matches()
                ? System.currentTimeMillis() - Long.parseLong(compaction.group(1)) < LONGEST_COMPACTION.toMillis()
                : table.properties().keySet().stream()
                        .anyMatch(key -> key.startsWith(TableCommitter.JOB + "." + job + "."));
    }

    private static Set<String> named(Table table, ManifestThreads threads) throws IOException {
        Set<ManifestFile> manifests = ConcurrentHashMap.newKeySet();
        threads.forEach(
                StreamSupport.stream(table.snapshots().spliterator(), false).toList(),
                snapshot -> manifests.addAll(snapshot.allManifests(table.io())));
        Set<String> named = ConcurrentHashMap.newKeySet();
        threads.forEach(List.copyOf(manifests), manifest -> {
            try (ManifestReader<? extends ContentFile<?>> files = manifest.content() == ManifestContent.DATA
                    ? ManifestFiles.read(manifest, table.io(), table.specs())
                    : ManifestFiles.readDeleteManifest(manifest, table.io(), table.specs())) {
                files.forEach(file -> named.add(withinJobs(file.location())));
            }
        });
        return named;
    }
}
