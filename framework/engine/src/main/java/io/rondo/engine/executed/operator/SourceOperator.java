package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Reducer;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.morsel.Morsels;
import io.rondo.engine.executed.shuffle.KeyRange;
import io.rondo.engine.executed.shuffle.Received;
import io.rondo.engine.executed.shuffle.ReduceInput;
import io.rondo.engine.recorded.graph.Action;
import java.util.Optional;
import java.util.function.Supplier;

/** The first operator of a task. The engine gives it a split or a partition, as records, batches or groups. */
public final class SourceOperator extends ObjectOperator {
    private final OperatorContext context;
    private final Emitter<Object, Object> out;
    private final Optional<BatchSource> batches;
    private final boolean limited;

    /** Null if groups are passed on as their records. */
    private final Reducer<Object, Object, Object, Object> reducer;

    /** Null unless a pipeline begins with the reducer. */
    private ParallelPipeline parallel;

    SourceOperator(OperatorContext context, Optional<Supplier<Reducer<Object, Object, Object, Object>>> reducer) {
        this.context = context;
        this.reducer = reducer.isPresent() ? reducer.get().get() : null;
        this.out = reducer.isPresent()
                ? context.objectsOf(context.action(Action.Gather.class).code())
                : context.objects();
        this.batches = context.node().output().isPresent() ? Optional.of(batchesFor(context)) : Optional.empty();
        this.limited = !context.node().shownBy().isEmpty();
    }

    private static BatchSource batchesFor(OperatorContext context) {
        Shape rows = context.output().values();
        Shape components = rows.isRecord()
                ? rows
                : context.node().table().isPresent()
                        ? context.table().values()
                        : Shape.ofComponents(rows.type()).orElseThrow();
        return new BatchSource(components, rows, context.cursor(), context.counting(context.batches()));
    }

    @Override
    public void open() throws Exception {
        if (reducer != null) {
            long began = System.nanoTime();
            reducer.setup(context.host().context());
            if (context.pipeline().isPresent()) {
                GroupMapper own = new GroupMapper(reducer, context.shuffle().format(context.plan()));
                parallel = context.beginPipeline((key, group) -> own.map(key, group, out), System.nanoTime() - began);
            }
        }
    }

    Reducer<Object, Object, Object, Object> reducer() {
        return reducer;
    }

    /** Takes the present group of a partition, and perhaps the next ones, for a lent core. Returns false if the caller must give it to {@link #receive}. */
    public boolean lend(Received partition) throws Exception {
        if (parallel == null || !parallel.morsels().isLending()) {
            return false;
        }
        Morsels morsels = parallel.morsels();
        KeyRange range = ((ReduceInput<?, ?>) partition).detachRange(morsels.wantedRecords(), morsels.maxBytes());
        rows += range.groups();
        morsels.add(range);
        return true;
    }

    /** Takes the batches of a split whose reader has them. Empty if the task takes single records only. */
    public Optional<BatchSource> batches() {
        return batches;
    }

    /** Whether the rest of the task's split need not be read, since its records would only be shown. */
    public boolean hasEnough() {
        return limited && context.hasShownEnough();
    }

    /** Takes a record of a split. */
    @Override
    public void emit(Object key, Object value) {
        rows++;
        out.emit(key, value);
    }

    /** Takes a pair of a {@link Received} partition. For a reducer, a group counts as one row. */
    @SuppressWarnings("unchecked") // a reducer is given groups
    public void receive(Object key, Object value) throws Exception {
        rows++;
        if (reducer != null) {
            reducer.reduce(key, (Iterable<Object>) value, out);
        } else {
            out.emit(key, value);
        }
    }

    @Override
    public void finish() throws Exception {
        if (reducer != null) {
            context.cleanUp(reducer::cleanup, out);
        }
    }
}
