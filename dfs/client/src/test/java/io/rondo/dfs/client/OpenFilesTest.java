package io.rondo.dfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.dfs.chunk.ChunkClient;
import io.rondo.dfs.chunk.SlotTableCache;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
    private final BlockingQueue<NamespaceRequest> asked = new LinkedBlockingQueue<>();
    private final InProcessNetwork network = new InProcessNetwork();
    private final InProcessBulkNetwork bulk = new InProcessBulkNetwork();

    @AfterEach
    void close() {
        network.close();
        bulk.close();
    }

    private static PathStatus file(long inode) {
        return new PathStatus("/f" + inode, inode, 1, false, 0, 1, 64, 0, 0, "me", "me", 0644);
    }

    private static NamespaceRequest keep(long inode) {
        return new NamespaceRequest.KeepOpen(inode, 1);
    }

    private NamespaceReply answer(NamespaceRequest request) {
        NamespaceRequest asUser = ((NamespaceRequest.AsUser) request).request();
        asked.add(asUser);
        if (asUser.equals(keep(5))) {
            throw RondoException.user("writer-replaced", "gone");
        }
        return new NamespaceReply.Done(true);
    }

    @Test
    void noTimerKeepsAClosedClient() {
        OpenFiles open = new OpenFiles(asked::add, OpenFiles.PERIOD);
        open.add(file(7));
        open.close();
        WeakReference<OpenFiles> closed = new WeakReference<>(open);
        open = null;
        System.gc();
        assertNull(closed.get());
    }

    @Test
    void anOutputThatWritesNothingGivesSignsUntilItIsClosed() throws InterruptedException {
        RpcServices services = new RpcServices()
                .on(NamespaceProtocol.CALL, (request, caller) -> CompletableFuture.completedFuture(answer(request)));
        Address leader =
                network.serve(new Address(Address.IN_PROCESS, 0), services).address();
        NamespaceClient namespace = new NamespaceClient(List.of(leader), network, Duration.ofSeconds(30));
        OpenFiles open = new OpenFiles(namespace::call, Duration.ofMillis(1));
        try (ChunkClient chunks = new ChunkClient(new SlotTableCache(known -> null), bulk, 1)) {
            ChunkedOutput silent = new ChunkedOutput(namespace, chunks, open, file(7), List.of());
            assertEquals(keep(7), asked.take());
            assertEquals(keep(7), asked.take());
            silent.close();
        }
        open.add(file(8));
        while (!asked.take().equals(keep(8))) {} // those of the first file end
        assertEquals(keep(8), asked.take());
        open.close();
    }

    @Test
    void aRefusalEndsNeitherThisWritersSignsNorThoseOfOthers() throws InterruptedException {
        OpenFiles open =
                new OpenFiles(request -> answer(new NamespaceRequest.AsUser(null, request)), Duration.ofMillis(1));
        synchronized (open) {
            open.add(file(5));
            open.add(file(6));
        }
        assertEquals(
                List.of(keep(5), keep(6), keep(5), keep(6)),
                List.of(asked.take(), asked.take(), asked.take(), asked.take()));
        open.close();
    }
}
