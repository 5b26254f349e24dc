package io.rondo.commit.output;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.security.TaskUserMark;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.Storage;
import io.rondo.engine.planned.listing.ListedOutput;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment.RunOutput;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.OutputAction;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Runs the steps that the master has chosen for foreign outputs, and passes on those of sinks, which are user code. */
public final class OutputActionRunner {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final JobMasterClient master;
    private final FileStore store;
    private final Function<String, Storages> storagesByUser;

    private final boolean isolating;
    private final StepSupervisor supervisor;

    /** Empty until the store has told it. Threads that ask at once store the same value. */
    private volatile String cluster = "";

    /** @param isolating whether jobs run as other users, so that the worker must not touch local files for them */
    public OutputActionRunner(
            JobMasterClient master,
            FileStore store,
            Function<String, Storages> storagesByUser,
            boolean isolating,
            StepSupervisor supervisor) {
        this.supervisor = supervisor;
        this.isolating = isolating;
        this.master = master;
        this.store = store;
        this.storagesByUser = storagesByUser;
    }

    /**
     * Runs one step and returns its outcome as a report; never throws.
     *
     * @param sinks runs a step of a sink where the job's tasks run
     */
    public Report run(RunOutput work, JobSubmission submission, Function<RunOutput, Report> sinks) {
        OutputTarget target = submission.outputs().get(work.output());
        StepSupervisor.Steps steps = step -> target.isSink()
                ? sinks.apply(step)
                : reported(step, target, () -> ofDirectory(step, target, submission));
        return reported(work, target, () -> supervisor.supervise(work, submission, steps));
    }

    private interface Step {
        Report take() throws IOException;
    }

    private Report ofDirectory(RunOutput work, OutputTarget target, JobSubmission submission) throws IOException {
        Storages storages = storagesByUser.apply(submission.user());
        if (isolating && storages.of(target.uri()).scheme().equals("file")) {
            return work.action() == OutputAction.CLEAN
                    ? new Report.OutputDone(work.attempt(), "")
                    : failed(work, target, ErrorKind.USER, "output-unusable", TaskUserMark.NO_LOCAL_OUTPUTS);
        }
        Storage storage = storages.of(target.uri());
        Optional<ClusterClaim> claim = work.action() == OutputAction.RESERVE
                ? Optional.of(new ClusterClaim(cluster(), submission.outputs(), work.output()))
                : Optional.empty();
        DirectoryOutput output = DirectoryOutput.of(
                storage,
                target,
                new ForeignOutput.Owner(submission.submission(), work.attempt().job(), "", claim));
        String receipt = "";
        switch (work.action()) {
            case RESERVE -> reserve(output, storage, target);
            case PREPARE -> {
                ListedOutput.requireUnchanged(submission.settings(), work.output(), storages::of);
                receipt = prepare(output, work);
            }
            case PUBLISH -> output.publish(work.committed().orElse(""));
            case CLEAN -> output.clean();
        }
        return new Report.OutputDone(work.attempt(), receipt);
    }

    private String cluster() {
        if (cluster.isEmpty()) {
            cluster = store.clusterId();
        }
        return cluster;
    }

    private void reserve(DirectoryOutput output, Storage storage, OutputTarget target) throws IOException {
        Set<ForeignOutput.Owner> cleaned = new HashSet<>();
        while (true) {
            try {
                output.reserve();
                return;
            } catch (RondoException e) {
                Optional<ForeignOutput.Owner> holder =
                        e.is(ErrorCode.OUTPUT_RESERVED) ? output.holder() : Optional.empty();
                if (holder.isEmpty() || !cleaned.add(holder.get())) {
                    throw e;
                }
                if (storage instanceof BucketStorage && isLate(holder.get())) {
                    DirectoryOutput.of(storage, target, holder.get()).clean();
                } else if (!new LostJobs(this::cluster, this::hasEnded).free(storage, target.uri(), holder.get())) {
                    throw e;
                }
            }
        }
    }

    /**
     * In a bucket, nothing stops a request that arrives after its job has ended from reserving the output again. False in case
     * of doubt, and for the job of another cluster.
     */
    private boolean isLate(ForeignOutput.Owner holder) {
        try {
            return hasEnded(holder);
        } catch (RondoException e) {
            return false;
        }
    }

    private boolean hasEnded(ForeignOutput.Owner holder) {
        return master.call(
                        WorkerProtocol.HAS_ENDED,
                        new WorkerProtocol.SubmittedJob(holder.job(), holder.submission()),
                        TIMEOUT)
                .ended();
    }

    private static Report reported(RunOutput work, OutputTarget target, Step step) {
        try {
            return step.take();
        } catch (RondoException e) {
            return failed(work, target, e.kind(), e.code(), e.getMessage());
        } catch (AccessDeniedException e) {
            return failed(
                    work,
                    target,
                    ErrorKind.USER,
                    "output-unusable",
                    "The output " + target.uri() + " may not be written: " + e.getMessage()
                            + (e.getReason() == null ? " is closed to this user." : ".")
                            + " A job prepares its files beside the output, in the parent directory.");
        } catch (IOException | UncheckedIOException e) {
            return failed(work, target, ErrorKind.RETRYABLE, "io-failed", e.toString());
        } catch (RuntimeException | Error e) {
            // Without a report the job would wait forever.
            return failed(work, target, ErrorKind.INTERNAL, "internal", e.toString());
        }
    }

    private static Report failed(RunOutput work, OutputTarget target, ErrorKind kind, String code, String message) {
        return new Report.Failed(work.attempt(), kind, code, message, "output " + target.uri(), "");
    }

    private String prepare(DirectoryOutput output, RunOutput work) throws IOException {
        List<PrivateFile> files = new ArrayList<>();
        Map<String, Long> counters = ChosenManifests.read(
                master, store, work.attempt().job(), manifest -> files.addAll(manifest.files(work.output())));
        return output.prepare(files, counters);
    }
}
