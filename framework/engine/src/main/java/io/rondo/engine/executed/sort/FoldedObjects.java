package io.rondo.engine.executed.sort;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.engine.recorded.aggregate.Accumulator;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;
import java.util.Objects;

/**
 * The values of a fold that are objects, by number of their entry, with an estimate of their memory.
 *
 * <p>A value may grow with each fold (a set, a text), so its size is measured by encoding it: when it is new, and each
 * time the number of its folds has doubled. So measuring costs no more than folding, and the size of a steadily growing
 * value is underestimated by half at most. An {@link Accumulator} counts at least for the memory that it reports.
 *
 * <p>User code may change a value after emitting it, so mutable values are copied by their codec. Codecs and folds run
 * before any field changes, so an exception leaves this object as it was.
 */
final class FoldedObjects<V> {
    /** Bytes of an object besides its content: the header and the reference to it. */
    private static final int OVERHEAD = 32;

    private final Combiner<V> fold;
    private final Codec<V> codec;
    private final ByteOutput scratch = new ByteOutput(64);
    private final boolean varies;
    private Object[] objects = {};
    private int[] sizes = {};
    private int[] folds = {};
    private long held;
    /** The class of the last value that needed no copy. */
    private Class<?> uncopied;

    FoldedObjects(Combiner<V> fold, Codec<V> codec) {
        this.fold = fold;
        this.codec = codec;
        this.varies = codec.fixedLength() < 0;
    }

    /** Makes room for this many entries in all; never fewer than before. */
    void ensureCapacity(int entries) {
        objects = Arrays.copyOf(objects, entries);
        if (varies) {
            sizes = Arrays.copyOf(sizes, entries);
            folds = Arrays.copyOf(folds, entries);
        }
    }

    void insert(int entry, V value) {
        V inserted = immutableCopy(value);
        int size = varies ? Math.max(encodedSize(inserted), reportedSize(inserted)) : codec.fixedLength();
        objects[entry] = inserted;
        held += OVERHEAD + size;
        if (varies) {
            sizes[entry] = size;
            folds[entry] = 0;
        }
    }

    void fold(int entry, V value) {
        V left = get(entry);
        V right = immutableCopy(value);
        V folded = fold.combine(left, right);
        if (folded != left && folded != right) {
            folded = immutableCopy(folded); // the combiner may return the same object each time, with other content
        }
        if (varies) {
            int count = folds[entry] + 1;
            int size = Math.max((count & count - 1) == 0 ? encodedSize(folded) : sizes[entry], reportedSize(folded));
            held += size - sizes[entry];
            sizes[entry] = size;
            folds[entry] = count;
        }
        objects[entry] = folded;
    }

    private V immutableCopy(V value) {
        Objects.requireNonNull(value, "a value to be folded is null");
        if (value.getClass() == uncopied) {
            return value;
        }
        if (value instanceof Accumulator || ImmutableTypes.isImmutable(value)) {
            uncopied = value.getClass();
            return value;
        }
        scratch.position = 0;
        codec.write(value, scratch);
        // a fresh array, since the copy may be a view of it
        byte[] bytes = Arrays.copyOf(scratch.bytes, scratch.position);
        return codec.read(new ByteInput().reset(bytes, 0, bytes.length));
    }

    private static int reportedSize(Object value) {
        return value instanceof Accumulator accumulator ? (int) Math.min(accumulator.memory(), Integer.MAX_VALUE) : 0;
    }

    private int encodedSize(V value) {
        scratch.position = 0;
        codec.write(value, scratch);
        return scratch.position;
    }

    @SuppressWarnings("unchecked")
    V get(int entry) {
        return (V) objects[entry];
    }

    /** Estimate of the memory of all values, in bytes. */
    long held() {
        return held;
    }

    void clear(int entries) {
        Arrays.fill(objects, 0, entries, null);
        held = 0;
    }
}
