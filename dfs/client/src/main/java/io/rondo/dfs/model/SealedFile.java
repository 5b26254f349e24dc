package io.rondo.dfs.model;

import java.util.List;

/** An entry of a manifest: a file's path within the output directory, its length, CRC32C and chunks in order. */
public record SealedFile(String name, long length, int crc, List<ChunkRef> chunks) {
    public SealedFile {
        chunks = List.copyOf(chunks);
    }
}
