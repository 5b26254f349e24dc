package io.rondo.engine.executed.shuffle;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.sort.Run;
import io.rondo.engine.executed.table.ByteKeys;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.FoldTable;
import io.rondo.engine.executed.table.Scatter;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Groups a block of a sender's records, so that each key crosses the shuffle once, with its values side by side as
 * {@linkplain FlatRows#withLists lists}. For one thread at a time.
 *
 * <p>A hash table numbers the keys in the order of their arrival, and a log has each record's value and the number of its
 * key. When the block is sent, a counting sort moves each value to its key's place. The values of a key keep their order.
 *
 * <p>A short first value that the key's next records repeat is a <em>run</em>, which is only counted. So the values
 * 1, 1, 1, 5, 1 travel as two rows: the list (1) for three records, and the list (5, 1). A word count logs each word once.
 */
final class GroupedBlock {
    /** A key's values are cut into lists of about this size, so that no row of a sort is large. */
    private static final int LIST_BYTES = 4 << 10;

    /** A key's bytes in the arrays of {@link #send}. */
    private static final int KEY_BYTES = 20;

    /** A key's bytes in {@link #runs}. */
    private static final int RUN_BYTES = 2 * Long.BYTES;

    /** The most records of a row, so that an int can count those of a chunk. */
    private static final int MAX_RUN = 1 << 20;

    private static final int MAX_RECORDS = 1 << 30;

    /** The low byte of a run's state once the key has had another value. */
    private static final int ENDED = 0xFF;

    /** A block of this many keys shows whether keys repeat at all. */
    private static final int TRIAL_KEYS = 1 << 16;

    // The records for each key with which a block may go on after its trial, and with which it has paid.
    private static final double PROMISING = 1.04;
    private static final double PAYING = 1.5;

    private final ShuffleShape<?, ?> shape;
    private final FlatRows flat;
    private final Chunks chunks;
    private final long maxBytes;
    private final ByteKeys table = new ByteKeys(false);
    private final Column batch = Column.ofNumbers(Column.BATCH_ROWS);
    private final List<Logged> log = new ArrayList<>();
    private final ByteOutput values = new ByteOutput(256);
    private final ByteInput in = new ByteInput();
    private final int[] found = new int[Column.BATCH_ROWS];
    private int records;
    private int logged;
    private int valueBytes;

    /**
     *  Two longs for each key: the bytes of its first value, and {@code repetitions:56 tag:8}. The tag is
     * the value's length + 1 while the run goes on, and 0 before it has begun.
     */
    private long[] runs;

    /** By key: the bytes of its values. While the block is sent: where its next value goes. */
    private int[] places = new int[Column.BATCH_ROWS];

    @SuppressWarnings("unused") // see Column.readAhead
    private long touched;

    /** The rows of the next chunk. */
    private final Column[] chunk = {
        Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS),
        Column.ofCompact(Compact.TEXT, Column.BATCH_ROWS),
        Column.ofNumbers(Column.BATCH_ROWS)
    };

    private int chunkRows;
    private long chunkBytes;

    /** A batch of records: the numbers of their keys, and their values with a length before each. */
    @SuppressWarnings("ArrayRecordComponent") // batches are never compared
    private record Logged(int[] keys, byte[] values) {}

    GroupedBlock(ShuffleShape<?, ?> shape, FlatRows flat, long maxBytes) {
        this.runs = new long[2 * places.length];
        this.shape = shape;
        this.flat = flat.withLists();
        this.chunks = new Chunks(this.flat.schema());
        this.maxBytes = maxBytes;
    }

    /** Adds copies of the first records of two columns of encodings. */
    void add(Column[] encoded, int count) {
        encoded[FlatRows.VALUES].packed.ensure(Long.BYTES);
        for (int from = 0; from < count; from += Column.BATCH_ROWS) {
            add(encoded[FlatRows.KEYS], encoded[FlatRows.VALUES], from, Math.min(Column.BATCH_ROWS, count - from));
        }
    }

    private void add(Column allKeys, Column allValues, int from, int count) {
        batch.packed = allKeys.packed;
        System.arraycopy(allKeys.numbers, from, batch.numbers, 0, count);
        table.add(new Column[] {batch}, Column.ALL_ROWS, count, found);
        if (table.size() > places.length) {
            places = Arrays.copyOf(places, table.size() + table.size() / 2);
            runs = Arrays.copyOf(runs, 2 * places.length);
        }
        records += count;
        System.arraycopy(allValues.numbers, from, batch.numbers, 0, count);
        int left = countRuns(allValues.packed.bytes, count);
        if (left > 0) {
            log(allValues.packed.bytes, left);
        }
    }

    /** Counts the records that go on with a run. Moves the keys and spans of the others to the front, and returns their number. */
    private int countRuns(byte[] bytes, int count) {
        long[] spans = batch.numbers;
        int left = 0;
        if (!fitsCache()) {
            long sum = 0;
            for (int i = 0; i < count; i++) {
                sum += runs[2 * found[i] + 1];
            }
            touched += sum;
        }
        for (int i = 0; i < count; i++) {
            int at = 2 * found[i];
            int length = batch.length(i);
            long value = ByteKeys.word(bytes, batch.start(i), length);
            long state = runs[at + 1];
            if (length <= Long.BYTES && (state & ENDED) == length + 1 && runs[at] == value) {
                runs[at + 1] = state + (1 << Byte.SIZE);
            } else {
                runs[at] = value;
                runs[at + 1] = state == 0 && length <= Long.BYTES ? length + 1 : state | ENDED;
                found[left] = found[i];
                spans[left++] = spans[i];
            }
        }
        return left;
    }

    private void log(byte[] bytes, int count) {
        values.position = 0;
        for (int i = 0; i < count; i++) {
            int start = values.position;
            values.writeLength(batch.length(i));
            values.write(bytes, batch.start(i), batch.length(i));
            batch.numbers[i] = (long) values.position - start;
        }
        for (int i = 0; i < count; i++) { // a loop of its own, in which cache misses overlap
            places[found[i]] += (int) batch.numbers[i];
        }
        log.add(new Logged(Arrays.copyOf(found, count), Arrays.copyOf(values.bytes, values.position)));
        logged += count;
        valueBytes += values.position;
    }

    int records() {
        return records;
    }

    boolean fitsCache() {
        return table.size() <= FoldTable.CACHED_GROUPS;
    }

    /** Whether the block should be sent now. That follows from its records alone. */
    boolean isComplete() {
        // Once the lists of an average key are full, a larger block saves no row, and only leaves the cache.
        if (valueBytes >= (long) LIST_BYTES * table.size() || records >= MAX_RECORDS) {
            return true;
        }
        long bytes = table.bytes()
                + (long) (KEY_BYTES + RUN_BYTES) * table.size()
                + (long) Integer.BYTES * logged
                + 2L * valueBytes;
        return bytes >= maxBytes || (table.size() >= TRIAL_KEYS && records < PROMISING * table.size());
    }

    /** Whether the receivers save more than the grouping has cost. */
    boolean hasPaid() {
        return records >= PAYING * table.size();
    }

    /** Gives the records to the partitions of their keys, and empties the block. */
    void send(Scatter.Buckets target) throws IOException {
        if (records == 0) {
            return;
        }
        Column keys = table.columns()[0];
        int[] ends = new int[shape.partitions() + 1];
        int[] order = byPartition(keys, ends);
        byte[] lists = valuesBy(order);
        chunk[FlatRows.KEYS].packed = keys.packed;
        chunk[FlatRows.VALUES].packed = new ByteOutput(lists, valueBytes, valueBytes);
        in.reset(lists, 0, valueBytes);
        for (int partition = 0, next = 0; partition < shape.partitions(); partition++) {
            for (; next < ends[partition]; next++) {
                addRows(order[next], keys.numbers[order[next]], partition, target);
            }
            sendChunk(partition, target);
        }
        Arrays.fill(places, 0, table.size(), 0);
        Arrays.fill(runs, 0, 2 * table.size(), 0);
        table.clear();
        log.clear();
        records = 0;
        logged = 0;
        valueBytes = 0;
    }

    /** Returns the numbers of the keys in the order of their partitions, and notes where each partition ends. */
    private int[] byPartition(Column keys, int[] ends) {
        int[] partitions = new int[table.size()];
        for (int key = 0; key < partitions.length; key++) {
            partitions[key] = shape.partition(keys.packed.bytes, keys.start(key), keys.length(key));
            ends[partitions[key] + 1]++;
        }
        for (int partition = 1; partition < ends.length; partition++) {
            ends[partition] += ends[partition - 1];
        }
        int[] order = new int[partitions.length];
        for (int key = 0; key < partitions.length; key++) {
            order[ends[partitions[key]]++] = key;
        }
        return order;
    }

    /** Returns all values in this order of their keys. Afterwards a key's place is the end of its values. */
    private byte[] valuesBy(int[] order) {
        int start = 0;
        for (int key : order) {
            int bytes = places[key];
            places[key] = start;
            start += bytes;
        }
        byte[] last = chunk[FlatRows.VALUES].packed.bytes;
        byte[] lists = last.length >= valueBytes ? last : new byte[valueBytes + valueBytes / 8];
        for (Logged some : log) {
            move(some, lists);
        }
        return lists;
    }

    private void move(Logged some, byte[] lists) {
        in.reset(some.values, 0, some.values.length);
        for (int key : some.keys) {
            int start = in.position;
            skipValue();
            System.arraycopy(some.values, start, lists, places[key], in.position - start);
            places[key] += in.position - start;
        }
    }

    /** Returns where the value's encoding has begun. */
    private int skipValue() {
        int length = in.readLength();
        in.position += length;
        return in.position - length;
    }

    /** Makes the rows of one key, whose values lie between the input's position and the key's place. */
    private void addRows(int key, long keySpan, int partition, Scatter.Buckets target) throws IOException {
        long repetitions = runs[2 * key + 1] >>> Byte.SIZE;
        if (repetitions > 0) {
            int list = in.position;
            int first = skipValue();
            for (long left = repetitions + 1; left > 0; left -= MAX_RUN) {
                addRow(keySpan, list, first, (int) Math.min(left, MAX_RUN) - 1, partition, target);
            }
        }
        for (int end = places[key]; in.position < end; ) {
            int list = in.position;
            int first = skipValue();
            int further = 0;
            for (int limit = Math.min(end, list + LIST_BYTES); in.position < limit; further++) {
                skipValue();
            }
            addRow(keySpan, list, first, further, partition, target);
        }
    }

    /** The list ends at the input's position, and its first encoding begins at {@code first}. */
    private void addRow(long keySpan, int list, int first, int further, int partition, Scatter.Buckets target)
            throws IOException {
        chunk[FlatRows.KEYS].numbers[chunkRows] = keySpan;
        chunk[FlatRows.VALUES].numbers[chunkRows] = Column.span(further == 0 ? first : list, in.position);
        chunk[FlatRows.FURTHER].numbers[chunkRows] = further;
        chunkBytes += (long) chunk[FlatRows.KEYS].length(chunkRows) + in.position - list;
        if (++chunkRows == Column.BATCH_ROWS || chunkBytes > Run.BATCH_BYTES) {
            sendChunk(partition, target);
        }
    }

    private void sendChunk(int partition, Scatter.Buckets target) throws IOException {
        if (chunkRows > 0) {
            target.add(partition, flat.encode(chunk, chunkRows, chunks));
        }
        chunkRows = 0;
        chunkBytes = 0;
    }
}
