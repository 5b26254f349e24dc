package io.rondo.base.leader;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Results of commands that are appended together, with the effects and replies that are released when they are durable.
 */
final class Batch<C, R, E> {
    final List<byte[]> encoded = new ArrayList<>();
    final List<R> records = new ArrayList<>();
    final List<E> effects = new ArrayList<>();
    final List<Reply> replies = new ArrayList<>();
    Optional<Guard> guard = Optional.empty();
    /** The state with this batch and nothing later, if a snapshot is due; else null. */
    SnapshotContent snapshot;

    /** The {@link Core#unchangedReads} of the state with this batch and nothing later; null until it is sent. */
    Predicate<C> unchangedReads;
    /** Reads that were decided after this batch was sent, and saw nothing of later batches. */
    final List<Reply> laterReads = new ArrayList<>();

    int bytes;
    /** The number of journal entries that it was sent in. */
    int entries;

    int durableEntries;

    /** The number of reads that were answered early while this batch waited to be sent. */
    int overtakingReads;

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
