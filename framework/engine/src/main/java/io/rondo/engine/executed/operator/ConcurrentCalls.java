package io.rondo.engine.executed.operator;

import io.rondo.api.CurrentTask;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.recorded.graph.Form;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * Calls a function on threads of its own, and emits the results on the task's thread. A result leaves when a fixed number
 * of records have come after it, and never because it is ready: other steps may send to the same shuffle or file, and
 * each attempt must write the same bytes.
 */
final class ConcurrentCalls extends ObjectOperator {
    /** The records that are held for each thread, so that one slow call does not leave the others idle. */
    private static final int AHEAD = 4;

    private final Function1<Object, Object> function;

    /** For a result, which the function may use again while it is held. Not thread-safe. */
    private final UnaryOperator<Object> copy;

    private final int mostHeld;
    private final Cursor cursor;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final ExecutorService pool;
    private final Deque<Call> held = new ArrayDeque<>();

    /** No call begins for a record after this one. */
    private final AtomicLong firstFailed = new AtomicLong(Long.MAX_VALUE);

    private final OperatorContext context;
    private final Emitter<Object, Object> out;

    /** Holds copies, since the step before may use its objects again. */
    private final Emitter<Object, Object> holding;

    /** The task's input has moved on when a result leaves, so each call knows where its record came from. */
    private record Call(Object key, Future<Object> result, Origin origin) {}

    private record Origin(Object from, long at, long position) implements Cursor.Origins {
        @Override
        public long position(int row) {
            return position;
        }

        @Override
        public Object place(int row) {
            return from;
        }

        @Override
        public long offset(int row) {
            return at;
        }
    }

    ConcurrentCalls(OperatorContext context) {
        Form.MapConcurrently form = context.form(Form.MapConcurrently.class);
        this.context = context;
        this.out = context.objects();
        this.holding = Emitters.copying(context.plan().input(context.step(), 0).types(), this::hold);
        this.function = form.function();
        this.copy = Emitters.copies(context.step().types().values()).orElse(UnaryOperator.identity());
        this.mostHeld = AHEAD * form.calls();
        this.cursor = context.cursor();
        this.pool = Executors.newFixedThreadPool(form.calls(), work -> {
            Thread thread = new Thread(work, "mapConcurrent-" + threads.size());
            thread.setDaemon(true);
            threads.add(thread);
            return thread;
        });
    }

    @Override
    public void emit(Object key, Object value) {
        holding.emit(key, value);
    }

    private void hold(Object key, Object value) {
        long number = rows++;
        Origin origin = new Origin(cursor.place(), cursor.offset(), cursor.position());
        held.add(new Call(key, pool.submit(() -> call(number, value, origin)), origin));
        if (held.size() >= mostHeld) {
            emitOldest();
        }
    }

    private Object call(long number, Object value, Origin origin) throws Exception {
        RecordContext task = new RecordContext(context.host().context());
        task.at(origin, 0);
        CurrentTask current = CurrentTask.use(task);
        try (current) {
            if (number > firstFailed.get()) {
                return null;
            }
            Object result = function.apply(value);
            synchronized (this) {
                return copy.apply(result);
            }
        } catch (Throwable e) {
            firstFailed.accumulateAndGet(number, Math::min);
            throw e;
        }
    }

    /** After a failure, here or in a later step, the cursor stays at the record. */
    private void emitOldest() {
        Cursor.Origins origins = cursor.origins;
        int row = cursor.row;
        Call call = held.element();
        cursor.origins = call.origin;
        context.host().dropForeignInterrupt();
        Object result;
        try {
            result = call.result.get();
        } catch (ExecutionException e) {
            throw Unchecked.rethrow(e.getCause());
        } catch (InterruptedException e) {
            throw Unchecked.rethrow(e);
        }
        held.remove();
        context.host().context().progress();
        out.emit(call.key, result);
        cursor.origins = origins;
        cursor.row = row;
    }

    @Override
    public void finish() {
        while (!held.isEmpty() && !context.hasShownEnough()) {
            emitOldest();
        }
    }

    /** Interrupts the calls that still run, and waits for the end of their threads. */
    @Override
    public void close() {
        pool.shutdownNow();
        boolean interrupted = false;
        for (Thread thread : threads) {
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
