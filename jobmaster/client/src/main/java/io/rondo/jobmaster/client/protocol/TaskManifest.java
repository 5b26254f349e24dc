package io.rondo.jobmaster.client.protocol;

import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.SealedFile;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What a prepared attempt has written, by output. Stored as a chunk of the job's transaction.
 *
 * @param receipts what the writers of sinks have returned
 * @param outdatedPartitions see {@link StalePartitions}
 * @param replacedPartitions likewise
 */
public record TaskManifest(
        AttemptId attempt,
        List<OutputFiles> outputs,
        Map<String, Long> counters,
        Map<Integer, String> receipts,
        List<String> outdatedPartitions,
        List<String> replacedPartitions) {
    /** The manifest of an attempt that has written only files. */
    public TaskManifest(AttemptId attempt, List<OutputFiles> outputs, Map<String, Long> counters) {
        this(attempt, outputs, counters, Map.of(), List.of(), List.of());
    }

    public static final Wire<TaskManifest> WIRE = Wire.of(TaskManifest.class);

    /** Enough for a file in each of the directories to which a task may write. */
    private static final int MAX_BYTES = 64 << 20;

    /** Enough for a file of some 100,000 chunks. */
    private static final int MAX_ELEMENT_BYTES = 4 << 20;

    private static final int PIECE_BYTES = 64 << 10;

    /** Throws USER {@code manifest-too-large} unless a manifest that a job's process has named may be read. */
    public static void checkLength(ChunkRef ref) {
        if (ref.length() < 0 || ref.length() > MAX_BYTES) {
            throw RondoException.user(
                    "manifest-too-large",
                    "The list of a task's files and chunks has " + ref.length() + " bytes, more than the limit of "
                            + MAX_BYTES + ". Use more tasks, or larger chunks.");
        }
    }

    /**
     * Reads a manifest in pieces, each with some of its files, counters and receipts: decoded, it takes many times its
     * bytes.
     */
    public static void read(ChunkRef ref, Function<ChunkRef, byte[]> chunks, Consumer<TaskManifest> pieces) {
        checkLength(ref);
        WIRE.decodeInPieces(new ByteArrayInputStream(chunks.apply(ref)), PIECE_BYTES, MAX_ELEMENT_BYTES, piece -> {
            pieces.accept(piece);
            return true;
        });
    }

    /** The files in Rondo's store that belong to an output. */
    public List<SealedFile> sealed(int output) {
        return files(output, OutputFiles::sealed);
    }

    /** The files on a foreign store that belong to an output. */
    public List<PrivateFile> files(int output) {
        return files(output, OutputFiles::files);
    }

    private <T> List<T> files(int output, Function<OutputFiles, List<T>> kind) {
        return outputs.stream()
                .filter(files -> files.output() == output)
                .flatMap(files -> kind.apply(files).stream())
                .toList();
    }

    /** The files of one output: sealed ones in Rondo's store, private ones elsewhere. */
    public record OutputFiles(int output, List<SealedFile> sealed, List<PrivateFile> files) {}

    /**
     * A file on a foreign store; {@code name} is its name after the publication.
     *
     * @param upload in a bucket, the id of the pending upload; else null
     * @param parts the ETags of that upload's parts
     */
    public record PrivateFile(String name, String uri, long length, int crc, String upload, List<String> parts) {
        /** A file on a file system. */
        public PrivateFile(String name, String uri, long length, int crc) {
            this(name, uri, length, crc, null, List.of());
        }
    }
}
