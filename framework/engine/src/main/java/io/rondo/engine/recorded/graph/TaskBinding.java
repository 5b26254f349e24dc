package io.rondo.engine.recorded.graph;

import io.rondo.api.Counter;
import io.rondo.api.Lookup;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.engine.data.bytecode.FieldCode;
import io.rondo.engine.data.shuffle.LookupTable;
import io.rondo.engine.recorded.aggregate.Spills;
import io.rondo.engine.recorded.reject.RefusingSink;
import io.rondo.plan.cores.IdleCores;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the counters and lookups that a program's lambdas have captured with the task that runs them. */
public final class TaskBinding {
    private static final Logger LOG = LoggerFactory.getLogger(TaskBinding.class);

    private final Map<Integer, BoundTable> tables = new HashMap<>();
    private final Map<Integer, RefusingSink.Judge> judges = new HashMap<>();
    private final Spills spills = new Spills();

    /** This object's monitor guards it, since lent threads make mappers too. */
    private final List<AutoCloseable> open = new ArrayList<>();

    private final AtomicReference<Exception> closeFailure = new AtomicReference<>();

    /** This one, unless it belongs to a lent thread. */
    private TaskBinding ofTask = this;

    private TaskContext context;
    private Thread thread;

    /** Called on the task's thread before any function of the program. */
    public void bind(TaskContext task) {
        context = task;
        thread = Thread.currentThread();
    }

    /** Binds a lent thread's own definition of the program to the tables of the task's definition. */
    public void bindLike(TaskBinding ofTask, TaskContext task) {
        context = task;
        this.ofTask = ofTask;
        thread = ofTask.thread;
        tables.putAll(ofTask.tables);
    }

    /** Notes a mapper, reducer or combiner for {@link #end}. One that serves several steps is closed once. */
    public synchronized void closeAtEnd(AutoCloseable code) {
        if (open.stream().noneMatch(other -> other == code)) {
            open.add(code);
        }
    }

    /**
     * Closes all of the user's objects, beginning with the last, and keeps what they throw for {@link #requireClosed}. It must not hide an
     * earlier failure.
     *
     * @param cleanedUp whether all cleanups have run; an object whose cleanup closes it is then left alone
     */
    public synchronized void end(boolean cleanedUp) {
        while (!open.isEmpty()) {
            AutoCloseable code = open.remove(open.size() - 1);
            try {
                if (!(cleanedUp && closesItself(code))) {
                    code.close();
                }
            } catch (Exception e) {
                if (!cleanedUp) {
                    LOG.warn("{} failed to close: {}", code.getClass().getSimpleName(), e.toString());
                }
                ofTask.closeFailure.compareAndSet(null, e);
            }
        }
    }

    /** Throws the first exception of a {@code close}, also of an object that a lent thread has used. */
    public void requireClosed() throws Exception {
        if (closeFailure.get() != null) {
            throw closeFailure.get();
        }
    }

    private static boolean closesItself(AutoCloseable code) {
        return (code instanceof Mapper || code instanceof Reducer) && FieldCode.closesInCleanup(code.getClass());
    }

    /** Gives the lookup of a step its table. */
    public void bind(int step, LookupTable.Reader ofTask, Supplier<LookupTable.Reader> forLentThreads) {
        tables.put(step, new BoundTable(ofTask, ThreadLocal.withInitial(forLentThreads)));
    }

    private record BoundTable(LookupTable.Reader ofTask, ThreadLocal<LookupTable.Reader> ofLentThread) {}

    /** Makes an output's writer known to the step before it. */
    public void bindJudge(int output, RefusingSink.Judge writer) {
        judges.put(output, writer);
    }

    /** Null unless the task has opened the output. */
    public RefusingSink.Judge judge(int output) {
        return judges.get(output);
    }

    /** Where the program's aggregates spill. */
    public Spills spills() {
        return spills;
    }

    /** A counter that counts in the bound task. */
    public Counter counter(String group, String name) {
        return new BoundCounter(group, name);
    }

    /** The lookup that asks the table of a step. */
    @SuppressWarnings("unchecked")
    public <K, V> Lookup<K, V> lookup(int step) {
        return key -> {
            BoundTable table = tables.get(step);
            boolean own = Thread.currentThread() == thread;
            if (table == null || !(own || IdleCores.isLentTo(thread))) {
                throw new IllegalStateException("A lookup can be asked only within a later step, on the task's thread."
                        + " Let the step's lambda capture it, or give it to the mapper's constructor.");
            }
            return (V) (own ? table.ofTask() : table.ofLentThread().get()).get(key);
        };
    }

    private final class BoundCounter implements Counter {
        private final String group;
        private final String name;
        private volatile Counter counter;

        BoundCounter(String group, String name) {
            this.group = group;
            this.name = name;
        }

        private Counter counter() {
            if (counter == null) {
                if (context == null) {
                    throw new IllegalStateException(
                            "The counter " + name + " counts only within a step, since define runs"
                                    + " before any record is read. The job's result has its sum.");
                }
                counter = context.counter(group, name);
            }
            return counter;
        }

        @Override
        public void add(long amount) {
            counter().add(amount);
        }

        @Override
        public long value() {
            return counter().value();
        }
    }
}
