package io.rondo.cli;

import io.rondo.base.error.RondoException;
import io.rondo.base.lifecycle.Crashes;
import io.rondo.client.engine.Engine;
import io.rondo.command.ExitCode;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.minicluster.warm.WarmClient;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Kills the running jobs when the process ends early, by a signal or because user code in an embedded run calls {@code
 * System.exit}. So no partial output stays. Prints the reason and the document of {@code --json}, also without a job.
 */
final class JobShutdownHook implements AutoCloseable {
    private static final int SIGNALLED = 130;

    /** Half of the time that Kubernetes allows. A job that waits for a database or a bucket might never end. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final Consumer<String> json;
    private final String interruption;
    private final Thread hook = new Thread(this::interrupted, "rondo-interruption");
    private final Map<String, List<OutputTarget>> running = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Object halting = new Object();
    private volatile Engine engine;
    private Runnable closing = () -> {};
    private Runnable cleaning = () -> {};
    private boolean workflow;
    private volatile boolean over;

    private JobShutdownHook(Consumer<String> json, String interruption) {
        this.json = json;
        this.interruption = interruption;
    }

    /**
     * Once the hook runs, the other methods block until it has ended the process.
     *
     * @param json gets the document for scripts
     * @param interruption what to say after a signal
     */
    static JobShutdownHook guard(Consumer<String> json, String interruption) {
        JobShutdownHook hook = new JobShutdownHook(json, interruption);
        Runtime.getRuntime().addShutdownHook(hook.hook);
        return hook;
    }

    /** @param close removes temporary files and closes the engine */
    synchronized void connected(Engine opened, Runnable close) {
        engine = opened;
        closing = close;
        if (opened.embedded()) {
            Crashes.reportTo(new EngineCrash(json));
        }
    }

    /** @param clean removes temporary files of the command, after its jobs have ended */
    synchronized void cleansUp(Runnable clean) {
        Runnable earlier = cleaning;
        cleaning = () -> {
            earlier.run();
            clean.run();
        };
    }

    /** Says that the end of a job is not the end of the command. */
    synchronized void runsWorkflow() {
        workflow = true;
    }

    /** Starts a job. The hook waits meanwhile, so it misses none. */
    synchronized String start(Engine.PreparedJob prepared) {
        String job = prepared.start().get();
        running.put(job, prepared.outputs());
        over = false; // a run with an id may need a second job

        return job;
    }

    synchronized void ended(String job) {
        running.remove(job);
        over |= !workflow;
    }

    synchronized void over() {
        over = true;
    }

    /** Does not return while the hook stops the command, so that the caller neither reports what that causes nor goes on. */
    synchronized void holdIfStopping() {
        // The monitor is the wait.
    }

    /** Leaves the end of the process to the caller, who gets what removes the command's temporary files. */
    synchronized Runnable handOver() {
        over = true;
        return cleaning;
    }

    private void interrupted() {
        if (over) {
            return;
        }
        String exitCaller = exitCaller(Thread.getAllStackTraces());
        boolean signal = exitCaller == null;
        String reason = signal
                ? interruption
                : "The job's code called System.exit at " + exitCaller
                        + (running.isEmpty() ? ". A program" : ". A task")
                        + " must not end its process: throw an exception instead.";
        System.err.println("\n" + reason);
        int exit = signal ? SIGNALLED : (running.isEmpty() ? ExitCode.BAD_USE : ExitCode.FAILED).number();
        String document = JobJson.endedEarly(signal, exit, reason);
        haltLater(exit, document); // before the monitor is taken, which a blocked submission may hold
        stop(reason, exit, document);
    }

    private synchronized void stop(String reason, int exit, String withoutJob) {
        String document = withoutJob;
        try {
            for (Map.Entry<String, List<OutputTarget>> job : running.entrySet()) {
                Optional<JobStatus> end = kill(job.getKey(), reason);
                if (end.isEmpty()) {
                    return; // closing would wait for the same engine
                }
                if (!workflow) {
                    document = JobJson.job(end.get(), job.getValue());
                }
            }
            closing.run();
            cleaning.run();
        } finally {
            halt(exit, document);
        }
    }

    private void haltLater(int exit, String document) {
        String advice = engine == null || engine.embedded()
                ? "The next run finishes or undoes it."
                : "It may still run: see bin/jobs list.";
        CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS, Runnable::run)
                .execute(() -> {
                    System.err.println("The job has not ended within " + PATIENCE.toSeconds() + " s. " + advice);
                    halt(exit, document);
                });
    }

    /** Only the first caller prints its document. */
    private void halt(int exit, String document) {
        synchronized (halting) {
            json.accept(document);
            WarmClient.haltsWith(exit);
            Runtime.getRuntime().halt(exit);
        }
    }

    private Optional<JobStatus> kill(String job, String reason) {
        try {
            engine.kill(job, reason);
            JobStatus end = engine.await(job);
            System.err.println(end.job()
                    + (end.state() == JobState.SUCCEEDED
                            ? " had already succeeded; its output is complete."
                            : " " + ProgressDisplay.word(end.state()) + "; no output was written."));
            return Optional.of(end);
        } catch (RondoException e) {
            System.err.println("The job could not be killed: " + e.getMessage()
                    + (engine.embedded()
                            ? ""
                            : " It may still run: bin/jobs kill " + job + " ends it, bin/jobs wait " + job
                                    + " waits."));
            return Optional.empty();
        }
    }

    /** Finds the caller of System.exit on any thread; null if a signal ended the process. */
    private static String exitCaller(Map<Thread, StackTraceElement[]> stacks) {
        for (StackTraceElement[] stack : stacks.values()) {
            for (int i = 0; i + 1 < stack.length; i++) {
                boolean exit = stack[i].getClassName().equals("java.lang.System")
                        && stack[i].getMethodName().equals("exit");
                boolean runtime = stack[i].getClassName().equals("java.lang.Runtime")
                        && stack[i].getMethodName().equals("exit")
                        && !stack[i + 1].getClassName().equals("java.lang.System");
                if (exit || runtime) {
                    return stack[i + 1].toString();
                }
            }
        }
        return null;
    }

    @Override
    public void close() {
        over();
        Crashes.reportTo(null);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException exitsAlready) {
            // The hook has found the command over, or ends the process itself.
        }
    }
}
