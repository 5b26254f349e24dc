package io.rondo.worker.attempt;

import io.rondo.api.Emitter;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordWriter;
import io.rondo.base.config.SettingKey;
import io.rondo.base.fault.FaultPoint;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.client.OutputTransactions.UnpublishedFile;
import io.rondo.dfs.model.SealedFile;
import io.rondo.dfs.storage.Storages;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.TaskManifest.OutputFiles;
import io.rondo.jobmaster.client.protocol.TaskManifest.PrivateFile;
import io.rondo.plan.compress.CompressedOutput;
import io.rondo.plan.graph.OutputPlan;
import io.rondo.plan.storage.OutputStorage;
import io.rondo.worker.commit.ForeignOutput;
import io.rondo.worker.resources.AttemptTimer;
import io.rondo.worker.resources.AttemptTimer.Work;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The private files of an attempt: one for each main output, opened at the start, and one for each named output, opened
 * when it is first used. {@link #prepare} makes them durable and gives a manifest; files without a manifest are never
 * published.
 */
final class AttemptOutputs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AttemptOutputs.class);

    private final AttemptId id;
    private final JobSubmission submission;
    private final List<OutputPlan<?, ?>> plans;
    private final FileStore store;
    private final Storages storages;
    private final AttemptTimer timer;
    private final Map<Integer, OpenOutput> open = new LinkedHashMap<>();
    /** Open files and writers, the last first. A writer may hold memory outside the heap, so all are closed. */
    private final Deque<Closeable> parts = new ArrayDeque<>();

    /** Gives the name of the file in each output, without a suffix. */
    private final IntFunction<String> partNames;

    private boolean ended;

    AttemptOutputs(
            AttemptId id,
            IntFunction<String> partNames,
            JobSubmission submission,
            List<OutputPlan<?, ?>> plans,
            FileStore store,
            Storages storages,
            AttemptTimer timer) {
        this.timer = timer;
        this.id = id;
        this.partNames = partNames;
        this.submission = submission;
        this.plans = plans;
        this.store = store;
        this.storages = storages;
    }

    /** One open file and its writer. */
    private record OpenOutput(RecordWriter<Object, Object> writer, PrivateOutputFile file) {}

    /** A private file whose length and checksum are known once it is closed. */
    private interface PrivateOutputFile extends OutputFile {
        OutputFiles result(int output);
    }

    /** Opens the file in a main output, so that an attempt without records leaves an empty one. */
    Emitter<Object, Object> main(int index) throws IOException {
        RecordWriter<Object, Object> writer = output(index).writer();
        if (open.size() == 1) {
            FaultPoint.ATTEMPT_WRITING.reached();
        }
        return (key, value) -> {
            try {
                writer.write(key, value);
            } catch (IOException e) {
                throw new UncheckedIOException("the output cannot be written: " + e.getMessage(), e);
            }
        };
    }

    @SuppressWarnings("unchecked")
    <K, V> Emitter<K, V> named(String name) {
        for (int i = 0; i < plans.size(); i++) {
            if (plans.get(i).name().equals(name) && !plans.get(i).main()) {
                int output = i;
                return (key, value) -> {
                    try {
                        output(output).writer().write(key, value);
                    } catch (IOException e) {
                        throw new UncheckedIOException(
                                "the output " + name + " cannot be written: " + e.getMessage(), e);
                    }
                };
            }
        }
        throw OutputPlan.unknown(name);
    }

    @SuppressWarnings("unchecked")
    private OpenOutput output(int index) throws IOException {
        OpenOutput present = open.get(index);
        if (present != null) {
            return present;
        }
        OutputTarget target = submission.outputs().get(index);
        OutputFormat<Object, Object> format = CompressedOutput.bySetting(
                ((OutputPlan<Object, Object>) plans.get(index)).format(),
                submission.settings().getOrDefault(SettingKey.OUTPUT_COMPRESSION.key(), "none"));
        String name = partNames.apply(index) + format.suffix();
        PrivateOutputFile file = target.inStore() ? inStore(name) : foreign(target, name);
        parts.push(file);
        RecordWriter<Object, Object> writer = format.open(new TimedOutputFile(untilEnded(file), timer));
        parts.push(writer);
        OpenOutput output = new OpenOutput(writer, file);
        open.put(index, output);
        return output;
    }

    /** Discards the bytes that a writer still writes when it is closed after a failure. */
    private OutputFile untilEnded(OutputFile file) {
        return new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                if (!ended) {
                    file.write(source, offset, length);
                }
            }

            @Override
            public void close() throws IOException {
                file.close();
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
                if (sealed == null && !ended) {
                    sealed = file.finish();
                }
                file.close();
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
        String uri = new ForeignOutput(storage, target, owner).privateFile(id, name);
        storage.deleteTree(uri); // may be left over from a crash of this attempt
        OutputFile file = storage.create(uri);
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
                return new OutputFiles(
                        output, List.of(), List.of(new PrivateFile(name, uri, length, (int) crc.getValue())));
            }
        };
    }

    /** Makes all files durable and lists them. */
    TaskManifest prepare(Map<String, Long> counters) throws IOException {
        timer.switchTo(Work.WRITING);
        List<OutputFiles> files = new ArrayList<>();
        for (Map.Entry<Integer, OpenOutput> entry : open.entrySet()) {
            entry.getValue().writer().close();
            files.add(entry.getValue().file().result(entry.getKey()));
        }
        ended = true;
        FaultPoint.ATTEMPT_SEALED.reached();
        return new TaskManifest(id, files, counters);
    }

    /** Closes all files if they were not prepared; failures to close are only logged. */
    @Override
    public void close() {
        if (ended) {
            return;
        }
        ended = true;
        for (Closeable part : parts) {
            try {
                part.close();
            } catch (Exception | Error e) {
                LOG.debug("{}: a file that is given up does not close: {}", id, e.toString());
            }
        }
    }
}
