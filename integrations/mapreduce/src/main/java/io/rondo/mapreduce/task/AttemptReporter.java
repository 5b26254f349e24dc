package io.rondo.mapreduce.task;

import io.rondo.base.lifecycle.DaemonThreads;
import io.rondo.engine.executed.task.WorkerContext;
import io.rondo.mapreduce.job.HadoopCounters;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.mapred.Counters;
import org.apache.hadoop.mapred.Task;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes a task's signs of life to Rondo at once, and its progress, counters and status once a second. For any thread. */
final class AttemptReporter extends Task.TaskReporter {
    private static final Logger LOG = LoggerFactory.getLogger(AttemptReporter.class);

    private final Task task;
    private final WorkerContext context;
    private final Counters counters = new Counters();
    private volatile String status = "";
    /** Not volatile, since it changes for every record; reports may show an old value. */
    private float fraction;

    /** Closing it ends the reports. */
    interface Reports extends AutoCloseable {
        @Override
        void close();
    }

    AttemptReporter(Task task, WorkerContext context) {
        task.super(task.getProgress(), null);
        this.task = task;
        this.context = context;
    }

    Counters counters() {
        return counters;
    }

    Reports start() {
        CountDownLatch ended = new CountDownLatch(1);
        new DaemonThreads("hadoop-reports").newThread(() -> reportUntil(ended)).start();
        return ended::countDown;
    }

    private void reportUntil(CountDownLatch ended) {
        String logged = "";
        try {
            while (!ended.await(1, TimeUnit.SECONDS)) {
                context.report(fraction, HadoopCounters.ofTask(counters));
                String current = status;
                if (!current.equals(logged)) {
                    System.err.println("Status: " + current);
                    logged = current;
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            LOG.debug("{} reports no more progress: {}", task, e.toString());
        }
    }

    /** What the task has last said about itself; empty if nothing. */
    String status() {
        return status;
    }

    /** Called before a reader or writer of the job runs, which an interrupt that a mapper or reducer has left would break. */
    void dropForeignInterrupt() {
        context.dropForeignInterrupt();
    }

    /** Throws if the attempt was killed, so that code which ignores interrupts ends too. */
    @Override
    public void progress() {
        context.progress();
    }

    @Override
    public void setStatus(String text) {
        status = Task.normalizeStatus(text, task.getConf());
        progress();
    }

    @Override
    public void setProgress(float done) {
        fraction = done;
        progress();
    }

    @Override
    public float getProgress() {
        return fraction;
    }

    @Override
    public Counters.Counter getCounter(String group, String name) {
        return counters.findCounter(group, name);
    }

    @Override
    public Counters.Counter getCounter(Enum<?> name) {
        return counters.findCounter(name);
    }

    @Override
    @SuppressWarnings("rawtypes") // as Hadoop declares it
    public void incrCounter(Enum name, long amount) {
        getCounter(name).increment(amount);
        progress();
    }

    @Override
    public void incrCounter(String group, String name, long amount) {
        getCounter(group, name).increment(amount);
        progress();
    }
}
