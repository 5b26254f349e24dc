package io.rondo.mapreduce.client;

import io.rondo.base.lifecycle.DaemonThreads;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Hadoop's {@code JobControl} sleeps for five seconds between its looks at its jobs, and has no setting for that. It
 * takes an interrupt for the end of its sleep, so it gets one shortly after each look.
 */
final class JobControlAlarm {
    private static final String JOB_CONTROL = "org.apache.hadoop.mapreduce.lib.jobcontrol.JobControl";
    private static final long DELAY_MILLIS = 50;

    /** A sleep that began less than this long ago does not end by itself before the interrupt arrives. */
    private static final long SAFE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final ScheduledExecutorService TIMER =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("job-control-alarm"));

    /** When each thread with an alarm was last seen awake. */
    private static final Map<Thread, Long> AWAKE = new ConcurrentHashMap<>();

    private JobControlAlarm() {}

    /** Has no effect unless this is the thread of a {@code JobControl}. */
    static void set() {
        Thread thread = Thread.currentThread();
        if (StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> isLoop(frame.toStackTraceElement())))
                && AWAKE.put(thread, System.nanoTime()) == null) {
            schedule(thread);
        }
    }

    private static boolean isLoop(StackTraceElement frame) {
        return frame.getClassName().equals(JOB_CONTROL) && frame.getMethodName().equals("run");
    }

    @SuppressWarnings("FutureReturnValueIgnored") // if it fails, the thread wakes by itself
    private static void schedule(Thread thread) {
        TIMER.schedule(() -> ring(thread), DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void ring(Thread thread) {
        boolean asleep = sleepsInLoop(thread.getStackTrace());
        long awake = AWAKE.get(thread);
        boolean safe = System.nanoTime() - awake < SAFE_NANOS;
        if ((asleep || !safe) && AWAKE.remove(thread, awake)) {
            if (safe) {
                thread.interrupt();
            }
        } else {
            schedule(thread);
        }
    }

    private static boolean sleepsInLoop(StackTraceElement[] stack) {
        int depth = 0;
        while (depth < stack.length
                && stack[depth].getClassName().equals(Thread.class.getName())
                && stack[depth].getMethodName().startsWith("sleep")) {
            depth++;
        }
        return depth > 0 && depth < stack.length && isLoop(stack[depth]);
    }
}
