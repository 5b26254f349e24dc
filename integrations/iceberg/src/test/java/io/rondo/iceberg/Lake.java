package io.rondo.iceberg;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.SinkWriter;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.executed.io.PartitionedWriter;
import io.rondo.iceberg.catalog.OpenCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.io.CloseableIterable;

/** Local tables that are written step by step, as an engine would, and looked at with Iceberg's library. */
final class Lake implements AutoCloseable {
    final TestCatalog address;
    final OpenCatalog catalog;

    private final JobStorages.Use storages = JobStorages.use(uri -> new LocalStorage());

    Lake(TestCatalog address) throws Exception {
        this.address = address;
        this.catalog = address.open();
    }

    IcebergTable table(String name) {
        return address.iceberg().table("db." + name);
    }

    Table load(String name) {
        return catalog.catalog().loadTable(TableIdentifier.of("db", name));
    }

    static List<DataFile> files(Table table, Expression filter) throws IOException {
        List<DataFile> files = new ArrayList<>();
        try (CloseableIterable<FileScanTask> tasks =
                table.newScan().filter(filter).includeColumnStats().planFiles()) {
            tasks.forEach(task -> files.add(task.file()));
        }
        return files;
    }

    long rows(String name) throws IOException {
        return files(load(name), Expressions.alwaysTrue()).stream()
                .mapToLong(DataFile::recordCount)
                .sum();
    }

    int snapshots(String name) {
        return load(name).history().size();
    }

    /** The table has no property of a job, and besides its metadata just the files that its snapshots name. */
    void assertTidy(String name, String when) throws IOException {
        Table table = load(name);
        Set<Path> named = new HashSet<>();
        for (Snapshot snapshot : table.snapshots()) {
            named.add(path(snapshot.manifestListLocation()));
            snapshot.allManifests(table.io()).forEach(manifest -> named.add(path(manifest.path())));
            SnapshotChanges changes =
                    SnapshotChanges.builderFor(table).snapshot(snapshot).build();
            changes.addedDataFiles().forEach(file -> named.add(path(file.location())));
            changes.addedDeleteFiles().forEach(file -> named.add(path(file.location())));
        }
        files(table, Expressions.alwaysTrue()).forEach(file -> named.add(path(file.location())));
        Set<Path> found = new HashSet<>();
        try (Stream<Path> all = Files.walk(path(table.location()))) {
            all.filter(file -> Files.isRegularFile(file) && !file.toString().endsWith(".metadata.json"))
                    .forEach(found::add);
        }
        assertEquals(named, found, when);
        assertEquals(
                List.of(),
                table.properties().keySet().stream()
                        .filter(key -> key.startsWith("rondo."))
                        .toList(),
                when);
    }

    static Path path(String location) {
        return Path.of(location.replaceFirst("^file:(//)?", ""));
    }

    @Override
    public void close() throws IOException {
        storages.close();
        catalog.close();
    }

    /** The steps of a job with one task, which has a lost attempt too. */
    static final class Job<R extends Record> {
        static final int RESERVE = 0;
        static final int WRITE = 1;
        static final int PREPARE = 2;
        static final int PUBLISH = 3;
        static final int CLEAN = 4;
        static final int END = 5;

        final String id = UUID.randomUUID().toString();

        private final IcebergSink<R> sink;
        private final List<R> rows;
        private boolean fileForEachRow = true;
        private final AtomicInteger calls = new AtomicInteger();
        private String written;
        private String receipt;

        Job(IcebergSink<R> sink, List<R> rows) {
            this.sink = sink;
            this.rows = rows;
        }

        /** Takes the steps from one up to another, and keeps their receipts. */
        Job<R> take(int from, int to) throws Exception {
            for (int step = from; step < to; step++) {
                if (step == WRITE) {
                    step(WRITE);
                }
                String result = step(step);
                written = step == WRITE ? result : written;
                receipt = step == PREPARE ? result : receipt;
            }
            return this;
        }

        void run() throws Exception {
            take(RESERVE, END);
        }

        /** One more call, whose answer the engine does not get. */
        String step(int step) throws Exception {
            if (step == WRITE) {
                return write();
            }
            try (Committer committer = sink.committer(id, calls.incrementAndGet())) {
                switch (step) {
                    case RESERVE -> committer.reserve();
                    case PREPARE -> {
                        return committer.prepare(List.of(written));
                    }
                    case PUBLISH -> committer.publish(receipt);
                    default -> committer.clean(Optional.of(receipt));
                }
            }
            return "";
        }

        /** Lets neighbouring rows of a partition share a file. */
        Job<R> inFewFiles() {
            fileForEachRow = false;
            return this;
        }

        void abort() throws Exception {
            try (Committer committer = sink.committer(id, calls.incrementAndGet())) {
                committer.clean(Optional.empty());
            }
        }

        private String write() throws Exception {
            try (SinkWriter<Object, R> writer = sink.open(new Attempt(id, 0, calls.incrementAndGet(), Object.class))) {
                String partition = null;
                for (R row : rows) {
                    if (writer instanceof PartitionedWriter<Object, R> partitioned
                            && (fileForEachRow || !partitioned.partitionOf(row).equals(partition))) {
                        partition = partitioned.partitionOf(row);
                        partitioned.begin(partition);
                    }
                    writer.write(null, row);
                }
                return writer.prepare();
            }
        }
    }
}
