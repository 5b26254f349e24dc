package io.rondo.dfs.protocol;

import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkId;
import java.util.List;

/** Requests to storage nodes over bulk transfer. */
public sealed interface ChunkRequest
        permits ChunkRequest.Put,
                ChunkRequest.Get,
                ChunkRequest.Locate,
                ChunkRequest.Verify,
                ChunkRequest.WithToken,
                ChunkRequest.PutSeveral {
    ChunkId id();

    /**
     * Stores a chunk, whose bytes follow; answered with {@link Stored}. {@code ownersVersion} is that of the writer's
     * slot table: a node that knows a later one refuses, as the writer may not know a new owner.
     */
    record Put(ChunkId id, long ownersVersion) implements ChunkRequest {}

    /**
     * Like {@link Put}, for small chunks of one slot, whose bytes follow one after the other. The answer describes all the
     * bytes. Tokens do not allow this, since each is for one writer id.
     */
    record PutSeveral(List<Part> parts, long ownersVersion) implements ChunkRequest {
        public PutSeveral {
            List<Part> all = parts;
            if (all.isEmpty()
                    || all.stream()
                            .anyMatch(part -> part.length() < 1
                                    || part.id().slot() != all.get(0).id().slot())) {
                throw RondoException.user("bad-request", "The chunks of one write need bytes, and the same slot.");
            }
        }

        @Override
        public ChunkId id() {
            return parts.get(0).id();
        }
    }

    record Part(ChunkId id, int length) {}

    /** Reads a range of a chunk, which is verified. */
    record Get(ChunkId id, long offset, long length) implements ChunkRequest {}

    /** Answered with the path of the chunk's file in UTF-8, for short-circuit reads. */
    record Locate(ChunkId id) implements ChunkRequest {}

    /** Reads and verifies the whole chunk; answered with {@link Stored}. */
    record Verify(ChunkId id) implements ChunkRequest {}

    /** A request of a client or task with a certificate. */
    record WithToken(ChunkToken token, ChunkRequest request) implements ChunkRequest {
        @Override
        public ChunkId id() {
            return request.id();
        }
    }

    /** The length and checksum of a durable replica. */
    record Stored(long length, int crc) {}
}
