package io.rondo.base.leader;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Results of commands that are appended together, with the effects and replies that are released when they are durable.
 */
final class Batch<R, E> {
    final List<byte[]> encoded = new ArrayList<>();
    final List<R> records = new ArrayList<>();
    final List<E> effects = new ArrayList<>();
    final List<Reply> replies = new ArrayList<>();
    Optional<Guard> guard = Optional.empty();
    /** The state with this batch and nothing later, if a snapshot is due; else null. */
    SnapshotContent snapshot;

    int bytes;

    record Reply(CompletableFuture<Object> future, Object value, Object replyIfRefused) {}

    /** @param external the effects that the core does not handle itself */
    void add(CommandResult<R, E> decision, List<E> external, byte[] bytesOfRecords, CompletableFuture<Object> future) {
        guard = decision.guard();
        records.addAll(decision.records());
        effects.addAll(external);
        replies.add(new Reply(future, decision.reply(), decision.replyIfRefused()));
        if (bytesOfRecords.length > 0) {
            encoded.add(bytesOfRecords);
            bytes += bytesOfRecords.length;
        }
    }

    boolean isEmpty() {
        return replies.isEmpty();
    }

    /** Returns false if the batch has only reads. */
    boolean writes() {
        return bytes > 0 || guard.isPresent();
    }
}
