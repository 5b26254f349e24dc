package io.rondo.base.rpc.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.PeerRole;
import io.rondo.base.rpc.RpcClient;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.security.Secrets;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Since;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two versions of Rondo talk over real sockets. The later one has messages that the earlier one does not know. */
class NeighbouringVersionsTest {
    private static final FeatureLevels EARLIER = new FeatureLevels(1, 1);
    private static final FeatureLevels LATER = new FeatureLevels(1, 2);
    private static final FeatureLevels MUCH_LATER = new FeatureLevels(2, 3);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private sealed interface Message permits Plain, New, Forgotten {}

    private record Plain(String text) implements Message {}

    @Since(2)
    private record New() implements Message {}

    /** A new message whose annotation {@link Since} was forgotten. */
    private record Forgotten() implements Message {}

    /** The type of messages in the earlier version. */
    private sealed interface EarlierMessage permits EarlierPlain {}

    private record EarlierPlain(String text) implements EarlierMessage {}

    private static final RpcMethod<Message, Message> ASK =
            new RpcMethod<>("test/ask", Message.class, Message.class, Set.of(PeerRole.CLIENT));
    private static final RpcMethod<EarlierMessage, EarlierMessage> ASK_EARLIER =
            new RpcMethod<>("test/ask", EarlierMessage.class, EarlierMessage.class, Set.of(PeerRole.CLIENT));

    private final CompletableFuture<EarlierMessage> waiting = new CompletableFuture<>();
    private RpcNetwork server;
    private RpcNetwork client;
    private RpcClient called;
    private Address address;

    private static RpcNetwork network(FeatureLevels levels) {
        return new GrpcNetwork(PeerRole.CLIENT, Secrets.ofUser(), TIMEOUT, levels);
    }

    private void connect(FeatureLevels callers, FeatureLevels servers, RpcServices services) {
        server = network(servers);
        RpcServer listener = server.serve(new Address("127.0.0.1", 0), services);
        client = network(callers);
        address = listener.address();
        called = client.client(address);
    }

    /** Echoes requests. The reply to "wait" comes when the test completes {@link #waiting}. */
    private RpcServices earlier() {
        return new RpcServices()
                .on(
                        ASK_EARLIER,
                        (request, caller) -> request.equals(new EarlierPlain("wait"))
                                ? waiting
                                : CompletableFuture.completedFuture(request));
    }

    private static RpcServices answering(Message answer) {
        return new RpcServices().on(ASK, (request, caller) -> CompletableFuture.completedFuture(answer));
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private Message ask(Message request) {
        return called.await(ASK, request, TIMEOUT);
    }

    private RondoException refusal(Message request) {
        RondoException refused = assertThrows(RondoException.class, () -> ask(request));
        assertEquals(ErrorKind.USER, refused.kind());
        assertEquals("wrong-version", refused.code());
        return refused;
    }

    @Test
    void aCallerOfAReleaseThatFindsNoSecretIsToldOfItsVersion() {
        connect(FeatureLevels.PEERS, FeatureLevels.PEERS, answering(new Plain("no")));
        client.close();
        client = new GrpcNetwork(PeerRole.CLIENT, Secrets.none(), TIMEOUT, new FeatureLevels(1, 8));
        called = client.client(address);
        assertTrue(refusal(new Plain("hello")).getMessage().contains("does not find the secret"));
    }

    @Test
    void neighbouringVersionsCanCallEachOther() {
        connect(LATER, EARLIER, earlier());
        assertEquals(new Plain("hello"), ask(new Plain("hello")));
        close();
        connect(EARLIER, LATER, answering(new Plain("good evening")));
        assertEquals(new EarlierPlain("good evening"), called.await(ASK_EARLIER, new EarlierPlain("hello"), TIMEOUT));
    }

    @Test
    void versionsWithoutACommonLevelRefuseEachOther() {
        connect(EARLIER, MUCH_LATER, answering(new Plain("")));
        String message = refusal(new Plain("")).getMessage();
        assertTrue(
                message.contains("levels 1,")
                        && message.contains("2 to 3")
                        && message.contains("docs/operate/upgrade.md"),
                message);
        close();
        connect(MUCH_LATER, EARLIER, earlier());
        message = refusal(new Plain("")).getMessage();
        assertTrue(message.contains("levels 2 to 3,") && message.contains("levels 1."), message);
    }

    @Test
    void thisVersionTalksWithTheLastReleaseAndNoOlderOne() {
        int last = FeatureLevels.PEERS.oldest();
        connect(new FeatureLevels(1, last), FeatureLevels.PEERS, answering(new Plain("hello")));
        assertEquals(new Plain("hello"), ask(new Plain("")));
        for (FeatureLevels older : List.of(new FeatureLevels(0, 0), new FeatureLevels(1, last - 1))) {
            close();
            connect(older, FeatureLevels.PEERS, answering(new Plain("")));
            assertTrue(refusal(new Plain("")).getMessage().contains("Upgrade the caller"));
            close();
            connect(FeatureLevels.PEERS, older, answering(new Plain("")));
            assertTrue(refusal(new Plain("")).getMessage().contains("Upgrade the daemon"));
        }
    }

    @Test
    void aHandlerKnowsItsCallersLevels() {
        connect(
                EARLIER,
                LATER,
                new RpcServices()
                        .on(
                                ASK,
                                (request, caller) -> CompletableFuture.completedFuture(
                                        new Plain(caller.levels().announced()))));
        assertEquals(new Plain(EARLIER.announced()), ask(new Plain("")));
    }

    @Test
    void aRequestOfTheNextLevelIsRefusedByAnEarlierServer() {
        connect(LATER, EARLIER, earlier());
        String message = refusal(new New()).getMessage();
        assertTrue(message.contains("needs the feature levels 2,"), message);
        close();
        connect(LATER, LATER, answering(new New()));
        assertEquals(new New(), ask(new New()));
    }

    @Test
    void aReplyOfTheNextLevelIsNotSentToAnEarlierClient() {
        connect(EARLIER, LATER, answering(new New()));
        RondoException refused =
                assertThrows(RondoException.class, () -> called.await(ASK_EARLIER, new EarlierPlain(""), TIMEOUT));
        assertEquals("wrong-version", refused.code());
    }

    /** Other calls use the same connection. */
    @Test
    void anUnreadableRequestFailsOnlyItsOwnCall() {
        connect(LATER, EARLIER, earlier());
        CompletableFuture<Message> other = called.call(ASK, new Plain("wait"), TIMEOUT);
        for (int i = 0; i < 20; i++) {
            refusal(new Forgotten());
        }
        waiting.complete(new EarlierPlain("here I am"));
        assertEquals(new Plain("here I am"), other.join());
    }

    @Test
    void anUnreadableReplyFailsWithWrongVersion() {
        connect(EARLIER, LATER, answering(new Forgotten()));
        CompletableFuture<EarlierMessage> call = called.call(ASK_EARLIER, new EarlierPlain(""), TIMEOUT);
        Throwable failure = call.handle((answer, thrown) -> thrown).join();
        assertEquals(
                "wrong-version", assertInstanceOf(RondoException.class, failure).code());
    }
}
