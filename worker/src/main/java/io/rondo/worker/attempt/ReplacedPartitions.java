package io.rondo.worker.attempt;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.data.storage.Storage.Entry;
import io.rondo.engine.recorded.CounterNames;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The partitions with rows that an attempt of an incremental job overwrites. The job does not read those rows again, so
 * one late row would take the place of its whole day. For one thread.
 */
final class ReplacedPartitions {
    private final Set<String> seen = new HashSet<>();
    private final SortedSet<String> replaced = new TreeSet<>();

    /** Looks at a directory whose files the attempt's will replace. */
    void writesTo(Storage storage, String directory) throws IOException {
        if (!seen.add(directory)) {
            return;
        }
        Optional<Entry> there = storage.stat(directory).filter(Entry::directory);
        if (there.isPresent() && storage.list(directory).stream().anyMatch(child -> hasRows(storage, child))) {
            add(directory.startsWith("file:") ? LocalStorage.path(directory).toString() : directory);
        }
    }

    private static boolean hasRows(Storage storage, Entry child) {
        String name = storage.name(child);
        return !child.directory() && child.length() > 0 && !name.startsWith("_") && !name.startsWith(".");
    }

    void add(String partition) {
        replaced.add(partition);
    }

    void count(Map<String, Long> counters) {
        if (!replaced.isEmpty()) {
            counters.put(CounterNames.REPLACED_PARTITIONS, (long) replaced.size());
            counters.put(CounterNames.ofReplacedPartition(replaced.first()), 1L);
        }
    }
}
