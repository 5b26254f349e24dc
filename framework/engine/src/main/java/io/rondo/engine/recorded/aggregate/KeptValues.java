package io.rondo.engine.recorded.aggregate;

import io.rondo.api.codec.ByteView;
import java.util.stream.Stream;

/** The state of an aggregate that keeps the values of its group: the latest in memory, and the others on disk. */
abstract class KeptValues extends Spillable {
    /** Keeps a state well below the 1 GiB that its encoding may have, even in a larger table. */
    private static final long MAX_MERGED_BYTES = 512 << 20;

    /** Null while all values are in memory. */
    SpilledValues spilled;

    /** The encodings of the values in memory. Each view is valid until the next. */
    abstract Stream<ByteView> inMemory();

    abstract void clearMemory();

    @Override
    public final void spill(Spills spills) {
        if (spills.isBound() && spillableBytes() > 0) {
            spilled = spilled == null ? spills.create() : spilled;
            spilled.add(inMemory());
            clearMemory();
        }
    }

    /**
     * Takes over what another state has spilled, and makes room for the rest of its values. A sender never gets here,
     * since it merges only single values.
     *
     * @param others null if that state has not spilled
     * @param bytes of that state's values in memory
     */
    final void beginMerge(SpilledValues others, long bytes, Spills spills) {
        if (spilled == null) {
            spilled = others;
        } else if (others != null) {
            spilled.addAll(others);
        }
        if (spillableBytes() + bytes > MAX_MERGED_BYTES) {
            spill(spills);
        }
    }

    @Override
    public final boolean knowsMemory() {
        return true;
    }

    @Override
    public final long memory() {
        return OVERHEAD + spillableBytes();
    }
}
