package io.rondo.base.leader;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Runs a {@link Core} on one thread for one term. It takes commands from a mailbox, decides, applies, journals in
 * groups with one batch in flight, and releases replies and effects when they are durable. If an append fails or the
 * term ends, the loop discards itself and its state, and every waiting command fails with RETRYABLE {@code
 * not-leader}. Such a command may still take effect: its batch may have been in flight, and the next leader then
 * finds it.
 *
 * @param <C> commands
 */
public interface LeaderLoop<C> extends AutoCloseable {
    /**
     * Returns the core's reply when everything that it depends on is durable. If the core returns or throws a
     * RondoException, the future completes with that failure.
     */
    default CompletableFuture<Object> submit(C command) {
        return submit(command, () -> false);
    }

    /**
     * Like {@link #submit(Object)}, for a caller that may give up.
     *
     * @param gone whether the caller no longer waits; called on any thread. A command that is undecided then is
     *     dropped
     */
    CompletableFuture<Object> submit(C command, BooleanSupplier gone);

    @Override
    void close();
}
