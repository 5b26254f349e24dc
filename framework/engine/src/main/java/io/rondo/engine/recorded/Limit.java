package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.codec.Pair;

/** Passes on the first records of a task, and drops the others. */
final class Limit implements Mapper<Object, Object, Object, Object> {
    private final boolean packs;
    private long remaining;
    private Integer task;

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
    public void setup(TaskContext context) {
        task = context.task();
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
