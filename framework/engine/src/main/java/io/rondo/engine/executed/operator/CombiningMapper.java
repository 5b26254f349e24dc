package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.engine.executed.sort.KeySort;
import io.rondo.engine.executed.table.ByteKeys;
import io.rondo.engine.recorded.Combining;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Holds records as their encodings, which a mapper cannot change, and gives them to a combiner whenever it is full: each
 * record once, in the order of the keys. For one thread.
 *
 * <p>The result of a careless combiner, such as an average, shows where the portions end. So they follow neither the heap nor
 * the release: a group counts with {@link #GROUP_BYTES}, its key, and the array that has grown with its values.
 */
final class CombiningMapper implements Mapper<Object, Object, Object, Object> {
    private static final int MAX_BYTES = 8 << 20;
    private static final int GROUP_BYTES = 128;
    private static final int WAITING = 128;
    private static final int SHORT_TEXT = 256;
    private static final int WAITING_BYTES = 64 << 10;

    private final Reducer<Object, Object, Object, Object> reducer;
    private final Codec<Object> keys;
    private final Codec<Object> values;
    private final ByteKeys table = new ByteKeys(false);

    // The records that wait to be searched together, so that their cache misses overlap.
    private final Column waitingKeys = Column.ofCompact(Compact.TEXT, WAITING);
    private final Object[] waitingValues = new Object[WAITING];
    private final int[] found = new int[WAITING];
    private int waiting;

    @SuppressWarnings("unused") // see Column.readAhead
    private long touched;

    /** By the numbers of their keys. */
    private ByteOutput[] groups = new ByteOutput[64];

    private long bytes;

    CombiningMapper(Combining step) {
        this.reducer = step.reducer().get();
        this.keys = Codecs.shuffleKey(step.keys());
        this.values = new Delimited<>(Codecs.value(step.values()));
    }

    @Override
    public void setup(TaskContext context) throws Exception {
        reducer.setup(context);
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
        int start = waitingKeys.packed.position;
        keys.write(key, waitingKeys.packed);
        waitingKeys.numbers[waiting] = Column.span(start, waitingKeys.packed.position);
        waitingValues[waiting++] = value;
        // Any other value might change while it waits, fill the heap, or fail to be encoded when its record has passed.
        boolean mayWait = value instanceof Integer
                || value instanceof Long
                || value instanceof Double
                || (value instanceof String text && text.length() <= SHORT_TEXT);
        if (!mayWait || waiting == WAITING || start > WAITING_BYTES) {
            addWaiting(out);
        }
    }

    private void addWaiting(Emitter<Object, Object> out) throws Exception {
        int count = waiting;
        waiting = 0;
        for (int from = 0; from < count; ) {
            from = add(from, count);
            if (bytes > MAX_BYTES) {
                reduceAll(out);
            }
        }
        waitingKeys.packed.position = 0;
        Arrays.fill(waitingValues, 0, count, null);
    }

    /** Adds a range of the waiting records until the table is full, and returns the first that is left. */
    private int add(int from, int to) {
        int[] rows = from == 0 ? Column.ALL_ROWS : Arrays.copyOfRange(Column.ALL_ROWS, from, to);
        table.add(new Column[] {waitingKeys}, rows, to - from, found);
        groups = groups.length < table.size() ? Arrays.copyOf(groups, 2 * table.size()) : groups;
        long sum = 0;
        for (int i = 0; i < to - from; i++) {
            ByteOutput group = groups[found[i]];
            sum += group == null || group.position == 0 ? 0 : group.bytes[group.position - 1];
        }
        touched += sum;
        int row = from;
        for (; row < to && bytes <= MAX_BYTES; row++) {
            int key = found[row - from];
            if (groups[key] == null) {
                groups[key] = new ByteOutput(0);
                bytes += GROUP_BYTES + (long) waitingKeys.length(row);
            }
            ByteOutput group = groups[key];
            bytes -= group.limit;
            values.write(waitingValues[row], group);
            bytes += group.limit;
        }
        return row;
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) throws Exception {
        addWaiting(out);
        reduceAll(out);
        reducer.cleanup(out);
    }

    private void reduceAll(Emitter<Object, Object> out) throws Exception {
        Column all = table.columns()[0];
        for (int number : KeySort.inOrder(all, table.size())) {
            ByteOutput group = groups[number];
            if (group == null) {
                continue; // its first record belongs to the next portion
            }
            groups[number] = null;
            byte[] key =
                    Arrays.copyOfRange(all.packed.bytes, all.start(number), all.start(number) + all.length(number));
            reducer.reduce(keys.decode(key), () -> valuesOf(group), out);
        }
        table.clear();
        bytes = 0;
    }

    private Iterator<Object> valuesOf(ByteOutput group) {
        ByteInput in = new ByteInput().reset(group.bytes, 0, group.position);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return in.remaining() > 0;
            }

            @Override
            public Object next() {
                if (!hasNext()) {
                    throw new NoSuchElementException("the group has no further value");
                }
                return values.read(in);
            }
        };
    }
}
