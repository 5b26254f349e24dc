package io.rondo.tests.simulation;

import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.SealedFile;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.TaskManifest;
import io.rondo.jobmaster.client.protocol.TaskManifest.OutputFiles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the files of an attempt of a stage that writes: one file of some chunks for each output, and a manifest, like
 * {@code AttemptOutputs}. Each chunk names its attempt, so that a reader notices a mixture.
 */
final class AttemptFiles {
    private static final int STRIPES = 1 << 20;
    private static final int MAX_CHUNKS = 2;

    private final SimulatedDaemon writer;
    private final StoreClient store;
    private final AttemptId attempt;
    private final JobSubmission submission;
    private final List<OutputFiles> written = new ArrayList<>();

    AttemptFiles(SimulatedDaemon writer, StoreClient store, AttemptId attempt, JobSubmission submission) {
        this.writer = writer;
        this.store = store;
        this.attempt = attempt;
        this.submission = submission;
    }

    static String name(AttemptId attempt) {
        return "part-" + attempt.stage() + "-" + (100_000 + attempt.task());
    }

    /** The content of a file's chunk. */
    static byte[] content(AttemptId attempt, int output, int chunk) {
        return (attempt + " " + output + " " + chunk + "\n").getBytes(StandardCharsets.US_ASCII);
    }

    private String writerId() {
        return "t" + attempt.job();
    }

    /** Writes all files and returns the reference of the manifest. */
    CompletableFuture<ChunkRef> prepare() {
        if (written.size() < submission.outputs().size()) {
            int output = written.size();
            int chunks = 1 + writer.simulation.below(MAX_CHUNKS);
            return file(output, writer.simulation.below(STRIPES), chunks, new ArrayList<>())
                    .thenCompose(file -> {
                        written.add(new OutputFiles(output, List.of(file), List.of()));
                        return prepare();
                    });
        }
        byte[] manifest = TaskManifest.WIRE.encode(new TaskManifest(attempt, written, Map.of()));
        return store.write(writerId(), writer.simulation.below(STRIPES), manifest);
    }

    private CompletableFuture<SealedFile> file(int output, int stripe, int most, List<ChunkRef> chunks) {
        if (chunks.size() == most) {
            long length = chunks.stream().mapToLong(ChunkRef::length).sum();
            return CompletableFuture.completedFuture(new SealedFile(name(attempt), length, 0, chunks));
        }
        return store.write(writerId(), stripe + chunks.size(), content(attempt, output, chunks.size()))
                .thenCompose(chunk -> {
                    chunks.add(chunk);
                    return file(output, stripe, most, chunks);
                });
    }
}
