package io.rondo.dfs.client;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Truncates files. Chunks are immutable, so if the new end is within a chunk, the part before it is written as a new
 * chunk, which replaces the old one by one record. Until then the file is unchanged. A client that dies before that
 * leaves the file open, with all its bytes.
 */
final class FileTruncation {
    private final NamespaceClient namespace;
    private final ChunkClient chunks;
    private final UnaryOperator<NamespaceReply.File> allChunks;

    /** @param allChunks adds the remaining chunks to a file whose reply contained only the first ones */
    FileTruncation(NamespaceClient namespace, ChunkClient chunks, UnaryOperator<NamespaceReply.File> allChunks) {
        this.namespace = namespace;
        this.chunks = chunks;
        this.allChunks = allChunks;
    }

    /** @param length the new length, less than the present one */
    void truncate(String path, long length) {
        NamespaceReply.File file = allChunks.apply(
                (NamespaceReply.File) namespace.call(new NamespaceRequest.Append(newRequestId(), path)));
        boolean done = false;
        List<ChunkRef> tail = List.of();
        try {
            int keep = 0;
            long rest = length;
            while (keep < file.chunks().size() && file.chunks().get(keep).length() <= rest) {
                rest -= file.chunks().get(keep++).length();
            }
            if (keep == file.chunks().size()) {
                throw RondoException.user("bad-length", path + " became shorter while it was being truncated.");
            }
            tail = rest == 0 ? List.of() : List.of(writeBeginning(file, keep, (int) rest));
            namespace.call(new NamespaceRequest.ReplaceTail(
                    newRequestId(), file.status().inode(), file.status().generation(), keep, tail));
            done = true;
        } finally {
            if (!done) {
                namespace.tryOnce(new NamespaceRequest.AddChunks(
                        newRequestId(),
                        file.status().inode(),
                        file.status().generation(),
                        file.chunks().size(),
                        List.of(),
                        true));
                tail.forEach(chunk -> namespace.tryOnce(new NamespaceRequest.DiscardChunks(
                        file.status().inode(), file.status().generation(), List.of(chunk.id()))));
            }
        }
    }

    private ChunkRef writeBeginning(NamespaceReply.File file, int index, int length) {
        byte[] old = chunks.readAll(file.chunks().get(index));
        return chunks.write("i" + file.status().inode(), index, old, length);
    }

    private static String newRequestId() {
        return UUID.randomUUID().toString();
    }
}
