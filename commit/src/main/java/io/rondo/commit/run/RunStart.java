package io.rondo.commit.run;

import io.rondo.api.io.FileSlice;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.ProcessLog;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.job.PlanningListener;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.ClientProtocol.StageProgress;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The beginning of one run: while its job is planned, it recovers the dead runs that are in its way. */
public final class RunStart implements PlanningListener {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.NOTICES);

    private final RunSites sites;
    private final Executor lastStep;
    private final Recovery recovery;
    private Map<Integer, RunRecord.SinkGroup> sinks;
    private List<Recovered> finished;
    /** Without the files in the job's own outputs, which its commit changes: a run that repeats it finds others. */
    private List<InputSplit> splits;

    private boolean incremental;
    private boolean mirrors;

    private boolean readsOutput;

    /** @param lastStep takes the step after which a job that has succeeded is a new one */
    public RunStart(RunSites sites, Executor lastStep) {
        this.sites = sites;
        this.lastStep = lastStep;
        this.recovery = new Recovery(sites, recovered -> {
            if (recovered.outcome() != Recovered.Outcome.RUNNING) {
                LOG.warn("{}", recovered.text());
            }
        });
    }

    @Override
    public boolean defined(JobPlan plan, List<String> directories) {
        Sinks own = Sinks.of(plan);
        sinks = own.groups();
        finished = recovery.before(directories, own);
        mirrors = !finished.isEmpty() && own.areMirrors();
        return !finished.isEmpty();
    }

    @Override
    public void incremental(List<String> positions) {
        incremental = true;
        for (String uri : positions) {
            if (StoreUri.isInStore(uri)) {
                throw RondoException.user(
                        "position-unusable",
                        "The position " + uri + " would end with this process, so the next run would read everything"
                                + " again. Name a cluster with --cluster, or keep it in a local directory or in s3:.");
            }
        }
    }

    @Override
    public void nothingNew() {
        recovery.forgetFinished();
    }

    @Override
    public void planned(PlannedJob job) {
        Predicate<String> inOutputs = job.inOutputs();
        splits = new ArrayList<>();
        for (InputSplit split : job.splits()) {
            List<FileSlice> others = split.slices().stream()
                    .filter(slice -> !inOutputs.test(slice.uri()))
                    .toList();
            boolean whole = others.size() == split.slices().size();
            splits.add(whole ? split : new InputSplit(split.input(), others));
            readsOutput |= !whole;
        }
    }

    /**
     * The end of the dead run that this one would repeat, if that had committed. Running again would then refuse its
     * directories, or give its sinks all records twice. A job that only mirrors tables or overwrites directories
     * does run again, which does no harm, since a source may have other records in the same splits; but not if it reads
     * one of them, which it would change twice.
     */
    public Optional<JobStatus> done(JobSubmission submission) {
        Optional<JobStatus> done = repeated(submission);
        // No sooner: if planning fails, the next try must still find the commit.
        if (done.isPresent()) {
            lastStep.execute(recovery::forgetFinished);
        } else {
            recovery.forgetFinished();
        }
        return done;
    }

    private Optional<JobStatus> repeated(JobSubmission submission) {
        if (incremental) {
            return Optional.empty(); // it was planned from the position that the recovery has published
        }
        if (finished.isEmpty()
                || mirrors
                || !readsOutput && submission.outputs().stream().allMatch(RunStart::replaces)) {
            return Optional.empty();
        }
        if (sinks.isEmpty() && !sites.allExist(submission.outputs())) {
            return Optional.empty(); // what was removed since is wanted anew, as after any success
        }
        // In 0.4.0, a job that reads no files of rows has no output of rejects.
        List<OutputTarget> others = submission.outputs().stream()
                .filter(output -> !output.name().equals("rejects"))
                .toList();
        List<String> work = List.of(WorkDigest.of(submission, splits), WorkDigest.of(submission, splits, others));
        return finished.stream()
                .filter(recovered -> work.contains(recovered.run().work()))
                .findFirst()
                .map(recovered -> succeeded(recovered, submission));
    }

    private static boolean replaces(OutputTarget output) {
        return output.overwrite() || output.kept() == Kept.OTHER_PARTITIONS;
    }

    private static JobStatus succeeded(Recovered recovered, JobSubmission submission) {
        long now = System.currentTimeMillis();
        StageProgress none = new StageProgress(0, 0, 0, 1);
        return new JobStatus(
                recovered.run().uniqueName(),
                0,
                submission.name(),
                submission.user(),
                JobState.SUCCEEDED,
                now,
                now,
                none,
                none,
                null,
                "The job is not run again: the recovered run had the same program, arguments and input.",
                recovered.counters());
    }

    /** The commit of the job, for an engine without a master. */
    public DriverCommit commit(JobSubmission submission) {
        return new DriverCommit(sites, run(submission));
    }

    Run run(JobSubmission submission) {
        return new Run(sites, submission, WorkDigest.of(submission, splits), sinks, lastStep);
    }
}
