package io.rondo.worker.child;

import io.rondo.base.disk.NativeLibraries;
import io.rondo.base.lifecycle.Crashes;
import io.rondo.worker.log.AttemptOutput;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The main class of a task process. The first message from the worker names the job, and another job may follow
 * after {@link ToChild.End}. When that pipe ends, the worker is gone, and the process ends too.
 *
 * <p>Messages use descriptors 3 and 4, because a crashing JVM and child processes write to standard output.
 */
public final class TaskProcessMain {
    /** Exit code if an attempt ran out of memory. */
    public static final int OUT_OF_MEMORY = 97;

    /** What to raise then, as a clause. */
    public static final String MEMORY_ADVICE = "give each task more with rondo.task-memory";

    /**
     * Stands before the command. It moves the worker's pipes away from standard input and output, which native code,
     * child processes and a crashing JVM use whatever System.out is.
     */
    public static final List<String> LAUNCHER =
            List.of("/bin/sh", "-c", "exec \"$@\" 3>&1 4<&0 1>&2 </dev/null", "task");

    /**
     * Stands before a change of user, who could otherwise not open the worker's pipes. That admits nobody else, since a
     * pipe can be reached only through a process that has it open.
     */
    public static final List<String> SHARE_PIPES =
            List.of("/bin/sh", "-c", "chmod o+r /dev/fd/0 && chmod o+w /dev/fd/1 && exec \"$@\"", "task");

    /**
     * The argument of a process that may serve several jobs. Only such a process notes the JVM's defaults, since reading
     * them fixes them before a job can set their properties.
     */
    public static final String REUSABLE = "--reusable";

    private static final String TO_WORKER = "/dev/fd/3";
    private static final String FROM_WORKER = "/dev/fd/4";

    private TaskProcessMain() {}

    /**
     * Kills the processes that the job's code started and halts, without shutdown hooks, since the worker no longer
     * listens.
     */
    static void end(int code) {
        try {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        } finally {
            Runtime.getRuntime().halt(code);
        }
    }

    public static void main(String[] arguments) throws IOException {
        FileInputStream in = new FileInputStream(FROM_WORKER);
        FileOutputStream out = new FileOutputStream(TO_WORKER, true);
        AttemptOutput.intercept(false);
        NativeLibraries.prepare();
        Thread.setDefaultUncaughtExceptionHandler(TaskProcessMain::uncaught);
        Crashes.reportTo(new Crashes.Owner() {
            @Override
            public void threadDied(Thread thread, Throwable cause) {
                // The default handler is called next.
            }

            @Override
            public void outOfMemory() {
                Runtime.getRuntime().halt(OUT_OF_MEMORY);
            }
        });
        MessagePipe<ToChild, FromChild> pipe = MessagePipe.ofChild(in, out);
        try {
            if (List.of(arguments).contains(REUSABLE)) {
                JobTraces traces = new JobTraces();
                while (pipe.read() instanceof ToChild.Begin begin) {
                    pipe.write(new FromChild.Vacated(serve(pipe, begin).or(traces::find)));
                }
            } else if (pipe.read() instanceof ToChild.Begin begin) {
                serve(pipe, begin);
            }
        } catch (IOException e) {
            // The worker is gone, or has no more use for this process.
        } finally {
            end(0);
        }
    }

    /** Returns what {@link JobProcess#end} does. */
    private static Optional<String> serve(MessagePipe<ToChild, FromChild> pipe, ToChild.Begin begin)
            throws IOException {
        JobProcess process = new JobProcess(pipe, begin);
        for (ToChild next = pipe.read(); !(next instanceof ToChild.End); next = pipe.read()) {
            process.follow(next);
        }
        return process.end();
    }

    /** Halts after an OutOfMemoryError, since other threads may wait forever for the thread that ended. */
    private static void uncaught(Thread thread, Throwable failure) {
        if (failure instanceof OutOfMemoryError) {
            Runtime.getRuntime().halt(OUT_OF_MEMORY);
        }
        System.err.print("thread " + thread.getName() + " ended with ");
        failure.printStackTrace(System.err);
    }
}
