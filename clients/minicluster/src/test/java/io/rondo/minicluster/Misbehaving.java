package io.rondo.minicluster;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

/** Counts lines, and misbehaves once in a task: at the place of the setting {@code where}, and in the way of {@code how}. */
public final class Misbehaving implements Program {
    static final String THREAD = "batch-sender";

    enum Where {
        CONSTRUCTOR,
        SETUP,
        MAP,
        COMBINER,
        REDUCE,
        CLEANUP,
        CLOSE,
        REDUCERS_SETUP,
        REDUCERS_CLEANUP,
        REDUCERS_CLOSE,
        OWN_THREAD
    }

    @SuppressWarnings("ImmutableEnumChecker") // the suppliers are constructors
    enum How {
        EMITS(null),
        EMITS_TO_NAMED_OUTPUT(null),
        SETS_INTERRUPT_FLAG(null),
        UNCHECKED(ArithmeticException::new),
        CHECKED(IOException::new),
        CANCELLATION(CancellationException::new),
        INTERRUPTED(InterruptedException::new),
        ASSERTION(AssertionError::new),
        LINKAGE(NoClassDefFoundError::new),
        STACK_OVERFLOW(StackOverflowError::new),
        OUT_OF_MEMORY(OutOfMemoryError::new);

        /** None has a message. Null if nothing is thrown. */
        final Supplier<Throwable> thrown;

        How(Supplier<Throwable> thrown) {
            this.thrown = thrown;
        }
    }

    /** What follows the mapper. Each gives it another kind of emitter. */
    enum Next {
        COMBINER,
        OUTPUT,
        COLUMNS
    }

    @Override
    public void define(Plan plan, Args args) {
        plan.output("aside", Text.table(args.get(1) + "-aside"));
        Dataset<String, Long> ones = plan.read(Text.lines(args.get(0))).map(Ones.class);
        Dataset<String, Long> counts = switch (Next.valueOf(args.get(2))) {
            case COMBINER ->
                ones.combineWith(new Sum(Where.COMBINER)).reducers(1).reduce(new Sum(Where.REDUCE));
            case OUTPUT -> ones;
            case COLUMNS -> ones.filter(one -> one > 0).fold(Long::sum);
        };
        counts.write(Text.table(args.get(1)));
    }

    @SuppressWarnings("try") // close may throw an InterruptedException
    private abstract static class Step implements AutoCloseable {
        TaskContext task;

        /** Null before the first record. */
        Emitter<String, Long> out;

        private boolean done;

        boolean isAt(Where here) {
            return !done && here.name().equals(task.settings().get("where"));
        }

        void reach(Where here) throws Exception {
            if (!isAt(here)) {
                return;
            }
            done = true;
            How how = How.valueOf(task.settings().get("how"));
            if (how == How.SETS_INTERRUPT_FLAG) {
                Thread.currentThread().interrupt();
            } else if (how.thrown == null) {
                Emitter<String, Long> target = how == How.EMITS && out != null ? out : task.output("aside");
                target.emit("extra", 1L);
            } else if (how.thrown.get() instanceof Exception exception) {
                throw exception;
            } else {
                throw (Error) how.thrown.get();
            }
        }
    }

    @SuppressWarnings("try")
    static final class Ones extends Step implements Mapper<Long, String, String, Long> {
        Ones() throws Exception {
            task = TaskContext.current();
            reach(Where.CONSTRUCTOR);
        }

        @Override
        public void setup(TaskContext context) throws Exception {
            reach(Where.SETUP);
        }

        @Override
        public void map(Long offset, String line, Emitter<String, Long> emitter) throws Exception {
            out = emitter;
            reach(Where.MAP);
            if (isAt(Where.OWN_THREAD)) {
                Thread own = new Thread(this::misbehaveUncaught, THREAD);
                own.start();
                own.join();
            }
            boolean interrupted = Thread.currentThread().isInterrupted();
            task.progress();
            out.emit(line, 1L);
            if (interrupted && !Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("Rondo has swallowed the mapper's own interrupt");
            }
        }

        /** The thread dies of what it throws, which ends a task process only if it is an {@code OutOfMemoryError}. */
        private void misbehaveUncaught() {
            try {
                reach(Where.OWN_THREAD);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void cleanup(Emitter<String, Long> emitter) throws Exception {
            reach(Where.CLEANUP);
        }

        @Override
        public void close() throws Exception {
            reach(Where.CLOSE);
        }
    }

    @SuppressWarnings("try")
    static final class Sum extends Step implements Reducer<String, Long, String, Long> {
        private final Where role;

        Sum(Where role) {
            this.role = role;
        }

        @Override
        public void setup(TaskContext context) throws Exception {
            task = context;
            if (role == Where.REDUCE) {
                reach(Where.REDUCERS_SETUP);
            }
        }

        @Override
        public void cleanup(Emitter<String, Long> emitter) throws Exception {
            if (role == Where.REDUCE) {
                reach(Where.REDUCERS_CLEANUP);
            }
        }

        @Override
        public void reduce(String line, Iterable<Long> counts, Emitter<String, Long> emitter) throws Exception {
            out = emitter;
            reach(role);
            long sum = 0;
            for (long count : counts) {
                sum += count;
            }
            out.emit(line, sum);
        }

        @Override
        public void close() throws Exception {
            if (role == Where.REDUCE && task != null) {
                reach(Where.REDUCERS_CLOSE);
            }
        }
    }
}
