package io.rondo.mapreduce.launch;

import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.mapreduce.client.FollowedJob;
import io.rondo.mapreduce.client.Session;
import io.rondo.mapreduce.client.Sessions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.util.ShutdownHookManager;

/**
 * Deals with the jobs that are unfinished when the process ends. A signal kills them all. After {@code System.exit},
 * those on a cluster go on, as in Hadoop.
 */
final class ProcessEnd {
    private static final long ABORT_SECONDS = 300;
    private static final String TASKS = "io.rondo.mapreduce.task.";

    private final boolean quiet;
    private volatile boolean byTask;

    private ProcessEnd(boolean quiet) {
        this.quiet = quiet;
    }

    /** @param cleaning runs last */
    static void guard(boolean quiet, Runnable cleaning) {
        ProcessEnd end = new ProcessEnd(quiet);
        ShutdownHookManager hooks = ShutdownHookManager.get();
        hooks.addShutdownHook(end::settleJobs, Sessions.SHUTDOWN_PRIORITY + 1, ABORT_SECONDS, TimeUnit.SECONDS);
        hooks.addShutdownHook(
                () -> {
                    cleaning.run();
                    if (end.byTask) { // its code may be 0
                        Runtime.getRuntime().halt(1);
                    }
                },
                Integer.MIN_VALUE / 2); // Hadoop compares priorities by subtraction
    }

    private void settleJobs() {
        Optional<List<StackTraceElement>> exiting = exitingStack();
        byTask = exiting.stream()
                .flatMap(List::stream)
                .anyMatch(frame -> frame.getClassName().startsWith(TASKS));
        String reason;
        if (exiting.isEmpty()) {
            reason = "The run was interrupted.";
        } else if (byTask) {
            reason = "A task called System.exit at " + exiting.get().get(0)
                    + ", which ends this process. Throw an exception instead.";
        } else {
            reason =
                    "The program has ended without waiting for a job that runs in its process. Wait for the job, or run"
                            + " it with --cluster.";
        }
        boolean told = false;
        for (Session session : Sessions.all()) {
            for (FollowedJob job : session.stopSubmitting()) {
                if (session.embedded() || exiting.isEmpty()) {
                    if (!told) {
                        System.err.println(reason);
                        told = true;
                    }
                    kill(job, reason);
                } else if (!quiet && job.isConfirmed()) {
                    System.err.println(job.id() + " goes on. bin/jobs wait " + job.rondoId() + " waits for its end.");
                }
            }
        }
    }

    private static void kill(FollowedJob job, String reason) {
        try {
            JobState state = job.kill(reason).state();
            if (state == JobState.SUCCEEDED) {
                System.err.println(job.id() + " had already succeeded; its output is complete.");
            } else if (state != JobState.FAILED) {
                System.err.println(job.id() + (state.isFinal() ? " was killed." : " has not ended yet."));
            }
        } catch (IOException e) {
            System.err.println(job.id() + " could not be killed: " + e.getMessage());
        }
    }

    /** The callers of {@code exit}, the innermost first. Empty if a signal ends the process. */
    private static Optional<List<StackTraceElement>> exitingStack() {
        for (StackTraceElement[] frames : Thread.getAllStackTraces().values()) {
            List<StackTraceElement> stack = List.of(frames);
            // The thread that runs the hooks. Any other that has called exit since then is blocked.
            if (stack.stream().noneMatch(frame -> is(frame, "java.lang.Shutdown", "runHooks"))) {
                continue;
            }
            for (int i = stack.size() - 2; i >= 0; i--) {
                if (is(stack.get(i), "java.lang.System", "exit") || is(stack.get(i), "java.lang.Runtime", "exit")) {
                    return Optional.of(stack.subList(i + 1, stack.size()));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean is(StackTraceElement frame, String type, String method) {
        return frame.getClassName().equals(type) && frame.getMethodName().equals(method);
    }
}
