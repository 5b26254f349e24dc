package io.rondo.engine.executed.operator;

import io.rondo.api.CurrentTask;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.planned.physical.Pipeline;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Shares the calls of a costly, stateless function for one batch with lent cores. The task's thread builds the arguments
 * and stores the results, so columns need no lock, and the batch goes on as if one loop had run.
 *
 * <p>A cheap function stays in its compiled loop, which allocates no record. The cost is known only afterwards, so the first
 * rows are called one by one: a whole input may be a single batch. For the task's thread.
 */
final class LentCalls {
    /** A cheaper call gains less than it loses outside its compiled loop. */
    private static final long COSTLY_NANOS = 1_000;

    /** A thread takes rows for about this long at a time. */
    private static final long PIECE_NANOS = 50_000;

    /** A function must have taken this long before it borrows cores, since code is slow until it is compiled. */
    private static final long WARM_UP_NANOS = 200_000_000;

    private final OperatorContext context;
    private final Pipeline pipeline;
    private final Cursor cursor;
    private final IdleCores cores = IdleCores.current();
    private final Map<Thread, Object> functions = new ConcurrentHashMap<>();
    private long nanosPerCall = WARM_UP_NANOS;
    private long spentNanos;

    /** Runs the compiled loop for the listed rows. */
    interface Loop {
        void run(int[] rows, int count) throws Exception;
    }

    /** Stores the result of a row, as the loop would. */
    interface Results {
        void set(int row, Object result);
    }

    LentCalls(OperatorContext context, Pipeline pipeline) {
        this.context = context;
        this.pipeline = pipeline;
        this.cursor = context.cursor();
        functions.put(Thread.currentThread(), functionIn(context.plan()));
        if (pipeline.redefines()) {
            context.host().copiesInstances();
        }
    }

    /**
     * Calls the function for all rows of a batch. After a failure the cursor stands at the first row that has failed.
     *
     * @param keys null unless the function takes them
     */
    void run(Batch batch, RowGetter keys, RowGetter values, Loop loop, Results results) throws Exception {
        for (int from = 0, count; from < batch.count(); from += count) {
            boolean lends = nanosPerCall >= COSTLY_NANOS && spentNanos >= WARM_UP_NANOS && cores.count() > 0;
            count = (int) Math.min(
                    batch.count() - from, lends ? Column.BATCH_ROWS : Math.max(1, WARM_UP_NANOS / 4 / nanosPerCall));
            int[] rows = from == 0 ? batch.rows() : Arrays.copyOfRange(batch.rows(), from, from + count);
            long nanos = lends ? share(rows, count, keys, values, results) : timed(loop, rows, count);
            spentNanos += nanos;
            // One quick row, such as a header, says little about the next thousand.
            nanosPerCall = Math.max(1, Math.max(nanos / count, nanosPerCall / 8));
        }
    }

    private long timed(Loop loop, int[] rows, int count) throws Exception {
        long began = cores.nanoTime();
        loop.run(rows, count);
        return cores.nanoTime() - began;
    }

    /** Returns the time of all calls. */
    private long share(int[] rows, int count, RowGetter keys, RowGetter values, Results results) throws IOException {
        Object[] ofKeys = keys == null ? null : objects(keys, rows, count);
        Object[] slots = objects(values, rows, count);
        int step = (int) Math.max(1, PIECE_NANOS / nanosPerCall);
        LongAdder nanos = new LongAdder();
        Stopped stopped = null;
        try {
            cores.forEach((count - 1) / step + 1, piece -> {
                long began = cores.nanoTime();
                call(rows, ofKeys, slots, piece * step, Math.min(count, (piece + 1) * step));
                nanos.add(cores.nanoTime() - began);
            });
        } catch (Stopped e) {
            stopped = e;
        }
        for (int i = 0; i < count; i++) {
            cursor.row = rows[i];
            if (stopped != null && stopped.index == i) {
                throw Unchecked.rethrow(stopped.getCause());
            }
            results.set(rows[i], slots[i]);
        }
        return nanos.sum();
    }

    private static Object[] objects(RowGetter getter, int[] rows, int count) {
        Object[] objects = new Object[count];
        Arrays.setAll(objects, i -> getter.get(rows[i]));
        return objects;
    }

    /** Replaces a range of values by their results. For any thread. */
    @SuppressWarnings("unchecked") // a step's functions take its records
    private void call(int[] rows, Object[] keys, Object[] slots, int from, int to) {
        context.host().context().progress();
        Object function = functions.computeIfAbsent(Thread.currentThread(), thread -> functionOfLentThread());
        RecordContext task = new RecordContext(context.host().context());
        CurrentTask current = CurrentTask.use(task);
        try (current) {
            for (int i = from; i < to; i++) {
                task.at(cursor.origins, rows[i]);
                try {
                    slots[i] = keys == null
                            ? ((Function1<Object, Object>) function).apply(slots[i])
                            : ((Function2<Object, Object, Object>) function).apply(keys[i], slots[i]);
                } catch (Exception | Error e) {
                    throw new Stopped(i, e);
                }
            }
        }
    }

    private Object functionOfLentThread() {
        context.host().prepareLentThread();
        if (!pipeline.redefines()) {
            return functionIn(context.plan());
        }
        JobPlan own = context.host().defineAgain();
        own.binding().bindLike(context.plan().binding(), context.host().context());
        return functionIn(own);
    }

    private Object functionIn(JobPlan definition) {
        return definition
                .steps()
                .get(context.node().step())
                .form()
                .ofEachRecord()
                .orElseThrow()
                .function();
    }

    /** Carries the function's failure, and the place of its row among the shared ones. */
    private static final class Stopped extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final int index;

        Stopped(int index, Throwable cause) {
            super(null, cause, false, false);
            this.index = index;
        }
    }
}
