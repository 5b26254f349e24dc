package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.executed.shuffle.KeyRange;
import io.rondo.engine.recorded.graph.ShuffleFormat;

/** Gives a reducer the groups of a morsel. For one thread. */
record GroupMapper(Reducer<Object, Object, Object, Object> reducer, KeyRange.Reader ranges)
        implements Mapper<Object, Object, Object, Object> {
    /** @param format has the thread's own codecs */
    GroupMapper(Reducer<Object, Object, Object, Object> reducer, ShuffleFormat format) {
        this(reducer, new KeyRange.Reader(format));
    }

    @Override
    public void setup(TaskContext context) throws Exception {
        reducer.setup(context);
    }

    @Override
    public void map(Object key, Object range, Emitter<Object, Object> out) throws Exception {
        Groups<Object, Object> next = ranges.next((KeyRange) range);
        reducer.reduce(next.key(), next.values(), out);
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) throws Exception {
        reducer.cleanup(out);
    }
}
