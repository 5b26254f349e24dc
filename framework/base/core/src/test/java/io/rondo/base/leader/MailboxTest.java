package io.rondo.base.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader decides nothing for a time, as when ZooKeeper is unreachable, and callers keep retrying. */
@Tag("slow")
class MailboxTest {
    private final Mailbox<Integer> mailbox = new Mailbox<>();

    private static String code(CompletableFuture<Object> reply) {
        CompletionException failure = assertThrows(CompletionException.class, reply::join);
        return ((RondoException) failure.getCause()).code();
    }

    @Test
    @Tag("full")
    void abandonedCommandsAreRemoved() {
        CompletableFuture<Object> kept = mailbox.submit(-1, () -> false);
        CompletableFuture<Object> first = mailbox.submit(0, () -> true);
        for (int i = 1; i < 3 * Mailbox.MAX_COMMANDS; i++) {
            mailbox.submit(i, () -> true);
        }
        assertEquals("caller-gone", code(first));
        assertFalse(kept.isDone());
        assertEquals(-1, mailbox.pollCommand().command());
    }

    @Test
    void aCommandIsRefusedWhenTooManyWait() {
        for (int i = 0; i < Mailbox.MAX_COMMANDS; i++) {
            assertFalse(mailbox.submit(i, () -> false).isDone());
        }
        assertEquals("busy", code(mailbox.submit(-1, () -> false)));
        mailbox.pollCommand();
        assertFalse(mailbox.submit(-1, () -> false).isDone());
        assertTrue(mailbox.end());
    }
}
