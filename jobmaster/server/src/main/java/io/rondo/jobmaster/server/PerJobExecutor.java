package io.rondo.jobmaster.server;

import io.rondo.base.lifecycle.DaemonThreads;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs work that may block, on threads of its own. The work of one job runs in order, so that a late reservation cannot
 * overtake the clean-up after an abort. Jobs wait for each other only if all threads are taken.
 */
final class PerJobExecutor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PerJobExecutor.class);

    private final ExecutorService threads;
    private final int maxThreads;

    /** The waiting work of each job that has a thread or waits for one. */
    private final Map<String, Queue<Runnable>> busy = new HashMap<>();

    /** The jobs that wait for a thread. A pool with a queue of its own would start all threads before it reused one. */
    private final Queue<String> withoutThread = new ArrayDeque<>();

    PerJobExecutor(String name, int maxThreads) {
        this.threads = Executors.newCachedThreadPool(new DaemonThreads(name));
        this.maxThreads = maxThreads;
    }

    void run(String job, Runnable work) {
        synchronized (busy) {
            boolean known = busy.containsKey(job);
            busy.computeIfAbsent(job, unused -> new ArrayDeque<>()).add(work);
            if (known) {
                return;
            } else if (busy.size() > maxThreads) {
                withoutThread.add(job);
                return;
            }
        }
        if (!threads.isShutdown()) {
            threads.execute(() -> runFrom(job));
        }
    }

    private void runFrom(String first) {
        for (String job = first; job != null && !threads.isShutdown(); ) {
            Runnable work;
            synchronized (busy) {
                work = busy.get(job).poll();
                if (work == null) {
                    busy.remove(job);
                    job = withoutThread.poll();
                    continue;
                }
            }
            runOne(job, work);
        }
    }

    /** Also survives an Error, such as a lack of memory: else the job's next work, even a kill, would wait for ever. */
    private static void runOne(String job, Runnable work) {
        try {
            work.run();
        } catch (Throwable e) {
            LOG.error("work on {} failed", job, e);
        }
    }

    /** Interrupts running work and drops waiting work. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
