package io.rondo.commit.run;

import io.rondo.api.io.FileSlice;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.ProcessLog;
import io.rondo.base.log.Warnings;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.StoreUri;
import io.rondo.engine.planned.io.Memo;
import io.rondo.engine.planned.io.SinkFinder;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.job.JobPlanner.PlannedJob;
import io.rondo.engine.planned.runs.Evidence;
import io.rondo.engine.planned.runs.Evidence.DeadRun;
import io.rondo.engine.planned.runs.LoadDecision;
import io.rondo.engine.planned.targets.OutputLocations;
import io.rondo.engine.planned.targets.RunIds;
import io.rondo.engine.planned.targets.SubmissionListener;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.RejectingFormat;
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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The beginning of one run: before its targets are asked, it recovers the dead runs that are in its way. */
public final class RunStart implements SubmissionListener {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.NOTICES);

    private final RunSites sites;
    private final Executor lastStep;
    private final Recovery recovery;
    private JobPlan plan;
    private Sinks sinks;
    private List<Recovered> finished;

    /** Without the files in the job's own outputs, which its commit changes: a run that repeats it finds others. */
    private List<InputSplit> splits;

    private List<Memo.ForTable> memos = List.of();
    private boolean incremental;
    private boolean mirrors;

    private boolean readsOutput;

    /** Whether its targets would have refused the rows of a dead run. */
    private boolean remembersFiles;

    /** @param lastStep takes the step after which a job that has succeeded is a new one */
    public RunStart(RunSites sites, Executor lastStep) {
        this.sites = sites;
        this.lastStep = lastStep;
        this.recovery = new Recovery(sites, recovered -> {
            if (recovered.outcome() != Recovered.Outcome.RUNNING) {
                Warnings.notice(recovered.text()); // once, also if a command plans two jobs
            }
        });
    }

    @Override
    public boolean defined(JobPlan plan, List<String> directories) {
        this.plan = plan;
        sinks = Sinks.of(plan);
        finished = recovery.before(directories, sinks);
        mirrors = !finished.isEmpty() && sinks.areMirrors();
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
        Predicate<String> inOutputs = OutputLocations.within(job.outputs());
        memos = job.memos();
        remembersFiles =
                job.plan().inputs().stream().allMatch(input -> input.files().isPresent())
                        && job.plan().outputs().stream()
                                .allMatch(output -> output.sink().isEmpty()
                                        || TrackedSink.of(output.destination()).isPresent());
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

    /** The end of the dead run that this one would repeat, if that had committed. Throws if the job is refused. */
    public Optional<JobStatus> done(JobSubmission submission) {
        Optional<Recovered> same = finished.stream()
                .filter(recovered -> repeats(submission, recovered.run()))
                .findFirst();
        boolean repeatable = same.isPresent() && isRepeatable(submission);
        List<DeadRun> dead = new ArrayList<>();
        for (RunRecord run : Stream.concat(
                        recovery.published().stream(),
                        recovery.publishedEarlier().stream().filter(run -> mayHaveSameRows(submission, run)))
                .toList()) {
            dead.add(new DeadRun(
                    same.filter(recovered -> recovered.run().equals(run)).isPresent(),
                    (!remembersFiles || mayHaveSameRows(submission, run)) && appendsAfter(run, submission),
                    mayHaveSameRows(submission, run),
                    Recovery.commandAt(run.place())));
        }
        LoadDecision decision =
                LoadDecision.of(Evidence.of(plan.runId(), incremental).withDeadRuns(dead, repeatable));
        // Forgotten no sooner: if planning fails, the next try must still find the commit.
        if (decision.isDoneOrThrow()) {
            lastStep.execute(recovery::forgetFinished);
            return same.map(recovered -> succeeded(recovered, submission, decision.reason()));
        }
        if (decision.doubtful()) {
            LOG.warn("{}", decision.reason());
        }
        recovery.forgetFinished();
        return Optional.empty();
    }

    /** Whether the recovery has met a committed run whose success nobody has reported. */
    boolean hasPublished() {
        return !recovery.published().isEmpty() || !recovery.publishedEarlier().isEmpty();
    }

    /**
     * A job that only mirrors tables or overwrites directories should run again, since a source may have other records in the
     * same splits; but not if it reads one of them, which it would change twice. What was removed since is wanted anew, as after
     * any success.
     */
    private boolean isRepeatable(JobSubmission submission) {
        return mirrors
                || (!readsOutput && submission.outputs().stream().allMatch(RunStart::replaces))
                || (sinks.groups().isEmpty()
                        && !sites.allExist(results(submission).stream()
                                .filter(output -> !output.name().startsWith(RunIds.OUTPUT))
                                .toList()));
    }

    /** Rejects may go elsewhere in each try, as a log does. */
    private boolean repeats(JobSubmission submission, RunRecord run) {
        List<OutputTarget> outputs = Stream.concat(
                        results(submission).stream(), run.outputs().stream().filter(isRejects()))
                .toList();
        return WorkDigest.of(submission, splits, outputs).equals(run.work());
    }

    /** The output of {@code --rejects} has the longer name if the program has taken the shorter. */
    private Predicate<OutputTarget> isRejects() {
        boolean taken = plan.outputs().stream()
                .anyMatch(output -> !output.main() && output.name().equals("rejects"));
        return output -> output.name().equals(taken ? "main-rejects" : "rejects");
    }

    private List<OutputTarget> results(JobSubmission submission) {
        return submission.outputs().stream().filter(isRejects().negate()).toList();
    }

    /** A database or a copy's source may have changed since the first try, and up to 0.5.0 the same copy had other arguments. */
    private boolean mayHaveSameRows(JobSubmission submission, RunRecord run) {
        Map<String, String> settings = submission.settings();
        return run.name().equals(submission.name())
                && (settings.containsKey(JobPlan.APPENDS_ONCE)
                        || plan.inputs().stream().anyMatch(input -> input.origin() instanceof SinkFinder)
                        || (settings.containsKey(JobPlan.OPTIONAL_COLUMNS)
                                && !run.fixed().containsKey(JobPlan.OPTIONAL_COLUMNS)));
    }

    private boolean appendsAfter(RunRecord run, JobSubmission submission) {
        List<String> written = run.outputs().stream().map(OutputTarget::uri).toList();
        return sinks.appendToTableOf(run)
                || results(submission).stream()
                        .anyMatch(output -> output.kept() == Kept.ALL && written.contains(output.uri()));
    }

    private static boolean replaces(OutputTarget output) {
        return output.overwrite() || output.kept() == Kept.OTHER_PARTITIONS;
    }

    private static JobStatus succeeded(Recovered recovered, JobSubmission submission, String note) {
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
                note,
                recovered.counters());
    }

    /** The commit of the job, for an engine without a master. */
    public DriverCommit commit(JobSubmission submission) {
        return new DriverCommit(sites, run(submission), memos);
    }

    Run run(JobSubmission submission) {
        return new Run(
                sites,
                submission,
                recordSites(submission),
                WorkDigest.of(submission, splits),
                sinks,
                recovery.searchedTables(),
                lastStep);
    }

    /**
     * The outputs beside which the record may lie. The next run must find it, and its rejects may go elsewhere. But a
     * container that loads files of rows into a custom sink may have no other lasting place, unless it names a run directory.
     */
    private List<OutputTarget> recordSites(JobSubmission submission) {
        boolean loadsFiles = plan.inputs().stream()
                .flatMap(input -> input.files().stream())
                .anyMatch(files -> files.format() instanceof RejectingFormat);
        List<OutputTarget> results = results(submission);
        boolean lasting = sinks.haveTables() || results.stream().anyMatch(RunRecord::isDirectory);
        return !lasting && (sinks.groups().isEmpty() || (loadsFiles && !sites.namesRunDirectory()))
                ? submission.outputs()
                : results;
    }
}
