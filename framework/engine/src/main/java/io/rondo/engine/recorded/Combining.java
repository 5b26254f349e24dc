package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Supplier;

/**
 * Makes the mappers of a step in which a reducer is the combiner. It is a step of its own and not the fold of the
 * shuffle, since a reducer needs the key and may emit any number of records.
 *
 * @param leftOut whether the records only pass through, as in a test's run without combiners
 */
record Combining(
        Supplier<Reducer<Object, Object, Object, Object>> reducer, DataType keys, DataType values, boolean leftOut)
        implements Supplier<Mapper<Object, Object, Object, Object>> {
    /** It does not follow the heap, so that a task that runs again emits the same records. */
    private static final int MAX_BYTES = 8 << 20;

    /** What a group takes besides its encodings. */
    private static final int GROUP_BYTES = 128;

    @Override
    public Mapper<Object, Object, Object, Object> get() {
        if (leftOut) {
            return (key, value, out) -> out.emit(key, value);
        }
        return new Table(reducer.get(), Codecs.shuffleKey(keys), new Delimited<>(Codecs.value(values)));
    }

    /** Holds records as their encodings, which a mapper cannot change, and reduces them whenever it is full. */
    private static final class Table implements Mapper<Object, Object, Object, Object> {
        private final Reducer<Object, Object, Object, Object> reducer;
        private final Codec<Object> keys;
        private final Codec<Object> values;
        private final Map<ByteView, ByteOutput> groups = new HashMap<>();
        private final ByteOutput encoded = new ByteOutput(64);
        private final ByteView wanted = new ByteView();
        private long bytes;

        Table(Reducer<Object, Object, Object, Object> reducer, Codec<Object> keys, Codec<Object> values) {
            this.reducer = reducer;
            this.keys = keys;
            this.values = values;
        }

        @Override
        public void setup(TaskContext context) throws Exception {
            reducer.setup(context);
        }

        @Override
        public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
            encoded.position = 0;
            keys.write(key, encoded);
            ByteOutput group = groups.get(wanted.set(encoded.bytes, 0, encoded.position));
            if (group == null) {
                group = new ByteOutput(0);
                groups.put(new ByteView(wanted.copy()), group);
                bytes += GROUP_BYTES + (long) wanted.length;
            }
            bytes -= group.bytes.length;
            values.write(value, group);
            bytes += group.bytes.length;
            if (bytes > MAX_BYTES) {
                reduceAll(out);
            }
        }

        @Override
        public void cleanup(Emitter<Object, Object> out) throws Exception {
            reduceAll(out);
            reducer.cleanup(out);
        }

        private void reduceAll(Emitter<Object, Object> out) throws Exception {
            List<ByteView> sorted = new ArrayList<>(groups.keySet());
            sorted.sort(null);
            for (ByteView key : sorted) {
                ByteOutput group = groups.remove(key);
                reducer.reduce(keys.decode(key.bytes), () -> valuesOf(group), out);
            }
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
}
