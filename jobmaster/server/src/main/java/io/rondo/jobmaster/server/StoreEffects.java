package io.rondo.jobmaster.server;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.fault.FaultPoint;
import io.rondo.base.leader.Guard;
import io.rondo.base.leader.Guard.Condition;
import io.rondo.base.text.TextMemory;
import io.rondo.base.wire.Wire;
import io.rondo.coordination.Coordination;
import io.rondo.coordination.Role;
import io.rondo.coordination.Term;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.OutputTransactions;
import io.rondo.dfs.client.OutputTransactions.Reservation;
import io.rondo.dfs.client.OutputTransactions.UnpublishedFile;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.OutputKind;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.model.StoreUri;
import io.rondo.dfs.storage.RondoStorage;
import io.rondo.engine.planned.listing.ListedOutput;
import io.rondo.jobmaster.client.protocol.ExternalDecisions;
import io.rondo.jobmaster.client.protocol.JobFile;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.StalePartitions;
import io.rondo.jobmaster.client.protocol.SuccessFile;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.jobmaster.server.core.JobCore;
import io.rondo.jobmaster.server.core.JobRecord.OutputStep;
import io.rondo.jobmaster.server.core.StoreJob;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Carries out the jobmaster's effects on the store. Each can be repeated. Blocks. */
final class StoreEffects {
    private static final int PIECE = 1 << 20;

    /** A job with a larger split runs without regard to where its data is. */
    private static final int MAX_SPLIT_BYTES = 1 << 20;

    /** The memory of a file or a chunk of an output, without its name. */
    private static final long ENTRY_BYTES = 60;

    private final FileStore store;
    private final Coordination coordination;
    private final long heapBytes;

    StoreEffects(FileStore store, Coordination coordination, long heapBytes) {
        this.store = store;
        this.coordination = coordination;
        this.heapBytes = heapBytes;
    }

