package io.rondo.base.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FirstAnswerTest {
    private static final List<Address> PEERS = List.of(new Address("a", 0), new Address("b", 1), new Address("c", 2));

    private final List<CompletableFuture<String>> replies =
            Stream.generate(CompletableFuture<String>::new).limit(3).toList();
    private final CountDownLatch unasked = new CountDownLatch(3);

    private CompletableFuture<String> ask() {
        return FirstAnswer.of(PEERS, peer -> {
            unasked.countDown();
            return replies.get(peer.port());
        });
    }

    @Test
    void nobodyElseIsAskedIfTheFirstAnswers() {
        replies.get(0).complete("a");
        assertEquals("a", ask().join());
        assertEquals(2, unasked.getCount());
    }

    @Test
    void silentAndFailingPeersArePassedOver() {
        replies.get(1).completeExceptionally(RondoException.retryable(ErrorCode.UNREACHABLE, "b"));
        replies.get(2).complete("c");
        assertEquals("c", ask().join());
    }

    @Test
    void aLateReplyStillCounts() throws InterruptedException {
        CompletableFuture<String> answer = ask();
        unasked.await();
        replies.get(0).complete("a");
        assertEquals("a", answer.join());
    }

    @Test
    void aRefusalSaysMoreThanSilence() {
        replies.get(0).completeExceptionally(RondoException.retryable(ErrorCode.DEADLINE_EXCEEDED, "a"));
        replies.get(1).completeExceptionally(RondoException.retryable(ErrorCode.HANDSHAKE_FAILED, "b"));
        replies.get(2).completeExceptionally(RondoException.retryable(ErrorCode.UNREACHABLE, "c"));
        assertEquals(
                "b",
                assertThrows(RondoException.class, () -> RpcClient.result(ask()))
                        .getMessage());
    }
}
