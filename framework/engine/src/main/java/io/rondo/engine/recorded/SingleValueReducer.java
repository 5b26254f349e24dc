package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import java.util.Collections;

/** Runs a reducer without a shuffle, where each key is known to have one value. */
record SingleValueReducer(Reducer<Object, Object, Object, Object> reducer)
        implements Mapper<Object, Object, Object, Object> {
    @Override
    public void setup(TaskContext context) throws Exception {
        reducer.setup(context);
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
        reducer.reduce(key, Collections.singletonList(value), out);
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) throws Exception {
        reducer.cleanup(out);
    }
}
