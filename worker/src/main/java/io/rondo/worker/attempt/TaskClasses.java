package io.rondo.worker.attempt;

import io.rondo.base.lifecycle.Closer;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.submit.HadoopJobs;
import java.io.Closeable;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The classes that a job's attempts in this process run on. Rondo's own tasks share them. Hadoop's expect to have static
 * fields to themselves, so each gets a copy of the classes. Unless it may have changed such a field, it leaves the copy to a later one, with all that the JIT has
 * compiled. Those that cannot run on copies take turns. Thread-safe.
 */
final class TaskClasses implements Closeable {
    /** For all jobs, since those of one submitter have the same classes. */
    private static final Semaphore TURN = new Semaphore(1, true);

    private final ClassLoader job;
    private final boolean takesTurns;
    private final boolean copies;
    private final boolean fresh;
    private final Deque<URLClassLoader> idle = new ArrayDeque<>();
    private boolean closed;

    TaskClasses(ClassLoader job, Map<String, String> settings) {
        this.job = job;
        this.takesTurns = settings.containsKey(JobSubmission.TASKS_TAKE_TURNS);
        this.copies = !takesTurns && settings.containsKey(JobSubmission.HADOOP_JOB);
        this.fresh = settings.containsKey(JobSubmission.FRESH_CLASSES);
    }

    synchronized Lease lease() {
        return new Lease(
                !copies ? null : idle.isEmpty() ? HadoopJobs.installed().copy(job) : idle.pop());
    }

    private synchronized boolean keep(URLClassLoader copy) {
        if (!closed) {
            idle.push(copy);
        }
        return !closed;
    }

    /** The classes of one attempt. For one thread. */
    final class Lease implements Closeable {
        /** Null if it runs on the job's own classes. */
        private final URLClassLoader copy;

        private boolean hasTurn;
        private boolean succeeded;

        private Lease(URLClassLoader copy) {
            this.copy = copy;
        }

        ClassLoader loader() {
            return copy == null ? job : copy;
        }

        /** Called once the attempt has its input, or a reducer would keep out the maps that it waits for. */
        void awaitTurn(Runnable progress) throws InterruptedException {
            while (takesTurns && !hasTurn) {
                progress.run();
                hasTurn = TURN.tryAcquire(100, TimeUnit.MILLISECONDS);
            }
        }

        /** Any other attempt may have left threads, or fields in the middle of a change, so its copy is dropped. */
        void succeeded() {
            succeeded = true;
        }

        @Override
        public void close() throws IOException {
            if (hasTurn) {
                TURN.release();
            }
            if (copy != null && !(succeeded && !fresh && keep(copy))) {
                Thread.currentThread().setContextClassLoader(job);
                copy.close();
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        try (Closer closer = new Closer()) {
            idle.forEach(closer::add);
            idle.clear();
        }
    }
}
