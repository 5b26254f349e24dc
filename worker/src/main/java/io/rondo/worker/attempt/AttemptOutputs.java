package io.rondo.worker.attempt;

import io.rondo.api.Emitter;
import io.rondo.api.io.OutputFile;
import io.rondo.base.config.SettingKey;
import io.rondo.base.fault.FaultPoint;
import io.rondo.commit.output.DiskWaits;
import io.rondo.commit.output.ForeignOutput;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.OutputTransactions.UnpublishedFile;
import io.rondo.dfs.model.Kept;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.storage.Storages;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.storage.BucketLayout;
import io.rondo.engine.data.storage.BucketStorage;
import io.rondo.engine.data.storage.BucketStorage.PendingFile;
import io.rondo.engine.data.storage.HiddenNames;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.executed.io.OutputHost;
import io.rondo.engine.executed.io.ReplacedPartitions;
import io.rondo.engine.executed.io.TaskOutputs;
import io.rondo.engine.executed.resources.AttemptTimer.Work;
import io.rondo.engine.planned.io.EarlierFiles;
import io.rondo.engine.planned.io.Partitions;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.StageNumbers;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.TaskManifest.OutputFiles;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an attempt writes: private files in the store or beside a foreign output, pending uploads, and records for sinks.
 * {@link #prepare} makes them durable and gives a manifest; nothing is published without a manifest.
 */
final class AttemptOutputs implements OutputHost, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AttemptOutputs.class);

    /** A file up to this size is closed while the next ones are written. A larger one would hold too much memory. */
    private static final int SMALL_FILE_BYTES = 256 << 10;

    /** A server that is down takes minutes to fail each abort. */
    private static final int MAX_FAILED_ABORTS_IN_A_ROW = 3;

    private final RunningAttempt attempt;
    private final AttemptId id;
    private final JobSubmission submission;
    private final JobPlan plan;
    private final FileStore store;
    private final Storages storages;
    private final Path scratch;
    private final TaskOutputs writers;

    private final DiskWaits closing = new DiskWaits();
    /** One for each closed file, by the turn in which its writer closed it: the disk's order differs between runs. */
    private final Map<Integer, OutputFiles> files = new ConcurrentSkipListMap<>();

    /** Aborts the uploads if the attempt gives up, which may be after its job was cleaned. */
    private final List<DiskWaits.Step> aborts = new ArrayList<>();

    /** The outputs to which it adds files, if the job keeps a list beside them. */
    private final BitSet filled = new BitSet();

    private int created;
    private int turns;
    private boolean writing;
    private volatile boolean ended;

    AttemptOutputs(
            RunningAttempt attempt,
            StageGraph graph,
            JobSubmission submission,
            FileStore store,
            Storages storages,
            Path scratch) {
        this.attempt = attempt;
        this.id = attempt.id();
        this.submission = submission;
        this.plan = graph.plan();
        this.store = store;
        this.storages = storages;
        this.scratch = scratch;
        this.writers = new TaskOutputs(graph, new StageNumbers(graph).stage(id.stage()), id.task(), this);
    }

    /** A private file whose length and checksum are known once it is closed. */
    private interface PrivateOutputFile extends OutputFile {
        OutputFiles result(int output);
    }

    /** Opens a main output. */
    Emitter<Object, Object> main(int index) throws IOException {
        Emitter<Object, Object> emitter = writers.open(index);
        if (!writing) {
            writing = true;
            FaultPoint.ATTEMPT_WRITING.reached();
        }
        return emitter;
    }

    /** Takes batches for a main output that is open. */
    Optional<BatchWriter> batches(int index) {
        return writers.batches(index);
    }

    <K, V> Emitter<K, V> named(String name) {
        return writers.named(name);
    }

    @Override
    public String job() {
        return submission.uniqueName(id.job());
    }

    @Override
    public int attempt() {
        return id.attempt() + 1;
    }

    @Override
    public String compression() {
        return submission.settings().getOrDefault(SettingKey.OUTPUT_COMPRESSION.key(), "none");
    }

    @Override
    public Path scratch() throws IOException {
        return Files.createDirectories(scratch);
    }

    @Override
    public void progress() {
        attempt.checkCancelled();
    }

    @Override
    public OutputFile create(int output, String path) throws IOException {
        OutputTarget target = submission.outputs().get(output);
        if (target.kept() == Kept.ALL
                && submission.outputs().stream().anyMatch(other -> other.uri().endsWith(".rondo-" + HiddenNames.IDS))) {
            filled.set(output);
        }
        return new TimedOutputFile(listed(output, privateFile(target, path)), attempt.timer());
    }

    @Override
    public Map<String, String> settings() {
        return submission.settings();
    }

    @Override
    public Partitions partitions(int output) {
        String uri = submission.outputs().get(output).uri();
        return new EarlierFiles(
                storages.of(uri), uri, plan.outputs().get(output).files().orElseThrow(), compression());
    }

    @Override
    public boolean adds(int output) {
        return submission.outputs().get(output).kept().any();
    }

    private PrivateOutputFile privateFile(OutputTarget target, String path) throws IOException {
        if (!target.inStore() && storages.of(target.uri()) instanceof BucketStorage bucket) {
            if (target.singleFile()) {
                return pending(
                        bucket,
                        target.uri(),
                        target.uri().substring(target.uri().lastIndexOf('/') + 1));
            }
            String unique = BucketLayout.uniquePath(path, submission.submission());
            return pending(bucket, bucket.resolve(target.uri(), unique), unique);
        }
        String name = target.kept().any() ? BucketLayout.tagged(path, submission.submission()) : path;
        return target.inStore() ? inStore(name) : foreign(target, name);
    }

    /**
     * Lists the file when it is closed. Discards the bytes that a writer still writes when it is closed after a
     * failure.
     */
    private OutputFile listed(int output, PrivateOutputFile file) {
        return new OutputFile() {
            private long written;
            private boolean closed;

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                if (!ended) {
                    written += length;
                    file.write(source, offset, length);
                }
            }

            @Override
            public void close() throws IOException {
                if (closed) {
                    return;
                }
                closed = true;
                int turn = turns++;
                if (ended) {
                    file.close();
                } else if (written > SMALL_FILE_BYTES) {
                    closing.runHere(() -> closeNow(turn));
                } else {
                    closing.start(() -> closeNow(turn));
                }
            }

            private void closeNow(int turn) throws IOException {
                file.close();
                if (!ended) {
                    files.put(turn, file.result(output));
                }
            }
        };
    }

    private PrivateOutputFile inStore(String name) {
        UnpublishedFile file = store.transactions().write(id.job(), name);
        return new PrivateOutputFile() {
            private SealedFile sealed;

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                file.write(source, offset, length);
            }

            @Override
            public void close() throws IOException {
                try (file) {
                    sealed = ended ? null : file.finish();
                }
            }

            @Override
            public OutputFiles result(int output) {
                return new OutputFiles(output, List.of(sealed), List.of());
            }
        };
    }

    private PrivateOutputFile foreign(OutputTarget target, String name) throws IOException {
        OutputStorage storage = storages.output(target.uri());
        ForeignOutput.Owner owner = new ForeignOutput.Owner(submission.submission(), id.job());
        String uri = new ForeignOutput(storage, target, owner).privateFile(id, String.valueOf(created++));
        storage.deleteTree(uri); // may be left over from a crash of this attempt
        return measured(storage.create(uri), (length, crc) -> new PrivateFile(name, uri, length, crc));
    }

    private PrivateOutputFile pending(BucketStorage bucket, String uri, String name) throws IOException {
        PendingFile file = bucket.beginUpload(uri);
        aborts.add(() -> bucket.abort(file.upload()));
        return measured(
                file,
                (length, crc) ->
                        new PrivateFile(name, uri, length, crc, file.upload().id(), file.parts()));
    }

    private interface Description {
        PrivateFile of(long length, int crc);
    }

    private static PrivateOutputFile measured(OutputFile file, Description description) {
        CRC32C crc = new CRC32C();
        return new PrivateOutputFile() {
            private long length;

            @Override
            public void write(byte[] source, int offset, int count) throws IOException {
                crc.update(source, offset, count);
                length += count;
                file.write(source, offset, count);
            }

            @Override
            public void close() throws IOException {
                file.close();
            }

            @Override
            public OutputFiles result(int output) {
                return new OutputFiles(output, List.of(), List.of(description.of(length, (int) crc.getValue())));
            }
        };
    }

    /** Makes all files durable and lists them.  */
    TaskManifest prepare(Map<String, Long> counters) throws IOException {
        attempt.timer().switchTo(Work.WRITING);
        Map<Integer, String> receipts = writers.prepare();
        filled.stream().forEach(output -> counters.put(CounterNames.FILLED + output, 1L));
        ReplacedPartitions.Siblings siblings = writers.siblings();
        closing.await();
        ended = true;
        aborts.clear();
        FaultPoint.ATTEMPT_SEALED.reached();
        return new TaskManifest(
                id, List.copyOf(files.values()), counters, receipts, siblings.outdated(), siblings.replaced());
    }

    /** Closes all files if they were not prepared; failures to close are only logged. */
    @Override
    public void close() {
        ended = true;
        try (closing) {
            writers.close();
        } catch (Exception | Error e) {
            LOG.debug("{}: a file that is given up does not close: {}", id, e.toString());
        }
        abortUploads();
    }

    private void abortUploads() {
        boolean interrupted = Thread.interrupted(); // as a cancelled attempt is, which could send no request
        try {
            int failedInARow = 0;
            for (int i = 0; i < aborts.size() && failedInARow < MAX_FAILED_ABORTS_IN_A_ROW; i++) {
                try {
                    aborts.get(i).run();
                    failedInARow = 0;
                } catch (IOException | RuntimeException e) {
                    failedInARow++;
                    LOG.debug("{}: an upload is left for the job's cleaning: {}", id, e.toString());
                }
            }
        } finally {
            aborts.clear();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
