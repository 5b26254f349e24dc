package io.rondo.engine.recorded;

import io.rondo.api.Mapper;
import io.rondo.api.TaskContext;

/** A mapper that knows the number of its task, by which a shuffle can keep the order of the tasks. */
abstract class MapperOfTask implements Mapper<Object, Object, Object, Object> {
    Integer task;

    @Override
    public final void setup(TaskContext context) {
        task = context.task();
    }
}
