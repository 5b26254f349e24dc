package io.rondo.jobmaster.server;

import io.rondo.dfs.client.FileStore.ListedEntry;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds jobs in the history. With the {@link HistoryIndex} it reads one file for a thousand that do not match. Blocks.
 */
final class HistorySearch {
    /** An index is written again when it lacks this many jobs. */
    private static final int MAX_UNINDEXED = 20;

    private final JobHistory history;
    private final HistoryIndex index;

    /** The directories in which {@link #updateIndex} has found all jobs indexed. */
    private final Set<Long> complete = new HashSet<>();

    /**
     * @param jobs the newest first
     * @param searchedTo jobs with a lower number were not looked at; 0 if all were
     */
    record Found(List<JobStatus> jobs, long searchedTo) {
        static final Found NOTHING = new Found(List.of(), 0);
    }

    HistorySearch(JobHistory history, HistoryIndex index) {
        this.history = history;
        this.index = index;
    }

    /**
     * The newest matching jobs with a lower number than {@code before}.
     *
     * @param late whether to stop; the search always gets below {@code before} first
     */
    Found newest(int most, long before, JobFilter filter, BooleanSupplier late) {
        List<JobStatus> found = new ArrayList<>();
        BooleanSupplier enough = () -> found.size() == most || late.getAsBoolean();
        for (long directory : history.directories()) {
            if (directory * JobHistory.JOBS_IN_A_DIRECTORY < before) {
                long searchedTo = search(directory, before, entry -> entry.matches(filter), found::add, enough);
                if (enough.getAsBoolean()) {
                    return new Found(found, searchedTo);
                }
            }
        }
        return new Found(found, 0);
    }

    /** Returns the lowest number that was looked at. */
    private long search(
            long directory,
            long before,
            Predicate<HistoryIndex.Entry> wanted,
            Consumer<JobStatus> found,
            BooleanSupplier enough) {
        long searchedTo = directory * JobHistory.JOBS_IN_A_DIRECTORY;
        Map<Long, HistoryIndex.Entry> entries = index.read(directory);
        int indexed = entries.size();
        if (indexed == JobHistory.JOBS_IN_A_DIRECTORY
                && entries.values().stream().noneMatch(wanted)) {
            return searchedTo;
        }
        NavigableMap<Long, ListedEntry> files = history.files(directory).headMap(before, false);
        for (long number : files.descendingKeySet()) {
            if (!entries.containsKey(number) || wanted.test(entries.get(number))) {
                history.listed(files.get(number)).ifPresent(job -> {
                    entries.put(number, HistoryIndex.Entry.of(number, job));
                    if (wanted.test(entries.get(number))) {
                        found.accept(job);
                    }
                });
                if (enough.getAsBoolean()) {
                    searchedTo = number;
                    break;
                }
            }
        }
        if (entries.size() > indexed
                && entries.size() >= Math.min(indexed + MAX_UNINDEXED, JobHistory.JOBS_IN_A_DIRECTORY)) {
            index.write(directory, entries.values());
        }
        return searchedTo;
    }

    /** Indexes new jobs before anybody searches, and removes the indexes of removed ones. For one thread. */
    void updateIndex() {
        List<Long> directories = history.directories();
        index.retain(directories);
        complete.retainAll(Set.copyOf(directories));
        for (long directory : directories) {
            if (!complete.contains(directory)) {
                search(directory, Long.MAX_VALUE, entry -> false, job -> {}, () -> false);
                if (index.read(directory).size() == JobHistory.JOBS_IN_A_DIRECTORY) {
                    complete.add(directory);
                }
            }
        }
    }
}
