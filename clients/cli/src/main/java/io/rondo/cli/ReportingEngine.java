package io.rondo.cli;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.base.text.Terminal;
import io.rondo.client.JobFailed;
import io.rondo.client.engine.Engine;
import io.rondo.client.engine.ForwardingEngine;
import io.rondo.client.engine.IdleRuns;
import io.rondo.client.engine.TemporaryDirectory;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.targets.RunIds;
import io.rondo.engine.recorded.CountedNotices;
import io.rondo.jobmaster.client.SkewNotice;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Shows the progress and the success of each job that {@code bin/submit} runs, and tells the shutdown hook of it. */
final class ReportingEngine extends ForwardingEngine {
    /** A job that has ended, without its temporary outputs. */
    record Ended(JobStatus status, List<OutputTarget> outputs) {}

    private record Running(ProgressDisplay display, List<OutputTarget> outputs) {}

    private final JobShutdownHook hook;
    private final boolean quiet;

    /** Without a cluster the store begins empty, and ends with this process. */
    private final boolean onCluster;

    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Set<String> temporary = ConcurrentHashMap.newKeySet();
    private final List<Ended> ended = new ArrayList<>();
    private boolean printsEndings = true;
    private volatile boolean runsWorkflow;

    ReportingEngine(Engine engine, JobShutdownHook hook, boolean quiet, boolean onCluster) {
        super(engine);
        this.onCluster = onCluster;
        this.hook = hook;
        this.quiet = quiet;
    }

    @Override
    public TemporaryDirectory temporaryDirectory() {
        TemporaryDirectory directory = super.temporaryDirectory();
        temporary.add(parent(paths().uri(directory.output("any"))));
        return directory;
    }

    private static String parent(String uri) {
        return uri.substring(0, uri.lastIndexOf('/') + 1);
    }

    @Override
    public PreparedJob prepare(JobRequest request) {
        PreparedJob prepared = prepareOrExplain(request);
        List<OutputTarget> lasting = prepared.outputs().stream()
                .filter(output -> !temporary.contains(parent(output.uri())))
                .filter(output -> !output.name().startsWith(RunIds.OUTPUT))
                .toList();
        if (!runsWorkflow) {
            refuseVanishing(lasting, request.settings());
        }
        return new PreparedJob(prepared.outputs(), () -> {
            String job = hook.start(prepared);
            running.put(
                    job,
                    new Running(
                            new ProgressDisplay(Terminal.rawErrors(), ProgressDisplay.terminalColumns(), quiet),
                            lasting));
            return job;
        });
    }

    private PreparedJob prepareOrExplain(JobRequest request) {
        try {
            return super.prepare(request);
        } catch (RondoException e) {
            if (onCluster
                    || !e.code().equals("input-missing")
                    || !(e.getCause() instanceof NoSuchFileException missing
                            && missing.getFile().startsWith("rondo:"))) {
                throw e;
            }
            throw new RondoException(
                    e.kind(),
                    e.code(),
                    e.getMessage()
                            + " No cluster was named, so the job has an empty store of its own. Name the cluster with --cluster, or set rondo.cluster.",
                    e);
        }
    }

    @Override
    public JobStatus watch(String job, long known, long millis) {
        JobStatus status = super.watch(job, known, millis);
        show(status);
        return status;
    }

    private synchronized void show(JobStatus status) {
        Running job = running.get(status.job());
        if (job == null) {
            return;
        }
        if (!IdleRuns.isIdle(status.job())) {
            job.display().show(status);
        }
        if (status.state().isFinal()) {
            hook.ended(status.job());
            job.display().end();
            running.remove(status.job());
            ended.add(new Ended(status, job.outputs()));
            CountedNotices.give(status.counters());
            if (onCluster && status.state() == JobState.SUCCEEDED) {
                master().ifPresent(jobs -> ShownTables.print(jobs, status));
            }
            if (!quiet && !IdleRuns.isIdle(status.job())) {
                master().ifPresent(jobs -> SkewNotice.give(status, jobs));
            }
            if (!quiet && printsEndings && status.state() == JobState.SUCCEEDED) {
                System.err.println(JobReport.ending(status, job.outputs()));
            }
        }
    }

    /** For a command that reports a success in its own words. */
    synchronized void omitEndings() {
        printsEndings = false;
    }

    /** For a workflow, whose later jobs may read what the earlier ones write to the store. */
    void allowIntermediateOutputs() {
        runsWorkflow = true;
    }

    /**
     * Looks at the outputs of a workflow's last job, which no job has read. If the workflow has committed other outputs, they may be all
     * that it is for.
     */
    void checkLastOutputs() {
        List<Ended> jobs = ended();
        List<OutputTarget> last = jobs.isEmpty() ? List.of() : lastEnded().outputs();
        if (jobs.stream().flatMap(job -> job.outputs().stream()).allMatch(OutputTarget::inStore)) {
            refuseVanishing(last, settings().jobSettings());
        } else {
            vanishing(last).forEach(Warnings::give);
        }
    }

    private void refuseVanishing(List<OutputTarget> outputs, Map<String, String> settings) {
        for (String message : vanishing(outputs)) {
            Warnings.Watch accepting = Warnings.watch(settings);
            try (accepting) {
                Warnings.refuse(Finding.VANISHING_OUTPUT, message);
            }
        }
    }

    private List<String> vanishing(List<OutputTarget> outputs) {
        return outputs.stream()
                .filter(output -> !onCluster && output.inStore())
                .map(output -> "The output " + output.uri() + " ends with this process, since no cluster was named."
                        + " Give --cluster, or a path on this machine.")
                .toList();
    }

    /** In the order of their ends. */
    synchronized List<Ended> ended() {
        return List.copyOf(ended);
    }

    /** A run with an id may have needed several jobs. */
    synchronized Ended lastEnded() {
        return ended.get(ended.size() - 1);
    }

    /** The end of the job that has failed. If there is none, throws the refusal that the client has wrapped. */
    JobStatus endOf(JobFailed failure) {
        if (failure.getCause() instanceof RuntimeException refusal) {
            throw refusal;
        }
        return ended().stream()
                .map(Ended::status)
                .filter(status -> failure.job().equals(Optional.of(status.job())))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(failure.getMessage(), failure));
    }
}