    /** Reads the job file in pieces: that of a million splits would not fit into the master's memory. */
    JobCommand readSplits(StoreJob job) {
        SplitHosts hosts = new SplitHosts(job.submission().mapTasks());
        try (InputStream file = new BufferedInputStream(
                new StoreStream(store.open(job.submission().jobFile())), PIECE)) {
            Wire.of(JobFile.Splits.class)
                    .decodeInPieces(file, PIECE, MAX_SPLIT_BYTES, piece -> hosts.add(piece.splits()));
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, ErrorCode.STORE_UNREACHABLE, "The job file cannot be read: " + e, e);
        }
        return new JobCommand.SplitsKnown(job.id(), hosts.all());
    }

    JobCommand reserve(StoreJob job) {
        List<Reservation> reservations = job.inStore().stream()
                .map(output -> new Reservation(
                        StoreUri.path(output.uri()),
                        output.overwrite(),
                        output.kept(),
                        output.singleFile() ? OutputKind.FILE : OutputKind.DIRECTORY))
                .toList();
        return attempt(job, OutputStep.RESERVED, transactions -> {
            FaultPoint.STORE_RESERVING.reached();
            transactions.reserve(job.id(), job.submission().user(), reservations);
            FaultPoint.STORE_RESERVED.reached();
        });
    }

    JobCommand prepare(StoreJob job) {
        return attempt(job, OutputStep.PREPARED, transactions -> {
            FaultPoint.STORE_PREPARING.reached();
            List<OutputTarget> outputs = job.submission().outputs();
            List<List<SealedFile>> written = sealedFiles(job);
            for (int i = 0; i < outputs.size(); i++) {
                if (outputs.get(i).inStore()) {
                    requireNoArrival(job, i);
                    List<SealedFile> files = written.get(i);
                    if (!outputs.get(i).singleFile()) {
                        files.add(success(job, outputs.get(i), files, transactions));
                    }
                    transactions.prepare(job.id(), StoreUri.path(outputs.get(i).uri()), files);
                    FaultPoint.STORE_OUTPUT_PREPARED.reached();
                }
            }
            FaultPoint.STORE_PREPARED.reached();
        });
    }

    private void requireNoArrival(StoreJob job, int output) {
        try {
            ListedOutput.requireUnchanged(job.submission().settings(), output, uri -> new RondoStorage(store));
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, ErrorCode.STORE_UNREACHABLE, "An output cannot be listed: " + e, e);
        }
    }

    /** The files of each output. Of a million manifests, the counters alone would take a gigabyte. */
    private List<List<SealedFile>> sealedFiles(StoreJob job) {
        List<List<SealedFile>> files = new ArrayList<>();
        job.submission().outputs().forEach(output -> files.add(new ArrayList<>()));
        AtomicLong bytes = new AtomicLong();
        StalePartitions stale = new StalePartitions();
        for (ChunkRef ref : job.manifests()) {
            TaskManifest.checkLength(ref);
            requireMemory(bytes.get() + ref.length());
            TaskManifest.read(ref, store::readChunk, piece -> {
                stale.add(piece);
                for (TaskManifest.OutputFiles output : piece.outputs()) {
                    files.get(output.output()).addAll(output.sealed());
                    bytes.addAndGet(output.sealed().stream()
                            .mapToLong(StoreEffects::memory)
                            .sum());
                }
                requireMemory(bytes.get());
            });
        }
        stale.requireNone();
        return files;
    }

    private void requireMemory(long bytes) {
        if (bytes > heapBytes / 2) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "job-too-large",
                    "The master has no memory for the list of the job's files. Write fewer files, or give the"
                            + " masters more with RONDO_HEAP_MB.");
        }
    }

    private static long memory(SealedFile file) {
        return ENTRY_BYTES
                + TextMemory.of(file.name())
                + file.chunks().stream()
                        .mapToLong(
                                chunk -> ENTRY_BYTES + TextMemory.of(chunk.id().writerId()))
                        .sum();
    }

    private static SealedFile success(
            StoreJob job, OutputTarget output, List<SealedFile> files, OutputTransactions transactions) {
        if (!output.successList() && files.stream().map(SealedFile::name).noneMatch(SuccessFile::needsList)) {
            return new SealedFile(SuccessFile.NAME, 0, 0, List.of());
        }
        List<SuccessFile.Part> parts = files.stream()
                .map(file -> new SuccessFile.Part(file.name(), file.length(), file.crc()))
                .toList();
        try (UnpublishedFile file = transactions.write(job.id(), SuccessFile.NAME)) {
            SuccessFile.write(job.id(), job.submission().submission(), parts, job.counters(), file::write);
            return file.finish();
        } catch (IOException e) {
            throw new RondoException(
                    ErrorKind.RETRYABLE, ErrorCode.STORE_UNREACHABLE, "_SUCCESS cannot be written: " + e, e);
        }
    }

    /** Publishes and decides in one transaction. If the reply is lost, the decision's cell tells the result. */
    JobCommand publish(StoreJob job, Term term) {
        Guard guard = new Guard(List.of(
                new Condition.EpochIs(Role.JOBMASTER.label(), term.epoch()),
                new Condition.WriteOnce(JobCore.cell(job.id()), JobCore.cellValue(true))));
        try {
            FaultPoint.STORE_PUBLISHING.reached();
            boolean published =
                    store.transactions().publish(job.id(), job.submission().user(), guard);
            FaultPoint.STORE_PUBLISHED.reached();
            if (published) {
                return new JobCommand.DecisionKnown(job.id(), true);
            }
        } catch (RondoException e) {
            return failed(job, e);
        }
        return readDecision(job.id())
                .map(commit -> (JobCommand) new JobCommand.DecisionKnown(job.id(), commit))
                .orElseThrow(() -> RondoException.retryable(ErrorCode.NOT_LEADER, ""));
    }

    /** Such a master's store ends with its process, and may refuse its outputs, so it publishes before the decision. */
    JobCommand propose(StoreJob job, boolean commit, ExternalDecisions decisions, Term term) {
        if (commit && !job.inStore().isEmpty() && publish(job, term) instanceof JobCommand.StoreFailed refusal) {
            return refusal;
        }
        try {
            return new JobCommand.DecisionKnown(job.id(), decisions.decide(job.submission(), commit, job.counters()));
        } catch (RondoException e) {
            return failed(job, e);
        }
    }

    void forgetDecision(String job) {
        coordination.forgetOnce(JobCore.cell(job));
    }

    Optional<Boolean> readDecision(String job) {
        return coordination.readOnce(JobCore.cell(job)).map(value -> Arrays.equals(value, JobCore.cellValue(true)));
    }

    JobCommand finish(StoreJob job) {
        FaultPoint.STORE_FINISHING.reached();
        store.transactions().finish(job.id());
        FaultPoint.STORE_FINISHED.reached();
        ArtifactCleanup.tryDelete(store, job.submission().jobFile(), false);
        return new JobCommand.StoreDone(job.id(), OutputStep.CLEANED);
    }

    /** Removes what a job that was set aside may have left: a transaction, its job file and its decision. */
    JobCommand remove(StoreJob job) {
        store.transactions().finish(job.id());
        if (job.submission() != null && job.submission().jobFile() != null) {
            ArtifactCleanup.tryDelete(store, job.submission().jobFile(), false);
        }
        forgetDecision(job.id());
        return new JobCommand.Removed(job.id());
    }

    private interface Step {
        void run(OutputTransactions transactions);
    }

    private JobCommand attempt(StoreJob job, OutputStep step, Step work) {
        try {
            work.run(store.transactions());
            return new JobCommand.StoreDone(job.id(), step);
        } catch (RondoException e) {
            return failed(job, e);
        }
    }

    /** Throws a passing failure, so that the effect is repeated. Any other failure is the store's refusal. */
    private static JobCommand failed(StoreJob job, RondoException e) {
        if (e.kind() == ErrorKind.RETRYABLE) {
            throw e;
        }
        return new JobCommand.StoreFailed(job.id(), e.kind(), e.code(), e.getMessage());
    }
}
