package io.rondo.minicluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.RequestStamp;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.transfer.InProcessBulkNetwork;
import io.rondo.dfs.client.FileStore;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.QueueProtocol.ChangeQueues;
import io.rondo.jobmaster.client.protocol.QueueRule;
import io.rondo.testing.fault.InterceptedNetwork;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real clients and daemons, over a network that holds back the first copy of a request. */
@Tag("full")
class LateRequestsTest {
    private static Stalling network;
    private static MiniCluster cluster;

    private static final class Stalling implements InterceptedNetwork {
        private final RpcNetwork real = new InProcessNetwork();
        private volatile Class<?> stallsNext;
        private volatile Supplier<CompletableFuture<?>> stalled;

        @Override
        public RpcNetwork network() {
            return real;
        }

        @Override
        public <A> CompletableFuture<A> intercept(
                RpcMethod<?, A> method, Object request, RequestStamp stamp, Supplier<CompletableFuture<A>> send) {
            Object inner = request instanceof NamespaceRequest.AsUser as ? as.request() : request;
            if (inner.getClass() == stallsNext && stamp.ticket() != RequestStamp.NO_TICKET) {
                stallsNext = null;
                stalled = send::get;
                return CompletableFuture.failedFuture(
                        RondoException.retryable(ErrorCode.DEADLINE_EXCEEDED, "stalled by the test"));
            }
            return send.get();
        }

        /** Lets the stalled copy arrive, and returns the code of its refusal. */
        String deliver() {
            return assertThrows(RondoException.class, () -> RpcClient.result(stalled.get()))
                    .code();
        }
    }

    @BeforeAll
    static void start() {
        network = new Stalling();
        InProcessBulkNetwork bulk = new InProcessBulkNetwork();
        cluster = MiniCluster.start(
                MiniClusterSettings.small(),
                new Networks(role -> network, role -> bulk, new Address(Address.IN_PROCESS, 0)));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aRefusedReplaceDoesNotEmptyTheFileLater() throws IOException {
        FileStore store = cluster.store();
        try (var out = store.create("/t/cur", false)) {
            out.write(new byte[7], 0, 7);
        }
        network.stallsNext = NamespaceRequest.Replace.class;
        RondoException refusal = assertThrows(RondoException.class, () -> store.replace("/t/new", "/t/cur"));
        assertEquals("no-such-path", refusal.code());
        assertEquals("no-such-path", network.deliver());
        store.create("/t/new", false).close();
        assertEquals("outcome-unknown", network.deliver());
        assertEquals(7, store.status("/t/cur").orElseThrow().length());
    }

    @Test
    void safeModeDoesNotComeBack() {
        FileStore store = cluster.store();
        network.stallsNext = NamespaceRequest.SafeMode.class;
        store.setSafeMode(true);
        store.setSafeMode(false);
        assertEquals("outcome-unknown", network.deliver());
        assertFalse(store.safeMode());
    }

    @Test
    void aRemovedQueueDoesNotComeBack() {
        JobClient jobs = cluster.protocols().jobs();
        network.stallsNext = ChangeQueues.class;
        jobs.changeQueues(new ChangeQueues(List.of(new QueueRule("team", 2, null, null, "*")), List.of(), false));
        jobs.changeQueues(new ChangeQueues(List.of(), List.of("team"), false));
        assertEquals("outcome-unknown", network.deliver());
        assertTrue(
                jobs.queues().queues().stream().noneMatch(queue -> queue.name().equals("team")));
    }
}
