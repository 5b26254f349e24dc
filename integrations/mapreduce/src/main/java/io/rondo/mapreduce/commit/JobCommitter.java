package io.rondo.mapreduce.commit;

import io.rondo.api.IllegalPlan;
import io.rondo.base.lifecycle.BoundedWait;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.mapreduce.job.StagedJob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.JobContext;
import org.apache.hadoop.mapreduce.JobStatus;
import org.apache.hadoop.mapreduce.OutputCommitter;

/** Calls {@code setupJob}, {@code commitJob} and {@code abortJob} as often as Hadoop would, however steps are repeated. */
public final class JobCommitter {
    /** The committers that this process has set up, by job, until their last call. */
    private static final Map<StagedJob, Ready> SET_UP = new ConcurrentHashMap<>();

    private static final Set<String> COMMITTING = Set.of("commitJob", "commitJobInternal", "cleanupJob");

    /** Hadoop does not apply the timeout of tasks to {@code commitJob}, which may copy or rename many files. */
    private static final Duration LONGEST_COMMIT = Duration.ofDays(1);

    private final StagedJob job;
    private final JobConf conf;
    private final Notes notes;
    private final boolean hidden;

    private record Ready(OutputCommitter committer, JobContext context) {}

    /** @param conf names the directory in which the committer works */
    JobCommitter(StagedJob job, JobConf conf, Notes notes, boolean hidden) {
        this.job = job;
        this.conf = conf;
        this.notes = notes;
        this.hidden = hidden;
    }

    private Ready fresh() throws IOException, InterruptedException {
        return new Ready(Committers.ofJob(conf, job.id()), Committers.context(conf, job.id()));
    }

    void setUp() throws IOException, InterruptedException {
        if (!notes.has(Notes.SET_UP)) {
            Ready ready = fresh();
            CommitterFields fields = new CommitterFields(ready.committer);
            ready.committer.setupJob(ready.context);
            notes.write(Notes.SET_UP, fields.changes());
            SET_UP.put(job, ready);
        }
    }

    /** The committer that was set up, or one like it. */
    private Ready resumed() throws Exception {
        Ready ready = SET_UP.get(job);
        if (ready != null) {
            return ready;
        }
        ready = fresh();
        Optional<byte[]> changes = notes.read(Notes.SET_UP);
        List<String> lost = changes.isEmpty() ? List.of() : new CommitterFields(ready.committer).restore(changes.get());
        if (lost.isEmpty()) {
            return ready;
        } else if (!ready.committer.isRecoverySupported(ready.context)) {
            throw new IllegalPlan("The committer's setupJob has set " + String.join(" and ", lost)
                    + ", which cannot be carried to the process in which the job ends. Set that in the constructor,"
                    + " or keep only text, numbers, paths and collections of them.");
        }
        ready.committer.setupJob(ready.context); // as Hadoop's second application master does
        new CommitterFields(ready.committer).restore(changes.get());
        return ready;
    }

    void commit() throws Exception {
        if (notes.has(Notes.COMMITTED)) {
            return;
        }
        Ready ready = resumed();
        boolean repeatable = isRepeatable(ready);
        String call = ready.committer.getClass().getName() + ".commitJob";
        if (!notes.add(Notes.COMMITTING) && !repeatable) {
            throw new ConnectorRefusal(call
                    + " was interrupted, and the class does not say by isCommitJobRepeatable that it"
                    + " may be called again. " + (hidden ? "Run the job again." : "Check what it has written."));
        }
        BoundedWait wait = new BoundedWait(LONGEST_COMMIT);
        try (wait) {
            ready.committer.commitJob(ready.context);
        } catch (IOException e) {
            throw repeatable ? e : new UncheckedIOException(call + " has failed: " + e, e);
        }
        notes.add(Notes.COMMITTED);
    }

    /** What {@code FileOutputCommitter} says of itself does not hold for a subclass's own {@code commitJob}. */
    private boolean isRepeatable(Ready ready) throws IOException {
        OutputCommitter committer = ready.committer;
        if (!Committers.overrides(committer, COMMITTING)) {
            return hidden || !Committers.isForFiles(committer) || committer.isCommitJobRepeatable(ready.context);
        }
        return Committers.overrides(committer, Set.of("isCommitJobRepeatable"))
                && committer.isCommitJobRepeatable(ready.context);
    }

    /** Does nothing after {@code commitJob} has returned. */
    void abort() throws Exception {
        if (notes.has(Notes.CHECKED) && !notes.has(Notes.COMMITTED) && !notes.has(Notes.ABORTED)) {
            Ready ready = resumed();
            ready.committer.abortJob(ready.context, JobStatus.State.FAILED);
            notes.add(Notes.ABORTED);
        }
    }

    /** For a process that goes on to another job, and closes the classes of these committers. */
    public static void forgetAll() {
        SET_UP.clear();
    }

    static void forget(StagedJob job) {
        SET_UP.remove(job);
    }
}
