package io.rondo.base.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.testing.Conditions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests that every {@link RpcNetwork} must pass. */
public abstract class RpcContract {
    /** The type of requests and replies. */
    public record Text(String text) {}

    protected static final RpcMethod<Text, Text> ECHO =
            new RpcMethod<>("test/echo", Text.class, Text.class, Set.of(PeerRole.CLIENT));
    protected static final RpcMethod<Text, Text> FAIL =
            new RpcMethod<>("test/fail", Text.class, Text.class, Set.of(PeerRole.CLIENT));
    protected static final RpcMethod<Text, Text> SILENT =
            new RpcMethod<>("test/silent", Text.class, Text.class, Set.of(PeerRole.CLIENT));
    private static final RpcMethod<Text, Text> ABSENT =
            new RpcMethod<>("test/absent", Text.class, Text.class, Set.of(PeerRole.CLIENT));
    private static final Duration LONG = Duration.ofSeconds(20);

    private final BlockingQueue<Caller> waiting = new LinkedBlockingQueue<>();
    private RpcNetwork network;
    private RpcServer server;

    protected abstract RpcNetwork network();

    protected abstract Address bind();

    @BeforeEach
    void serve() {
        network = network();
        server = network.serve(
                bind(),
                new RpcServices()
                        .on(ECHO, (text, caller) -> CompletableFuture.completedFuture(text))
                        .on(FAIL, (text, caller) -> {
                            if (text.text().equals("later")) {
                                return CompletableFuture.failedFuture(
                                        RondoException.retryable("not-now", "Ask again. ü"));
                            }
                            throw text.text().equals("surprise")
                                    ? new IllegalStateException("a bug")
                                    : RondoException.user("no-such-thing", "There is none. ü");
                        })
                        .on(SILENT, (text, caller) -> {
                            waiting.add(caller);
                            return new CompletableFuture<>();
                        }));
    }

    @AfterEach
    void close() {
        server.close();
        network.close();
    }

    protected Text call(RpcMethod<Text, Text> method, String text, Duration timeout) {
        return network.client(server.address())
                .call(method, new Text(text), timeout)
                .join();
    }

    private RondoException failure(RpcMethod<Text, Text> method, String text, Duration timeout) {
        CompletionException failed = assertThrows(CompletionException.class, () -> call(method, text, timeout));
        return assertInstanceOf(RondoException.class, failed.getCause());
    }

    @Test
    void awaitReturnsTheSameAsCall() {
        RpcClient client = network.client(server.address());
        for (int i = 0; i < 100; i++) {
            assertEquals(new Text("" + i), client.await(ECHO, new Text("" + i), LONG));
        }
        for (String text : new String[] {"", "later", "surprise"}) {
            RondoException failed = assertThrows(RondoException.class, () -> client.await(FAIL, new Text(text), LONG));
            assertEquals(failure(FAIL, text, LONG).code(), failed.code());
        }
        assertThrows(RondoException.class, () -> client.await(SILENT, new Text(""), Duration.ofMillis(50)));
    }

    @Test
    void anInterruptDoesNotStopAwaitAndIsRestored() {
        Thread.currentThread().interrupt();
        assertEquals(new Text("a"), network.client(server.address()).await(ECHO, new Text("a"), LONG));
        assertEquals(true, Thread.interrupted());
    }

    @Test
    void aReplyArrives() {
        assertEquals(new Text("ü ✓"), call(ECHO, "ü ✓", LONG));
    }

    @Test
    void concurrentCallsGetTheirOwnReplies() {
        CompletableFuture<?>[] calls = new CompletableFuture<?>[500];
        Arrays.setAll(
                calls,
                i -> network.client(server.address())
                        .call(ECHO, new Text("call " + i), LONG)
                        .thenAccept(answer -> assertEquals("call " + i, answer.text())));
        CompletableFuture.allOf(calls).join();
    }

    @Test
    void aFailureKeepsItsKindCodeAndMessage() {
        RondoException thrown = failure(FAIL, "now", LONG);
        assertEquals(ErrorKind.USER, thrown.kind());
        assertEquals("no-such-thing", thrown.code());
        assertEquals("There is none. ü", thrown.getMessage());
        RondoException later = failure(FAIL, "later", LONG);
        assertEquals(ErrorKind.RETRYABLE, later.kind());
        assertEquals("not-now", later.code());
    }

    @Test
    void anUnexpectedExceptionOfAHandlerIsInternal() {
        assertEquals(ErrorKind.INTERNAL, failure(FAIL, "surprise", LONG).kind());
    }

    @Test
    void aCallWithoutReplyFailsAtTheDeadline() {
        RondoException late = failure(SILENT, "", Duration.ofMillis(50));
        assertEquals(ErrorKind.RETRYABLE, late.kind());
        assertEquals("deadline-exceeded", late.code());
    }

    @Test
    void aHandlerCanSeeThatItsCallerHasGivenUp() throws Exception {
        CompletableFuture<Text> patient = network.client(server.address()).call(SILENT, new Text(""), LONG);
        assertFalse(waiting.take().gone().getAsBoolean());
        assertFalse(patient.isDone());

        // On a busy machine, a deadline may pass before its call is sent.
        Conditions.until("a call that timed out has reached the handler", () -> {
            assertEquals(
                    "deadline-exceeded",
                    failure(SILENT, "", Duration.ofSeconds(1)).code());
            return !waiting.isEmpty();
        });
        Conditions.until("the end of the call is seen", waiting.take().gone()::getAsBoolean);
    }

    @Test
    void anUnknownMethodIsRefused() {
        assertEquals("no-such-method", failure(ABSENT, "", LONG).code());
    }

    @Test
    void aClosedServerCannotBeReached() {
        server.close();
        RondoException gone = failure(ECHO, "", LONG);
        assertEquals(ErrorKind.RETRYABLE, gone.kind());
        assertEquals("unreachable", gone.code());
    }

    @Test
    void theHandlerSeesTheStampOfARequest() throws InterruptedException {
        RequestStamp stamp = new RequestStamp(new UUID(-1, 2), 3, 5, 4);
        CompletableFuture<Text> reply = network.client(server.address()).call(SILENT, new Text(""), LONG, stamp);
        assertEquals(stamp, waiting.take().stamp());
        assertFalse(reply.isDone());
    }
}
