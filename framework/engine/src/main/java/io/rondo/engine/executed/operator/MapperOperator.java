package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.TaskContext;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.pipe.PipeMapper;
import io.rondo.engine.recorded.reject.RejectTally;

/** Gives each record to a mapper: the user's, or one that the engine has made around a function. */
class MapperOperator extends ObjectOperator {
    private final TaskContext task;
    private final Mapper<Object, Object, Object, Object> mapper;
    private final Emitter<Object, Object> out;

    MapperOperator(OperatorContext context, Mapper<Object, Object, Object, Object> mapper, Action.Code code) {
        this.task = context.host().context();
        this.mapper = mapper;
        this.out = context.objectsOf(code);
    }

    static MapperOperator of(OperatorContext context) {
        Action.Each each = context.action(Action.Each.class);
        return new MapperOperator(context, each.mapper().get(), each.code());
    }

    static MapperOperator pipe(OperatorContext context) {
        Action.Each each = context.action(Action.Each.class);
        PipeMapper pipe = (PipeMapper) each.mapper().get();
        pipe.use(context.host().files());
        return new MapperOperator(context, pipe, each.code()) {
            @Override
            public void close() {
                pipe.close();
            }
        };
    }

    static MapperOperator tally(OperatorContext context) {
        Action.Each each = context.action(Action.Each.class);
        RejectTally tally = (RejectTally) each.mapper().get();
        return new MapperOperator(context, tally, each.code()) {
            @Override
            public void finish() throws Exception {
                super.finish();
                context.host().count(CounterNames.REJECTED_ROWS, tally.count());
            }
        };
    }

    @Override
    public void open() throws Exception {
        mapper.setup(task);
    }

    @Override
    public final void emit(Object key, Object value) {
        rows++;
        try {
            mapper.map(key, value, out);
        } catch (Exception e) {
            throw Unchecked.rethrow(e);
        }
    }

    /** The loop is compiled for the mapper's class, so the records need not be allocated. */
    @Override
    final BatchOperator inputOf(Layout layout, NarrowSteps loops) {
        BatchOperator loop = loops.through(mapper, layout, out);
        return batch -> {
            rows += batch.count();
            loop.accept(batch);
        };
    }

    @Override
    public void finish() throws Exception {
        mapper.cleanup(out);
    }
}
