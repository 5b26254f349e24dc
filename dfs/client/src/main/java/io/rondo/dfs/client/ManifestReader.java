package io.rondo.dfs.client;

import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.Manifest;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Function;

/**
 * Reads the manifests of sealed directories. Caches the last one, as a job opens one file after another of the same
 * directory, and each time would read the list of all files. The cache cannot be out of date: the namespace leader is
 * asked for the manifest's chunks each time, and chunks are immutable. Thread-safe.
 */
final class ManifestReader {
    private final Function<ChunkRef, byte[]> chunks;
    private volatile Cached cached = new Cached(List.of(), new SealedTree(List.of()));

    /** @param chunks reads a complete chunk */
    ManifestReader(Function<ChunkRef, byte[]> chunks) {
        this.chunks = chunks;
    }

    private record Cached(List<ChunkRef> manifest, SealedTree files) {}

    SealedTree read(List<ChunkRef> manifest) {
        Cached last = cached;
        if (!manifest.isEmpty() && last.manifest().equals(manifest)) {
            return last.files();
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        manifest.forEach(chunk -> bytes.writeBytes(chunks.apply(chunk)));
        SealedTree files =
                new SealedTree(Manifest.WIRE.decode(bytes.toByteArray()).files());
        cached = new Cached(List.copyOf(manifest), files);
        return files;
    }
}
