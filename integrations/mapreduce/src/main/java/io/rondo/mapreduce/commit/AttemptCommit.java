package io.rondo.mapreduce.commit;

import io.rondo.api.TaskContext;
import io.rondo.mapreduce.job.StagedJob;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;

/**
 * The part of one attempt, of a map or a reduce, in the commit of its job. The attempt calls {@link #begin} before
 * Hadoop's task gets its configuration, {@link #beforeCommitTask} when that asks whether it can commit, and {@link #finish}
 * after it has ended well. The engine closes it.
 */
public final class AttemptCommit {
    private final StagedJob job;
    private final JobConf conf;
    private final TaskAttemptID id;
    private final Runnable progress;
    private CommitPlan plan;
    private Notes notes;
    private String ended;
    /** Null unless the job is hidden. */
    private OutputHold.HiddenAttempt files;
    /** The output directory as the job has named it. */
    private String named;
    /** Null until the attempt has finished. */
    private String receipt;

    AttemptCommit(StagedJob job, JobConf conf, TaskAttemptID id, Runnable progress) {
        this.progress = progress;
        this.job = job;
        this.conf = conf;
        this.id = id;
    }

    /**
     * Points the configuration to where the attempt writes.
     *
     * @param id has a higher number than all earlier attempts of the task
     * @param context of a plan that has a {@link HadoopOutput} by the name {@link HadoopOutput#NAME}
     */
    public static AttemptCommit begin(StagedJob job, JobConf conf, TaskAttemptID id, TaskContext context) {
        AttemptCommit commit = new AttemptCommit(job, conf, id, context::progress);
        context.output(HadoopOutput.NAME).emit(id.toString(), commit);
        return commit;
    }

    /** @param name as {@link Attempt#job} */
    void bind(CommitPlan chosen, String name) throws IOException {
        plan = chosen;
        ended = Notes.ended(name);
        notes = new Notes(job, conf);
        conf.setInt(MRJobConfig.APPLICATION_ATTEMPT_ID, 0);
        if (!plan.isolatesAttempts()) {
            for (String note : ReplacedAttempts.before(id)) {
                notes.add(note);
            }
        }
        if (plan.isHidden()) {
            named = conf.get(FileOutputFormat.OUTDIR);
            files = OutputHold.of(plan.destination().orElseThrow(), name, conf).begin(conf, id, plan);
        }
    }

    /**
     * Gives the configuration its real output directory again, from which tasks derive names and other paths, and {@link
     * Redirect redirects} what they write there. Called once the committer is set up, which keeps the hidden directory.
     *
     * @return the settings that redirect any other configuration
     */
    public Map<String, String> showOutput() throws IOException {
        if (files == null) {
            return Map.of();
        }
        Map<String, String> settings = new Redirect(
                        plan.destination().orElseThrow(),
                        new Path(conf.get(FileOutputFormat.OUTDIR)),
                        files.filesOfMaps())
                .settings(conf);
        settings.forEach(conf::set);
        conf.set(FileOutputFormat.OUTDIR, named);
        return settings;
    }

    private boolean isReplaced() throws IOException {
        for (String note : ReplacedAttempts.covering(id)) {
            if (notes.has(note)) {
                return true;
            }
        }
        return false;
    }

    /** Throws if the attempt was taken for dead, and must not call {@code commitTask}. */
    public void beforeCommitTask() throws IOException {
        if (!plan.isolatesAttempts() && (isReplaced() || notes.has(Notes.COMMITTING) || notes.has(ended))) {
            throw new IOException(id + " may not commit: it has been replaced, or its job is over.");
        }
        if (files != null) {
            files.written();
        }
    }

    /** Hands the attempt's files over. They become part of the output if the master chooses this attempt. */
    public void finish() throws IOException {
        receipt = files == null ? "" : files.handOver(progress);
    }

    String receipt() {
        return Objects.requireNonNull(receipt, "the attempt has not finished");
    }

    void close() throws IOException {
        if (files != null) {
            boolean interrupted = Thread.interrupted(); // a killed attempt has to clean up too
            try {
                files.close();
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
