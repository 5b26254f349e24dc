package io.rondo.iceberg.write;

import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.iceberg.read.KeyIndex;
import io.rondo.iceberg.read.LiveFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Divides an upsert's search for old rows among its tasks. A task with many keys searches for its own, and stores what it
 * finds beside its files. The committer brings that up to date, searches for the keys of all other tasks, and settles the
 * keys that the job has more than once. A row goes if any of these searches drops it.
 */
final class TaskSearches {
    /** Fewer keys are not worth a scan of the manifests. */
    private static final int MIN_KEYS = 10_000;

    /** A task reads at most so many old rows for each of its keys. Beyond that, one search for all is much cheaper. */
    private static final int ROWS_PER_KEY = 200;

    /** Follows the name of the attempt's list in that of its findings. */
    static final String SUFFIX = "-old";

    private final Table table;
    private final TargetBranch branch;
    private final Upsert.Columns key;
    private final List<NestedField> unwritten;
    private final JobFiles files;

    /**
     * What one attempt has written.
     *
     * @param searched the id of the snapshot in which it has searched, if it has
     */
    record Part(String list, List<WrittenFile> files, Optional<String> searched) {}

    TaskSearches(Table table, List<TableTarget> sinks, JobFiles files) {
        this.table = table;
        this.branch = sinks.get(0).branch();
        this.key = sinks.get(0).key(table);
        this.unwritten = sinks.stream()
                .flatMap(sink -> sink.unwritten(table).stream())
                .distinct()
                .toList();
        this.files = files;
    }

    /** Searches for an attempt's keys if that pays, and returns {@link Part#searched}. */
    static Optional<String> inTask(TableTarget sink, JobFiles files, String list, long keys) throws Exception {
        if (keys < MIN_KEYS) {
            return Optional.empty();
        }
        try (OpenCatalog catalog = OpenCatalog.toRead(sink.address().catalog());
                ManifestThreads threads = new ManifestThreads()) {
            return new TaskSearches(catalog.load(sink.address()), List.of(sink), files).inTask(list, keys, threads);
        }
    }

    private Optional<String> inTask(String list, long keys, ManifestThreads threads) throws IOException {
        if (key.version() != Upsert.NONE && !unwritten.isEmpty()) {
            return Optional.empty(); // whether a value would be lost depends on the newest row of all tasks
        }
        KeySearch search = search(WrittenFile.readAll(files.open(list)), threads, KeyIndex.memoryAmong(2));
        List<LiveFile> candidates = search.candidates(branch.scan(table));
        if (candidates.stream().mapToLong(file -> file.file().recordCount()).sum() / ROWS_PER_KEY > keys) {
            return Optional.empty();
        }
        new OldRows(key, Map.of()).updated(search, candidates).writeTo(files.create(list + SUFFIX));
        return Optional.of(snapshot());
    }

    private String snapshot() {
        Snapshot head = branch.head(table);
        return head == null ? "none" : Long.toString(head.snapshotId());
    }

    private KeySearch search(List<WrittenFile> own, ManifestThreads threads, long memory) {
        return new KeySearch(
                table, Publication.unchecked(Mode.UPSERT, own, table, files), key, unwritten, threads, memory);
    }

    /** Throws {@link io.rondo.api.IllegalPlan} if the job has two rows for a key, and neither is newer. */
    OldRows combine(List<Part> parts) throws IOException {
        long memory = KeySearch.usualMemory();
        try (ManifestThreads threads = new ManifestThreads()) {
            KeySearch whole =
                    search(parts.stream().flatMap(part -> part.files.stream()).toList(), threads, memory);
            OldRows all = new OldRows(key, whole.amongOwn());
            for (LiveFile file : whole.candidates(branch.scan(table))) {
                all.findings().put(file.location(), new OldRows.Finding(new BitSet(), ""));
            }
            List<WrittenFile> rest = new ArrayList<>();
            for (Part part : parts) {
                if (part.searched.isEmpty()) {
                    rest.addAll(part.files);
                } else {
                    OldRows found = OldRows.readFrom(files.open(part.list + SUFFIX));
                    all.add(
                            part.searched.get().equals(snapshot())
                                    ? found
                                    : updated(found, search(part.files, threads, memory)));
                }
            }
            if (!rest.isEmpty()) {
                all.add(updated(new OldRows(key, Map.of()), search(rest, threads, memory)));
            }
            return all;
        }
    }

    private OldRows updated(OldRows known, KeySearch search) throws IOException {
        return known.updated(search, search.candidates(branch.scan(table)));
    }
}
