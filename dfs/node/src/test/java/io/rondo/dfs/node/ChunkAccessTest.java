package io.rondo.dfs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Caller;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.security.AccessControl;
import io.rondo.base.transfer.BulkHandler;
import io.rondo.base.transfer.BulkSink;
import io.rondo.base.transfer.BulkSource;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.namespace.ChunkTokenKeys;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.testing.clock.ManualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a task with a certificate may do without a token. */
class ChunkAccessTest {
    private static final Wire<ChunkRequest> REQUEST = Wire.of(ChunkRequest.class);
    private static final Caller TASK = new Caller(PeerRole.TASK, "j1-12", "eve", "1", "127.0.0.1", () -> false);
    private static final BulkSource CONTENT = new BulkSource.Memory(ByteBuffer.allocate(1));

    private static final class AnyChunk implements BulkHandler {
        @Override
        public BulkSource read(byte[] request, Caller caller) {
            return CONTENT;
        }

        @Override
        public BulkSink write(byte[] request, Caller caller) {
            throw new AssertionError("the write was let through");
        }
    }

    private final ChunkTokenKeys keys = new ChunkTokenKeys(new ManualClock());
    private final ChunkAccess access = new ChunkAccess(new AnyChunk(), id -> false, AccessControl.NONE, keys, List::of);

    private static List<byte[]> reads(String writerId) {
        ChunkId id = new ChunkId(writerId, 0, 1, 1);
        return Stream.<ChunkRequest>of(
                        new ChunkRequest.Get(id, 0, 1), new ChunkRequest.Verify(id), new ChunkRequest.Locate(id))
                .map(REQUEST::encode)
                .toList();
    }

    @Test
    void itReadsTheChunksOfItsOwnJobButWritesNone() throws IOException {
        for (byte[] read : reads("tj1-12")) {
            assertEquals(CONTENT, access.read(read, TASK));
        }
        byte[] put = REQUEST.encode(new ChunkRequest.Put(new ChunkId("tj1-12", 0, 1, 1), 1));
        assertEquals(
                "bad-chunk-token",
                assertThrows(RondoException.class, () -> access.write(put, TASK))
                        .code());
    }

    @Test
    void theTokenOfOneFileDoesNotAllowAWriteOfSeveral() {
        ChunkRequest several = new ChunkRequest.PutSeveral(
                List.of(
                        new ChunkRequest.Part(new ChunkId("i1", 0, 1, 1), 1),
                        new ChunkRequest.Part(new ChunkId("i2", 0, 2, 1), 1)),
                1);
        byte[] put = REQUEST.encode(new ChunkRequest.WithToken(keys.sign(TASK.principal(), "i1", true), several));
        assertEquals(
                "bad-chunk-token",
                assertThrows(RondoException.class, () -> access.write(put, TASK))
                        .code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"tj1-13", "tj2-12", "tj1-1", "tj1-120", "i12"})
    void itReadsNoChunkOfAnotherJobOrOfAFile(String writerId) {
        for (byte[] read : reads(writerId)) {
            assertEquals(
                    "bad-chunk-token",
                    assertThrows(RondoException.class, () -> access.read(read, TASK))
                            .code());
        }
    }
}
