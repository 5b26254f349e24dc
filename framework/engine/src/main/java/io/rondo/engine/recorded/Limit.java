package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.engine.data.codec.Pair;

/** Passes on the first records of a task, and drops the others. */
final class Limit extends MapperOfTask {
    private final boolean packs;
    private long remaining;

    private Limit(long count, boolean packs) {
        this.remaining = count;
        this.packs = packs;
    }

    /** Emits each record as a {@link Pair} under the task's number. */
    static Limit packing(long count) {
        return new Limit(count, true);
    }

    /** Takes such pairs, and emits their records. */
    static Limit unpacking(long count) {
        return new Limit(count, false);
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) {
        if (remaining == 0) {
            return;
        }
        remaining--;
        if (packs) {
            out.emit(task, new Pair(key, value));
        } else {
            Pair.unpack(key, value, out);
        }
    }
}
