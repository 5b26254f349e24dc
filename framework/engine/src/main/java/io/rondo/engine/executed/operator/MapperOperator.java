package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.engine.planned.analysis.NeededComponents;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.recorded.Combining;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.NumberingMapper;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.pipe.PipeMapper;
import io.rondo.engine.recorded.reject.RejectTally;

/** Gives each record to a mapper: the user's, or one that the engine has made around a function. */
class MapperOperator extends ObjectOperator {
    private final OperatorContext context;
    private final Mapper<Object, Object, Object, Object> mapper;
    private final Emitter<Object, Object> out;

    /** Null unless a pipeline begins here. */
    private ParallelPipeline parallel;

    MapperOperator(OperatorContext context, Mapper<Object, Object, Object, Object> mapper, Action.Code code) {
        this.context = context;
        this.mapper = mapper;
        this.out = context.objectsOf(code);
    }

    static MapperOperator of(OperatorContext context) {
        Action.Each each = context.action(Action.Each.class);
        Mapper<Object, Object, Object, Object> mapper = each.mapper() instanceof Combining step && !step.leftOut()
                ? new CombiningMapper(step)
                : each.mapper().get();
        if (mapper instanceof NumberingMapper numbering) {
            numbering.showOnly((function, type) -> NeededComponents.readBy(function, 0, type));
        }
        return new MapperOperator(context, mapper, each.code());
    }

    static MapperOperator pipe(OperatorContext context) {
        Action.Each each = context.action(Action.Each.class);
        PipeMapper pipe = (PipeMapper) each.mapper().get();
        pipe.use(context.host().files(), context.host()::dropForeignInterrupt);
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

    final Mapper<Object, Object, Object, Object> mapper() {
        return mapper;
    }

    @Override
    public void open() throws Exception {
        long began = System.nanoTime();
        mapper.setup(context.host().context());
        parallel = context.beginPipeline((key, value) -> mapper.map(key, value, out), System.nanoTime() - began);
    }

    @Override
    public final void emit(Object key, Object value) {
        rows++;
        try {
            if (parallel != null && parallel.morsels().isLending()) {
                parallel.morsels().add(key, value, parallel.plan().inputMayChange());
            } else {
                mapper.map(key, value, out);
            }
        } catch (Exception e) {
            throw Unchecked.rethrow(e);
        }
    }

    /** The loop is compiled for the mapper's class, so the records need not be allocated. */
    @Override
    final BatchOperator inputOf(Layout layout, NarrowSteps loops) {
        BatchOperator loop = loops.through(mapper, layout, out);
        BatchOperator singly = context.pipeline().isPresent() ? loops.into(layout, this) : null;
        return batch -> {
            if (parallel != null && parallel.morsels().mayLend()) {
                singly.accept(batch);
            } else {
                rows += batch.count();
                loop.accept(batch);
            }
        };
    }

    @Override
    public void finish() throws Exception {
        if (context.node().operator() == OperatorKind.MAPPER) {
            context.cleanUp(mapper::cleanup, out);
        } else {
            mapper.cleanup(out);
        }
    }
}
