package io.rondo.jobmaster.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LongPollsTest {
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final LongPolls polls = new LongPolls(timer);
    private final Queue<CompletableFuture<Integer>> queries = new ArrayDeque<>();

    @AfterEach
    void close() {
        timer.shutdownNow();
    }

    private CompletableFuture<Integer> ask() {
        return polls.ask(
                "topic",
                () -> {
                    CompletableFuture<Integer> query = new CompletableFuture<>();
                    queries.add(query);
                    return query;
                },
                answer -> answer > 0);
    }

    @Test
    void anAnswerCancelsItsTimer() {
        ask();
        queries.remove().complete(7);
        timer.purge();
        assertEquals(0, timer.getQueue().size());
    }

    @Test
    void asksAgainAfterChangesUntilTheReplyIsWorthwhile() {
        CompletableFuture<Integer> answer = ask();
        queries.remove().complete(0);
        assertFalse(answer.isDone());
        polls.wake("topic");
        queries.remove().complete(7);
        assertEquals(7, answer.join());
    }

    @Test
    void changesDuringAQueryLeadToOneMoreQuery() {
        CompletableFuture<Integer> answer = ask();
        polls.wake("topic");
        polls.wake("topic");
        assertEquals(1, queries.size());
        queries.remove().complete(0);
        assertEquals(1, queries.size());
        queries.remove().complete(1);
        assertEquals(1, answer.join());
    }

    @Test
    void aChangeOfAnotherTopicIsIgnored() {
        ask();
        queries.remove().complete(0);
        polls.wake("another");
        assertEquals(0, queries.size());
    }

    @Test
    void aFailureEndsTheRequest() {
        CompletableFuture<Integer> answer = ask();
        queries.remove().completeExceptionally(RondoException.retryable(ErrorCode.NOT_LEADER, ""));
        assertTrue(answer.isCompletedExceptionally());
        polls.wake("topic");
        assertEquals(0, queries.size());
    }
}
