package io.rondo.engine.recorded.pipe;

import io.rondo.base.disk.ScratchDirectories;
import io.rondo.base.lifecycle.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * The process of a command, as the stream to its standard input. A task writes its records, calls {@link #finish}, and
 * closes it in any case, which kills what is left.
 *
 * <p>Only threads of its own block on the pipes. The task's thread exchanges a few blocks with them, and takes the
 * command's output whenever it hands over input or waits. So memory is bounded, neither side waits for the other for
 * ever, an interrupt always ends the wait, and only the task's thread emits and counts.
 *
 * @param <T> a block of output
 */
public final class RunningCommand<T> extends OutputStream {
    static final String HOW_TO_SHIP = "Ship a script with --files (for Hadoop's jar, -files), or install the program.";

    private static final int BLOCK_BYTES = 1 << 16;
    private static final int QUEUED_BLOCKS = 4;

    /** How long processes that a command has left may hold its standard output without printing. */
    private static final long SILENCE_SECONDS = 5;

    /** How long a command that has failed gets to exit, since its code and last words tell the most. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long FOREVER = Long.MAX_VALUE;
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;
    /** Added to the number of the signal that has killed a process. */
    private static final int SIGNALLED = 128;

    private static final int MAX_SIGNAL = 64;
    /** The system's E2BIG, as versions of Java print it. */
    private static final Pattern TOO_LONG = Pattern.compile("error(=|: )7\\b");

    private static final DaemonThreads THREADS = new DaemonThreads("command");

    /** Reads the command's standard output, on a thread of its own. */
    public interface Reader<T> {
        /** The next block, or null at the end. */
        T read() throws IOException;
    }

    /** The task that runs the command. It is called on its own thread. */
    public interface Task<T> {
        /** Clears an interrupt that another step of the task has left on its thread. One that comes during a wait ends the wait. */
        default void dropForeignInterrupt() {}

        Reader<T> reader(InputStream output) throws IOException;

        void output(T block) throws IOException;

        void count(String group, String name, long amount);

        void status(String text);

        void progress();

        /** What begins the lines of standard error that report counters and the status. */
        default String reporterPrefix() {
            return "reporter:";
        }

        default boolean acceptsAnyExitCode() {
            return false;
        }

        /** Whether the command may leave as much input unread as Hadoop's Streaming holds in its buffer. */
        default boolean acceptsShortRest() {
            return false;
        }

        /** A sentence that says how to shorten the command's variables. */
        default String adviceOnVariables() {
            return "Pass long values in a file.";
        }

        /** Asked when the command has stopped reading. If true, the remaining input is dropped. */
        default boolean acceptsUnreadInput() {
            return false;
        }
    }

    private record Block(ByteBuffer bytes, boolean last) {}

    private final TaskCommand command;
    private final Map<String, Path> files;
    private final Task<T> task;
    private final Watchdog watchdog;
    private final Process process;
    private final CommandErrors errors;
    private final CommandPipes pipes;
    private final CommandInput feeder;
    private final BlockingQueue<Block> input = new ArrayBlockingQueue<>(QUEUED_BLOCKS);

    private final BlockingQueue<T> output = new ArrayBlockingQueue<>(QUEUED_BLOCKS);
    private final List<Thread> threads = new ArrayList<>();
    /** Those that wait for the command's output, errors and exit. */
    private final AtomicInteger listening = new AtomicInteger(3);

    private final CountDownLatch outputEnded = new CountDownLatch(1);
    /** Set whenever a block of output has been passed on. */
    private volatile boolean printed;

    private volatile boolean outputCut;
    private volatile boolean gone;
    private volatile Thread waiter;
    private volatile boolean inputEnded;
    private volatile Throwable threadFailure;
    private volatile boolean closed;

    private byte[] block = new byte[BLOCK_BYTES];
    private int filled;
    private boolean dropsInput;

    private RunningCommand(
            TaskCommand command, Map<String, Path> files, Task<T> task, Watchdog watchdog, CommandPipes pipes) {
        this.command = command;
        this.files = files;
        this.task = task;
        this.watchdog = watchdog;
        this.pipes = pipes;
        this.process = pipes.process;
        this.feeder = new CommandInput(pipes, () -> gone, task.acceptsShortRest());
        this.errors = new CommandErrors(task.reporterPrefix());
    }

    /** @param files what the command finds in its working directory, by name */
    public static <T> RunningCommand<T> start(TaskCommand command, Map<String, Path> files, Task<T> task)
            throws IOException {
        Path directory = ScratchDirectories.make("command").toAbsolutePath();
        Watchdog watchdog = null;
        RunningCommand<T> running = null;
        try {
            watchdog = new Watchdog(directory);
            CommandDirectory.fill(directory, files);
            ProcessBuilder process = CommandDirectory.process(command, directory, files.keySet());
            running = new RunningCommand<>(command, files, task, watchdog, CommandPipes.start(process, watchdog));
            running.startThreads();
            return running;
        } catch (IOException | RuntimeException | Error e) {
            if (running != null) {
                running.close();
            } else if (watchdog != null) {
                watchdog.release();
            } else {
                Files.delete(directory);
            }
            if (e instanceof IOException && !(e instanceof CommandFailed)) {
                throw new CommandFailed("The command " + command + " cannot start: "
                        + (TOO_LONG.matcher(String.valueOf(e.getMessage())).find()
                                ? tooLong(command) + task.adviceOnVariables()
                                : e));
            }
            throw e;
        }
    }

    private static String tooLong(TaskCommand command) {
        return "its arguments and variables are too long for the system (error=7). "
                + command.environment().entrySet().stream()
                        .max(Comparator.comparingInt(
                                variable -> variable.getValue().length()))
                        .map(longest -> "The longest variable is " + longest.getKey() + ", with "
                                + longest.getValue().length() + " characters. ")
                        .orElse("");
    }

    /** If a thread waits for a command: sentences about that command, for the report of a task that hangs. */
    public static Optional<String> awaitedBy(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof RunningCommand<?> running
                ? Optional.of("The command " + running.command + " hangs." + running.errors.lastLines())
                : Optional.empty();
    }

    private void startThreads() throws IOException {
        Reader<T> reader = task.reader(pipes.output);
        startThread(this::feed, () -> inputEnded = true);
        startThread(() -> readOutput(reader), listening::decrementAndGet);
        startThread(this::readErrors, listening::decrementAndGet);
        startThread(this::awaitExit, listening::decrementAndGet);
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private void startThread(Work work, Runnable ended) {
        Thread thread = THREADS.newThread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException | RuntimeException | Error e) {
                threadFailure = e;
            } finally {
                ended.run();
                LockSupport.unpark(waiter);
            }
        });
        threads.add(thread);
        thread.start();
    }

    private void feed() throws IOException, InterruptedException {
        try {
            Block next = input.take();
            for (; !next.last(); next = input.take()) {
                LockSupport.unpark(waiter);
                feeder.write(next.bytes());
            }
            feeder.writeLast(next.bytes());
        } finally {
            CommandPipes.close(pipes.input);
        }
    }

    private void readOutput(Reader<T> reader) throws IOException, InterruptedException {
        try {
            for (T next = reader.read(); next != null; next = reader.read()) {
                output.put(next);
                printed = true;
                LockSupport.unpark(waiter);
            }
        } finally {
            outputEnded.countDown();
            CommandPipes.close(pipes.output);
        }
    }

    private void readErrors() throws IOException {
        InputStream pipe = process.getErrorStream();
        byte[] bytes = new byte[1 << 13];
        for (int count = pipe.read(bytes); count >= 0; count = pipe.read(bytes)) {
            errors.add(bytes, count);
            LockSupport.unpark(waiter);
        }
        errors.endLine();
    }

    /** What the command has left behind may finish its output, and is then killed. */
    private void awaitExit() throws InterruptedException {
        process.waitFor();
        boolean silent = !hasFailingCode() && !awaitEndOfOutput();
        boolean killed = watchdog.release();
        outputCut = silent && killed;
        gone = true;
        if (killed && !closed) {
            System.err.println("The command " + command + " has exited, and the processes that it left were killed.");
        }
    }

    private boolean awaitEndOfOutput() throws InterruptedException {
        boolean busy;
        do {
            printed = false;
            busy = !output.isEmpty(); // then it may be the task that is slow
            if (outputEnded.await(SILENCE_SECONDS, TimeUnit.SECONDS)) {
                return true;
            }
        } while (busy || printed);
        return false;
    }

    @Override
    public void write(int b) throws IOException {
        if (filled == block.length) {
            send(false);
        }
        block[filled++] = (byte) b;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int done = 0;
        while (length - done > block.length - filled) {
            int room = block.length - filled;
            System.arraycopy(bytes, offset + done, block, filled, room);
            filled += room;
            done += room;
            send(false);
        }
        System.arraycopy(bytes, offset + done, block, filled, length - done);
        filled += length - done;
    }

    private void send(boolean last) throws IOException {
        Block full = new Block(ByteBuffer.wrap(block, 0, filled), last);
        block = new byte[BLOCK_BYTES];
        filled = 0;
        do {
            await(() -> input.remainingCapacity() > 0 || hasFailed(), FOREVER);
            check();
        } while (!input.offer(full));
    }

    /** Ends the input, and passes on the remaining output. Throws unless the command succeeds. */
    public void finish() throws IOException {
        send(true);
        await(() -> inputEnded || hasFailed(), FOREVER);
        check();
        await(() -> hasEnded() || hasFailed(), FOREVER);
        check();
    }

    private boolean hasEnded() {
        return listening.get() == 0;
    }

    private boolean hasFailed() {
        return threadFailure != null || outputCut || hasStoppedReading() || hasFailingCode();
    }

    private boolean hasStoppedReading() {
        return feeder.hasStoppedReading() && !dropsInput;
    }

    private boolean hasFailingCode() {
        return !process.isAlive() && process.exitValue() != 0 && !task.acceptsAnyExitCode();
    }

    private void check() throws IOException {
        if (!hasFailed()) {
            return;
        }
        await(this::hasEnded, GRACE_NANOS);
        if (threadFailure instanceof Error error) {
            throw error;
        } else if (hasFailingCode()) {
            throw failed(exit(process.exitValue()));
        } else if (outputCut) {
            throw failed("has exited, but a process that it left kept its standard output open, so records may be"
                    + " missing. Let it `wait` for that process, or start that with `>/dev/null`.");
        } else if (threadFailure != null) {
            throw failed("wrote output that cannot be read: " + threadFailure + ".");
        } else if (!task.acceptsUnreadInput()) {
            throw failed("stopped reading before the end of its input. If it needs only the start, let it read the"
                    + " rest too, as `head; cat >/dev/null` does.");
        }
        dropsInput = true;
    }

    private String exit(int code) {
        String exited = "exited with code " + code;
        if (code == NOT_FOUND || code == NOT_EXECUTABLE) {
            Optional<String> script = CommandDirectory.scriptOfWindows(command, files);
            if (script.isPresent()) {
                return exited + ": the first line of " + script.get() + " ends with CRLF, as on Windows, so its"
                        + " interpreter is not found. Save the script with LF, or convert it with dos2unix.";
            }
            return exited + ": a program, or the interpreter in a script's first line, "
                    + (code == NOT_FOUND ? "was not found. " : "cannot be executed. ") + HOW_TO_SHIP;
        }
        boolean signalled = code > SIGNALLED && code <= SIGNALLED + MAX_SIGNAL;
        return exited + (signalled ? ", as after signal " + (code - SIGNALLED) + "." : ".");
    }

    private CommandFailed failed(String what) {
        return new CommandFailed("The command " + command + " " + what + errors.lastLines());
    }

    /** Gives the task the command's output and reports until the condition holds, or the time is over. */
    private void await(BooleanSupplier condition, long nanos) throws IOException {
        waiter = Thread.currentThread();
        long start = System.nanoTime();
        task.dropForeignInterrupt();
        while (true) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("The task was interrupted while it ran the command " + command + ".");
            }
            // Asked first, so that all which the command wrote until then is passed on.
            boolean holds = condition.getAsBoolean();
            for (int queued = output.size(); queued > 0; queued--) {
                task.progress();
                task.output(output.remove());
                task.dropForeignInterrupt();
            }
            errors.report(task);
            long left = nanos - (System.nanoTime() - start);
            if (holds || left <= 0) {
                return;
            }
            // The task's own code may have parked, and so used up the call that was to wake this thread.
            if (output.isEmpty() && !condition.getAsBoolean()) {
                LockSupport.parkNanos(this, left);
            }
        }
    }

    /** Kills the command with all processes that it started, and removes its directory. Repeatable. */
    @Override
    public void close() {
        closed = true;
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.toHandle().destroyForcibly(); // Process's own method would wait for a write that blocks
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
        watchdog.release();
        threads.forEach(Thread::interrupt);
        if (threads.isEmpty()) {
            CommandPipes.close(pipes.input);
            CommandPipes.close(pipes.output);
        }
    }
}
