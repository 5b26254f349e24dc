package io.rondo.worker.log;

import io.rondo.base.log.ProcessLog;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Supplier;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * What one attempt writes to System.out and System.err, which all attempts of a process share. Text belongs to the
 * attempt whose thread prints it, or whose thread started the printing thread. A pool's thread that has outlived its
 * attempt may work for any other of the job, so all that run get its text.
 */
public final class AttemptOutput {
    private static final InheritableThreadLocal<AttemptOutput> CURRENT = new InheritableThreadLocal<>();
    private static final Set<AttemptOutput> RUNNING = ConcurrentHashMap.newKeySet();

    private final String job;
    private final String user;
    private final LogSink sink;
    private final LastLines lines = new LastLines();

    /** @param user the submitter, since no text may reach the job of another */
    public AttemptOutput(String job, String user, LogSink sink) {
        this.user = user;
        this.job = job;
        this.sink = sink;
    }

    /**
     * Puts streams in the place of System.out and System.err, unless they are there. Text of other threads passes.
     *
     * @param echo whether the text of attempts passes too
     */
    public static synchronized void intercept(boolean echo) {
        if (!(System.out instanceof SharedStream)) {
            System.setOut(new SharedStream(System.out, echo));
        }
        if (!(System.err instanceof SharedStream)) {
            System.setErr(new SharedStream(System.err, echo));
            ProcessLog.recogniseTasksBy(() -> !owners().isEmpty());
            renewConsoleHandlers();
            // Log4j 2's direct encoders share a buffer, so one attempt's thread could print another's line.
            System.getProperties().putIfAbsent("log4j2.enableDirectEncoders", "false");
        }
    }

    /** A handler keeps the System.err of the time when it was made. */
    private static void renewConsoleHandlers() {
        Logger root = Logger.getLogger("");
        for (Handler old : root.getHandlers()) {
            if (old.getClass() == ConsoleHandler.class || old instanceof WholeLines) {
                Handler renewed = new WholeLines();
                renewed.setLevel(old.getLevel());
                renewed.setFilter(old.getFilter());
                renewed.setFormatter(old.getFormatter());
                root.removeHandler(old);
                root.addHandler(renewed);
            }
        }
    }

    /** Runs the attempt on the calling thread, and takes what it prints. */
    public <T> T during(Supplier<T> attempt) {
        CURRENT.set(this);
        RUNNING.add(this);
        try {
            return attempt.get();
        } finally {
            RUNNING.remove(this);
            CURRENT.remove();
        }
    }

    /** The last lines, for the report of a failure. */
    public String tail() {
        return lines.text();
    }

    /** Adds text to the log of the calling thread's attempts, for a logger that does not print to the shared streams. */
    public static void add(byte[] text) {
        owners().forEach(owner -> owner.add(text, 0, text.length));
    }

    private void add(byte[] text, int offset, int length) {
        lines.add(text, offset, length);
        sink.add(text, offset, length);
    }

    /** Adds a whole stack trace to the log of the calling thread's attempt, if it has one. */
    public static void addTrace(Throwable failure) {
        AttemptOutput own = CURRENT.get();
        if (own == null) {
            return;
        }
        try {
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            byte[] bytes = trace.toString().getBytes(StandardCharsets.UTF_8);
            own.sink.add(bytes, 0, bytes.length);
        } catch (RuntimeException | Error unprintable) {
            // The exception is the job's own, or the heap is full. The attempt's report matters more.
        }
    }

    private static List<AttemptOutput> owners() {
        boolean ofAll = Thread.currentThread() instanceof ForkJoinWorkerThread thread
                && thread.getPool().equals(ForkJoinPool.commonPool());
        if (ofAll) {
            return ofOnlyUser();
        }
        AttemptOutput own = CURRENT.get();
        if (own == null) {
            return List.of();
        }
        if (RUNNING.contains(own)) {
            return List.of(own);
        }
        List<AttemptOutput> ofJob =
                RUNNING.stream().filter(other -> other.job.equals(own.job)).toList();
        // The jobs of a workflow share their classes, and so their pools.
        return ofJob.isEmpty()
                ? RUNNING.stream().filter(other -> other.user.equals(own.user)).toList()
                : ofJob;
    }

    private static List<AttemptOutput> ofOnlyUser() {
        List<AttemptOutput> all = List.copyOf(RUNNING);
        return all.stream().allMatch(one -> one.user.equals(all.get(0).user)) ? all : List.of();
    }

    /** The JDK buffers a line and flushes it in two steps, so another attempt's thread could print it. */
    private static final class WholeLines extends ConsoleHandler {
        @Override
        public synchronized void publish(LogRecord line) {
            super.publish(line);
        }
    }

    private static final class SharedStream extends PrintStream {
        SharedStream(PrintStream console, boolean echo) {
            super(new Router(console, echo), true, StandardCharsets.UTF_8);
        }

        /** One write instead of two, each of which is a message in a task process. */
        @Override
        public void println(String line) {
            print(line + "\n");
        }

        /** A task that closes its writer must not silence the others. */
        @Override
        public void close() {
            flush();
        }
    }

    private static final class Router extends OutputStream {
        private final PrintStream console;
        private final boolean echo;

        Router(PrintStream console, boolean echo) {
            this.console = console;
            this.echo = echo;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            List<AttemptOutput> owners = owners();
            for (AttemptOutput owner : owners) {
                owner.add(bytes, offset, length);
            }
            if (echo || owners.isEmpty()) {
                console.write(bytes, offset, length);
                console.flush();
            }
        }
    }
}
