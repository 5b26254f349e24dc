package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.formats.row.ScalarType;
import io.rondo.iceberg.catalog.ManifestThreads;
import io.rondo.iceberg.read.KeyIndex;
import io.rondo.iceberg.read.LiveFile;
import io.rondo.iceberg.read.StoredBatch;
import io.rondo.iceberg.read.StoredRows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Looks for the keys of a job's files in a table's files, of which it reads only key and version. If the keys do not
 * fit into its memory, it reads all files once for each share of them.
 */
final class KeySearch {
    private static final long MAX_BYTES = 512 << 20;
    private static final int DIGEST_BYTES = 20;
    private static final int MAX_SHARE_BITS = 16;
    private static final int SHOWN_CHARACTERS = 80;

    /** The types whose bounds are the values that the library's filters take. */
    private static final Set<Type.TypeID> BOUNDED = Set.of(
            Type.TypeID.INTEGER,
            Type.TypeID.LONG,
            Type.TypeID.DECIMAL,
            Type.TypeID.STRING,
            Type.TypeID.DATE,
            Type.TypeID.TIMESTAMP);

    private final Publication job;
    private final List<NestedField> columns;
    private final int width;
    private final boolean versioned;
    private final int compared;
    private final StoredRows keys;
    private final StoredRows oldRows;
    private final ManifestThreads threads;
    private final long memory;

    /**
     * The keys whose digests end in certain bits, and pass a test.
     *
     * @param keys about how many they are
     */
    private record Share(int bits, long end, LongPredicate wanted, long keys) {
        boolean has(long digest) {
            return (digest & ((1L << bits) - 1)) == end && wanted.test(digest);
        }

        Share half(long bit) {
            return new Share(bits + 1, end | (bit << bits), wanted, keys / 2);
        }
    }

    /** A file, and what has been found in it. */
    private final class Searched {
        final LiveFile file;
        final boolean marked;
        final BitSet dropped = new BitSet();
        boolean hasNewer;
        private BitSet deleted;

        Searched(LiveFile file, boolean marked) {
            this.file = file;
            this.marked = marked;
        }

        synchronized void drop(int position) {
            if (!marked) {
                dropped.set(position);
            }
        }

        /** For the thread that reads the file. */
        boolean isLive(int position) throws IOException {
            if (deleted == null) {
                deleted = keys.deleted(file);
            }
            return !deleted.get(position);
        }
    }

    /** The newest row of a key so far: the job's, unless the table has a newer one. */
    private static final class Newest {
        final Object ofJob;
        final boolean marked;
        Searched file;
        int position;
        Object version;
        boolean repeated;

        Newest(Searched file, int position, Object version) {
            this.ofJob = version;
            this.marked = file.marked;
            this.file = file;
            this.position = position;
            this.version = version;
        }

        /** Drops the older of two rows. Of equals, the searches of all tasks keep the same. */
        synchronized void meet(Searched other, int otherPosition, Object otherVersion) {
            int order = compare(otherVersion, version);
            if (order > 0 || (order == 0 && other.file.location().compareTo(file.file.location()) < 0)) {
                file.drop(position);
                file = other;
                position = otherPosition;
                version = otherVersion;
            } else {
                other.drop(otherPosition);
            }
        }
    }

    /**
     * @param unwritten columns in which a replaced row must have no value
     * @param memory in bytes, for the keys
     */
    KeySearch(
            Table table,
            Publication job,
            Upsert.Columns key,
            List<NestedField> unwritten,
            ManifestThreads threads,
            long memory) {

        this.job = job;
        this.columns = new ArrayList<>(key.in(table.schema()));
        this.width = key.key().size();
        this.compared = columns.size();
        this.versioned = compared > width;
        this.keys = new StoredRows(table, List.copyOf(columns));
        columns.addAll(unwritten);
        this.oldRows = new StoredRows(table, columns);
        this.threads = threads;
        this.memory = memory;
    }

