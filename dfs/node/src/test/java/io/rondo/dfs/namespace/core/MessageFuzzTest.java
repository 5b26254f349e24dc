package io.rondo.dfs.namespace.core;

import io.rondo.base.wire.Wire;
import io.rondo.base.wire.WireException;
import io.rondo.dfs.client.ClusterProtocol;
import io.rondo.dfs.protocol.ChunkRequest;
import io.rondo.dfs.protocol.Manifest;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.StorageReply;
import io.rondo.dfs.protocol.StorageRequest;
import io.rondo.testing.fuzz.DecoderFuzz;
import io.rondo.testing.fuzz.RandomMessages;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mutated bytes of all types that the store reads from connections, journals and chunks are decoded or refused. */
class MessageFuzzTest {
    private static final int GOOD = 200;

    @ParameterizedTest
    @ValueSource(
            classes = {
                NamespaceRequest.class,
                NamespaceReply.class,
                StorageRequest.class,
                StorageReply.class,
                ChunkRequest.class,
                ChunkRequest.Stored.class,
                ClusterProtocol.ClusterView.class,
                Manifest.class,
                NamespaceRecord.class,
                LegacyNamespaceSnapshot.class
            })
    @Tag("full")
    void mutatedMessagesAreDecodedOrRefused(Class<?> type) throws Exception {
        fuzz(type);
    }

    private static <T> void fuzz(Class<T> type) throws Exception {
        Wire<T> wire = Wire.of(type);
        RandomMessages messages = new RandomMessages(5);
        List<byte[]> good = new ArrayList<>();
        for (int i = 0; i < GOOD; i++) {
            good.add(wire.encode(messages.next(type)));
        }
        DecoderFuzz.run(type.getSimpleName(), good, wire::decode, List.of(WireException.class));
    }
}
