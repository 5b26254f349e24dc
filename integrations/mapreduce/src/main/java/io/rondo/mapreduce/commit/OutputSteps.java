package io.rondo.mapreduce.commit;

import io.rondo.api.io.Committer;
import io.rondo.dfs.hadoop.HdfsRefusal;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.mapreduce.job.StagedJob;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.lib.output.FileOutputFormat;
import org.apache.hadoop.security.Credentials;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rondo's four steps for a Hadoop job. {@code commitJob} runs before the decision, so that its failure fails the job. A
 * hidden job is then published; any other has shown its output by then, as it does in Hadoop.
 *
 * <p>Each {@link OutputHold} names the evidence for its steps. For the job's own committer there is none but that its method
 * has returned, which a note records.
 */
final class OutputSteps implements Committer {
    private static final Logger LOG = LoggerFactory.getLogger(OutputSteps.class);

    private final StagedJob staged;
    private final CommitPlan plan;
    private final String job;
    private final Notes notes;
    private final Optional<OutputHold> place;

    OutputSteps(StagedJob staged, CommitPlan plan, String job) throws IOException {
        JobConf conf = staged.conf();
        this.staged = staged;
        this.plan = plan;
        this.job = job;
        this.notes = new Notes(staged, conf);
        this.place = plan.destination().isPresent()
                ? Optional.of(OutputHold.of(plan.destination().get(), job, conf))
                : Optional.empty();
    }

    private JobCommitter committer() throws IOException {
        JobConf conf = staged.conf();
        if (staged.directory().getFileSystem(conf).exists(staged.credentialsFile())) {
            conf.setCredentials(Credentials.readTokenStorageFile(staged.credentialsFile(), conf));
        }
        conf.setInt(MRJobConfig.APPLICATION_ATTEMPT_ID, 0);
        if (plan.isHidden()) {
            conf.set(FileOutputFormat.OUTDIR, place.orElseThrow().work().toString());
        }
        return new JobCommitter(staged, conf, notes, plan.isHidden());
    }

    @Override
    public void reserve() throws Exception {
        requireUnended();
        LocalOutputs.refuseForTaskUser(staged.conf());
        notes.write(Notes.JOB, job.getBytes(StandardCharsets.UTF_8));
        try {
            if (place.isPresent()) {
                place.get().claim(staged.id());
            }
            if (!notes.has(Notes.CHECKED)) {
                checkAgain();
                notes.add(Notes.CHECKED);
            }
            if (plan.isHidden()) {
                place.orElseThrow().open();
            }
            if (callsCommitter()) {
                committer().setUp();
            }
        } catch (IOException e) {
            if (e.getCause() instanceof RemoteException && HdfsRefusal.translate(e) instanceof HdfsRefusal refusal) {
                throw new ConnectorRefusal(refusal.getMessage() + ".");
            }
            throw e;
        } finally {
            cleanIfLate();
        }
    }

    /** In a hidden directory, Hadoop's own {@code setupJob} and {@code abortJob} do nothing that is not done anyway. */
    private boolean callsCommitter() {
        return !plan.isHidden() || plan.hasOwnJobSteps();
    }

    /** Another job may have written the directory since the client has checked it. The format says if that matters. */
    private void checkAgain() throws IOException, InterruptedException {
        if (plan.destination().isEmpty()) {
            return;
        }
        Path destination = plan.destination().get();
        Optional<String> refusal = new Directories(destination, staged.conf()).holdsOutput(destination)
                ? refusalOfDirectory()
                : Optional.empty();
        if (refusal.isPresent()) {
            throw new ConnectorRefusal(
                    refusal.get() + ", and nothing in it was touched. Choose another, or remove it.");
        }
    }

    private Optional<String> refusalOfDirectory() throws IOException, InterruptedException {
        try {
            Committers.checkOutputSpecs(staged.conf(), staged.id());
            return Optional.empty();
        } catch (org.apache.hadoop.mapred.FileAlreadyExistsException
                | org.apache.hadoop.fs.FileAlreadyExistsException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The client removes the staged job at its end. */
    private boolean hasEnded() throws IOException {
        return notes.has(Notes.ended(job)) || !notes.has(Notes.PLAN);
    }

    private void requireUnended() throws IOException {
        if (hasEnded()) {
            throw new ConnectorRefusal(
                    "The job " + staged.id() + " is over, or its files in " + staged.directory() + " are gone.");
        }
    }

    private void cleanIfLate() throws IOException {
        if (place.isPresent() && hasEnded()) {
            place.get().clean();
        }
    }

    @Override
    public String prepare(List<String> written) throws Exception {
        requireUnended();
        if (!plan.isHidden()) {
            committer().commit();
            return "";
        }
        try {
            List<String> withFiles =
                    written.stream().filter(receipt -> !receipt.isEmpty()).toList();
            String prepared = place.orElseThrow().prepare(withFiles, staged.conf(), plan, notes, committer());
            Optional<Path> other =
                    prepared.isEmpty() ? Optional.empty() : place.get().otherOutput();
            if (other.isPresent() && refusalOfDirectory().isPresent()) {
                throw new ConnectorRefusal(other.get() + " has appeared while the job ran, so the job's files are not"
                        + " published. Remove it, or choose another output. If the job's tasks write it without"
                        + " Hadoop's FileSystem, let them write to getWorkOutputPath, or set"
                        + " mapreduce.rondo.output-in-place=true.");
            }
            return prepared;
        } finally {
            cleanIfLate();
        }
    }

    /** A recovery ends a dead job with the sink of the next one, whose committer is not concerned. */
    private boolean isOwnJob() throws IOException {
        return Arrays.equals(notes.read(Notes.JOB).orElse(null), job.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void publish(String prepared) throws IOException {
        if (!isOwnJob()) {
            new DeadJobProgram.Ending(place).publish(prepared);
        } else if (!prepared.isEmpty()) {
            place.orElseThrow().publish(prepared);
        }
    }

    @Override
    public void clean(Optional<String> published) throws IOException {
        if (notes.has(Notes.PLAN)) {
            notes.add(Notes.ended(job));
        }
        if (isOwnJob()) {
            if (published.isEmpty() && callsCommitter()) {
                abort();
            }
            JobCommitter.forget(staged);
        }
        if (place.isPresent()) {
            place.get().clean();
        }
    }

    /** Hadoop too only logs a failure here. */
    private void abort() throws InterruptedIOException {
        try {
            committer().abort();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted in abortJob");
        } catch (Exception e) {
            LOG.warn("The committer's abortJob has failed for {}.", staged.id(), e);
        }
    }
}