    static long usualMemory() {
        return Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 4);
    }

    /** The files of a scan whose partitions and bounds allow one of the keys. */
    List<LiveFile> candidates(TableScan scan) throws IOException {
        Expression all = Expressions.alwaysTrue();
        for (NestedField column : columns.subList(0, width)) {
            List<Object> lower = bounds(column, DataFile::lowerBounds);
            List<Object> upper = bounds(column, DataFile::upperBounds);
            if (BOUNDED.contains(column.type().typeId()) && !lower.contains(null) && !upper.contains(null)) {
                Comparator<Object> order = Comparators.forType(column.type().asPrimitiveType());
                all = Expressions.and(
                        all,
                        Expressions.greaterThanOrEqual(column.name(), Collections.min(lower, order)),
                        Expressions.lessThanOrEqual(column.name(), Collections.max(upper, order)));
            }
        }
        return LiveFile.in(scan.filter(all), threads);
    }

    private List<Object> bounds(NestedField column, Function<DataFile, Map<Integer, ByteBuffer>> side) {
        List<Object> bounds = new ArrayList<>();
        for (DataFile file :
                Stream.concat(job.files().stream(), job.marked().stream()).toList()) {
            Object bound =
                    Conversions.fromByteBuffer(column.type(), side.apply(file).get(column.fieldId()));
            bounds.add(bound instanceof CharSequence text ? text.toString() : bound);
        }
        return bounds;
    }

    /** What is found in these files, and in the job's own. */
    Map<String, OldRows.Finding> in(List<LiveFile> files) throws IOException {
        List<Searched> own = ownFiles();
        List<Searched> old =
                files.stream().map(file -> new Searched(file, false)).toList();
        if (old.isEmpty()) {
            forRepeated(own, index -> {});
        } else {
            forShares(
                    own,
                    new Share(0, 0, digest -> true, rowsOf(own)),
                    index -> threads.forEach(old, file -> search(index, file)));
        }
        return findings(own, old);
    }

    /**
     * The job's rows of which it has newer ones.
     *
     * @throws IllegalPlan if the job has two rows for a key, and neither is newer
     */
    Map<String, OldRows.Finding> amongOwn() throws IOException {
        List<Searched> own = ownFiles();
        forRepeated(own, this::refuseRepeated);
        return findings(own, List.of());
    }

    private List<Searched> ownFiles() {
        return Stream.concat(
                        job.files().stream().map(file -> own(file, false)),
                        job.marked().stream().map(file -> own(file, true)))
                .toList();
    }

    private static long rowsOf(List<Searched> files) {
        return files.stream().mapToLong(each -> each.file.file().recordCount()).sum();
    }

    private static Map<String, OldRows.Finding> findings(List<Searched> own, List<Searched> old) {
        Map<String, OldRows.Finding> findings = new HashMap<>();
        Stream.concat(own.stream(), old.stream())
                .forEach(each -> findings.put(
                        each.file.location(),
                        new OldRows.Finding(each.dropped, each.hasNewer ? OldRows.digestOfDeletes(each.file) : "")));
        return findings;
    }

    private Searched own(DataFile file, boolean marked) {
        return new Searched(new LiveFile(file, PartitionSpec.unpartitioned(), List.of()), marked);
    }

    /** Loads only the keys whose digests occur twice. Digests take a tenth of the memory, even while they are sorted. */
    private void forRepeated(List<Searched> own, ManifestThreads.Work<KeyIndex<Newest>> work) throws IOException {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(rowsOf(own) * DIGEST_BYTES / memory);
        for (long end = 0; end < (1L << bits); end++) {
            long[] repeated = repeatedDigests(own, new Share(bits, end, digest -> true, 0));
            if (repeated.length > 0) {
                forShares(
                        own,
                        new Share(bits, end, digest -> Arrays.binarySearch(repeated, digest) >= 0, repeated.length),
                        work);
            }
        }
    }

    private long[] repeatedDigests(List<Searched> own, Share share) throws IOException {
        BoundedWait pass = new BoundedWait();
        try (pass) {
            LongStream.Builder digests = LongStream.builder();
            for (Searched file : own) {
                keys.read(
                        file.file,
                        batch -> LongStream.of(KeyIndex.digests(batch, width))
                                .filter(share::has)
                                .forEach(digests));
            }
            long[] all = digests.build().toArray();
            Arrays.sort(all);
            return IntStream.range(1, all.length)
                    .filter(i -> all[i] == all[i - 1] && (i == 1 || all[i] != all[i - 2]))
                    .mapToLong(i -> all[i])
                    .toArray();
        }
    }

    /** Each pass has a time limit of its own, so that a search which gets on does not count as hung. */
    private void forShares(List<Searched> own, Share share, ManifestThreads.Work<KeyIndex<Newest>> work)
            throws IOException {
        BoundedWait pass = new BoundedWait();
        try (pass) {
            Optional<KeyIndex<Newest>> index = load(own, share);
            if (index.isPresent()) {
                work.on(index.get());
                return;
            }
        }
        forShares(own, share.half(0), work);
        forShares(own, share.half(1), work);
    }

    /** Empty if the keys are too many. */
    private Optional<KeyIndex<Newest>> load(List<Searched> own, Share share) throws IOException {
        long limit = share.bits < MAX_SHARE_BITS ? memory : Long.MAX_VALUE;
        long rows = share.keys;
        if (rows * KeyIndex.ENTRY_BYTES > limit) {
            return Optional.empty();
        }
        KeyIndex<Newest> index = new KeyIndex<>(width, rows);
        for (Searched file : own) {
            keys.read(file.file, batch -> {
                if (index.bytes() <= limit) {
                    index.add(
                            batch,
                            share::has,
                            (row, present) ->
                                    newer(present, new Newest(file, batch.position(row), version(batch, row))));
                }
            });
            if (index.bytes() > limit) {
                return Optional.empty();
            }
        }
        return Optional.of(index);
    }

    /** Of two rows of the job. */
    private static Newest newer(Newest present, Newest next) {
        if (present == null) {
            return next;
        }
        int order = compare(next.version, present.version);
        present.repeated |= order == 0 && !(present.marked && next.marked);
        Newest older = order > 0 ? present : next;
        older.file.drop(older.position);
        return order > 0 ? next : present;
    }

    private void refuseRepeated(KeyIndex<Newest> index) {
        index.anyKey(newest -> newest.repeated).ifPresent(values -> {
            String shown = IntStream.range(0, width)
                    .mapToObj(i -> columns.get(i).name() + " = " + shown(values.get(i)))
                    .collect(Collectors.joining(", "));
            throw new IllegalPlan("Several rows have the same key" + (versioned ? " and version: " : ": ") + shown
                    + ". Group the rows by their key, so that one is left of each.");
        });
    }

    private static String shown(Object value) {
        String text = ScalarType.format(value instanceof ByteBuffer raw ? raw.array() : value);
        return '"' + (text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "…" : text) + '"';
    }

    /** Deleted rows are searched too, since a rollback may bring them back. */
    private void search(KeyIndex<Newest> index, Searched file) throws IOException {
        oldRows.read(
                file.file.with(delete -> false),
                batch -> index.find(batch, (row, newest) -> {
                    int position = batch.position(row);
                    Object version = version(batch, row);
                    if (compare(version, newest.ofJob) > 0) {
                        file.hasNewer = true;
                        if (file.isLive(position)) {
                            newest.meet(file, position, version);
                        }
                        return;
                    }
                    file.drop(position);
                    for (int column = compared; column < columns.size() && !newest.marked; column++) {
                        if (batch.value(column, row) != null && file.isLive(position)) {
                            throw new IllegalPlan("An upsert replaces whole rows, so values in the column "
                                    + columns.get(column).name()
                                    + " would be lost. Give the record a component for it, with all its members.");
                        }
                    }
                }));
        file.deleted = null;
    }

    private Object version(StoredBatch batch, int row) throws IOException {
        return versioned ? batch.value(width, row) : null;
    }

    /** Null is older than any version. */
    @SuppressWarnings("unchecked")
    private static int compare(Object version, Object other) {
        return version == null || other == null
                ? Boolean.compare(version != null, other != null)
                : ((Comparable<Object>) version).compareTo(other);
    }
}
