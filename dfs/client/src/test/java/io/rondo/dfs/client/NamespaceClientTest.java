package io.rondo.dfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NamespaceClientTest {
    private static final Address GONE = new Address(Address.IN_PROCESS, 999);
    private static final NamespaceRequest QUESTION = new NamespaceRequest.GetTable(-1);
    private static final NamespaceReply ANSWER = new NamespaceReply.Done(true);

    private final InProcessNetwork network = new InProcessNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    private Address namespace(Supplier<NamespaceReply> answer) {
        RpcServices services = new RpcServices()
                .on(NamespaceProtocol.CALL, (request, caller) -> CompletableFuture.completedFuture(answer.get()));
        return network.serve(new Address(Address.IN_PROCESS, 0), services).address();
    }

    @Test
    void findsTheNamespaceLeaderAfterAllFirstSeedsAreGone() {
        Address late = namespace(() -> ANSWER);
        AtomicInteger asked = new AtomicInteger();
        Supplier<List<Address>> seeds = () -> List.of(asked.incrementAndGet() < 3 ? GONE : late);
        NamespaceClient calls = new NamespaceClient(seeds, network, Duration.ofSeconds(30), UserIdentity.ofProcess());
        assertEquals(ANSWER, calls.call(QUESTION));
    }

    @Test
    void aCleanupReachesTheLeaderAlthoughAnotherCallHasJustFailedThere() {
        AtomicInteger asked = new AtomicInteger();
        Address leader = namespace(() -> {
            if (asked.incrementAndGet() == 2) {
                throw RondoException.retryable("busy", "Try again.");
            }
            return ANSWER;
        });
        NamespaceClient calls = new NamespaceClient(List.of(leader), network, Duration.ZERO);
        calls.call(QUESTION);
        assertThrows(RondoException.class, () -> calls.call(QUESTION));
        calls.tryOnce(QUESTION);
        assertEquals(3, asked.get());
    }

    /**
     * Each call fails at once and leaves the thread a permit that lets its next park return early, as a real call may.
     */
    private static RpcNetwork failing(AtomicInteger calls) {
        return new RpcNetwork() {
            @Override
            public RpcServer serve(Address bind, RpcServices services) {
                throw new UnsupportedOperationException();
            }

            @Override
            public RpcClient client(Address peer) {
                return new RpcClient() {
                    @Override
                    public <Q, A> CompletableFuture<A> call(RpcMethod<Q, A> method, Q request, Duration deadline) {
                        calls.incrementAndGet();
                        LockSupport.unpark(Thread.currentThread());
                        return CompletableFuture.failedFuture(
                                RondoException.retryable(ErrorCode.UNREACHABLE, "No server answers."));
                    }
                };
            }

            @Override
            public void close() {}
        };
    }

    @Test
    void pausesBetweenTriesEvenIfTheThreadHasAPermit() {
        AtomicInteger made = new AtomicInteger();
        NamespaceClient calls = new NamespaceClient(List.of(GONE), failing(made), Duration.ofMillis(200));
        assertThrows(RondoException.class, () -> calls.call(QUESTION));
        assertTrue(made.get() < 40, () -> "calls in a fifth of a second: " + made.get());
    }
}
