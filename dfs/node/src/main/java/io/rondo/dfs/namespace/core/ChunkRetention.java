package io.rondo.dfs.namespace.core;

import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoValue;
import io.rondo.dfs.model.ChunkRef;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Decides when chunks that leave the tree are deleted: at once or, if snapshots contain their file, when the last of
 * these is dropped.
 */
final class ChunkRetention {
    /** Limits the size of an entry, so that it fits into a message. */
    static final int MAX_CHUNKS = 1_000;

    private static final long HOUR = 3_600_000;
    private static final int READER_RETENTION_HOURS = 24;
    /**
     * If more chunks than this are kept for readers, further ones are deleted at once, and readers list the file's
     * chunks again.
     */
    private static final int MAX_READER_CHUNKS = 100_000;

    private final DeleteOrderLog deleteOrders;
    private final DirectorySnapshots snapshots;
    private final StateMap<String, Transaction> transactions;
    private final StateMap<Long, Numbered> retained;
    /**
     * When the next chunks that are kept for readers will be released, in ms since 1970; {@code Long.MAX_VALUE} if
     * there are none.
     */
    private final UndoValue<Long> nextRelease;

    private final UndoValue<Integer> keptForReaders;

    /**
     * Chunks that are no longer in the tree but must not be deleted yet.
     *
     * @param manifest the manifest of a sealed directory whose files are retained as well; else empty
     * @param by the snapshots that contain them, encoded by {@link SnapshotSet#stored}
     * @param forTransaction the transaction whose leftovers nodes have yet to delete; they read this manifest to tell
     *     leftovers from files. Else empty
     * @param readUntil until when readers may use these chunks though a joined chunk has replaced them, in ms since
     *     1970; else 0
     */
    record RetainedChunks(
            List<ChunkRef> chunks, List<ChunkRef> manifest, List<Integer> by, String forTransaction, long readUntil) {
        RetainedChunks(List<ChunkRef> chunks, List<ChunkRef> manifest, List<Integer> by, String until) {
            this(chunks, manifest, by, until, 0);
        }

        RetainedChunks {
            chunks = List.copyOf(chunks);
            manifest = List.copyOf(manifest);
            by = List.copyOf(by);
        }

        RetainedChunks by(List<Integer> snapshots) {
            return new RetainedChunks(chunks, manifest, snapshots, forTransaction, readUntil);
        }
    }

    /** An entry with its number, which counts up. */
    record Numbered(long number, RetainedChunks retained) implements Keyed<Long> {
        @Override
        public Long key() {
            return number;
        }
    }

    ChunkRetention(
            UndoLog log,
            DeleteOrderLog deleteOrders,
            DirectorySnapshots snapshots,
            StateMap<String, Transaction> transactions) {
        this.deleteOrders = deleteOrders;
        this.snapshots = snapshots;
        this.transactions = transactions;
        this.retained = new StateMap<>(log);
        this.nextRelease = new UndoValue<>(log, Long.MAX_VALUE);
        this.keptForReaders = new UndoValue<>(log, 0);
    }

    SortedTree<Long, Numbered> retained() {
        return retained.current();
    }

    void restore(List<RetainedChunks> saved) {
        List<Numbered> numbered = new ArrayList<>();
        saved.forEach(each -> numbered.add(new Numbered(numbered.size(), each)));
        retained.restore(numbered);
        updateReaderTotals();
    }

    /** Updates {@link #nextRelease} and {@link #keptForReaders} after a change of the retained chunks. */
    private void updateReaderTotals() {
        long next = Long.MAX_VALUE;
        int chunks = 0;
        for (Numbered each : retained.matching(numbered -> numbered.retained().readUntil() > 0)) {
            next = Math.min(next, each.retained().readUntil());
            chunks += each.retained().chunks().size();
        }
        nextRelease.set(next);
        keptForReaders.set(chunks);
    }

    /** Retains or deletes the chunks from an index on, which are about to be cut off a file. */
    void cut(List<DirectoryInode> above, FileInode file, int from) {
        bySnapshots(file, from, snapshots.containing(above, file), (chunks, by) -> retainOrDelete(chunks, by, ""));
    }

    /**
     * Splits the chunks of a file, from an index on, by the snapshots that contain them.
     *
     * @param by the snapshots that contain the file, encoded by {@link SnapshotSet#stored}
     */
    void bySnapshots(FileInode file, int from, List<Integer> by, BiConsumer<List<ChunkRef>, List<Integer>> parts) {
        List<ChunkRef> chunks = file.chunks();
        int end = chunks.size();
        boolean same = by.isEmpty() || file.later() == null;
        int later = same ? end : Math.min(end, Math.max(from, file.later().first()));
        if (from < later) {
            parts.accept(chunks.subList(from, later), by);
        }
        if (later < end) {
            SnapshotSet since = SnapshotSet.of(by).startingAt(file.later().since());
            parts.accept(chunks.subList(later, end), snapshots.encodeExisting(since));
        }
    }

    /**
     * Keeps the chunks from an index on, which a joined chunk is about to replace, for another day: clients that have
     * the file open or have listed it still read them.
     */
    void joined(List<DirectoryInode> above, FileInode file, int from, long time) {
        if (keptForReaders.get() + file.chunkCount() - from > MAX_READER_CHUNKS) {
            cut(above, file, from);
        } else {
            keepForReaders(above, file, from, time);
        }
    }

    /** The same without a limit, for chunks whose bytes a reader could find nowhere else. */
    void keepForReaders(List<DirectoryInode> above, FileInode file, int from, long time) {
        int count = file.chunkCount() - from;
        // rounded up to the hour, so that one record releases many
        long until = (time / HOUR + READER_RETENTION_HOURS + 1) * HOUR;
        bySnapshots(
                file,
                from,
                snapshots.containing(above, file),
                (chunks, by) -> retainOrDelete(new RetainedChunks(chunks, List.of(), by, "", until)));
        nextRelease.set(Math.min(nextRelease.get(), until));
        keptForReaders.set(keptForReaders.get() + count);
    }

    /** Whether chunks that were kept for readers are due for release. */
    boolean canRelease(long time) {
        return nextRelease.get() <= time;
    }

    void release(long time) {
        change(
                each -> each.readUntil() > 0 && each.readUntil() <= time,
                each -> new RetainedChunks(each.chunks(), each.manifest(), each.by(), each.forTransaction()));
        updateReaderTotals();
    }

    /** Called when each file of a sealed directory has an inode, so that the tree no longer needs the manifest. */
    void unsealed(List<DirectoryInode> above, SealedDirectory directory) {
        String until = transactions.has(directory.transaction()) ? directory.transaction() : "";
        retainOrDelete(directory.manifest(), snapshots.containing(above, directory), until);
    }

    /** Called when the files of an output were added to a directory. Its manifest only tells them from leftovers. */
    void added(List<ChunkRef> manifest, String transaction) {
        retainOrDelete(manifest, List.of(), transaction);
    }

    /** Retains or deletes chunks of removed files. */
    void removed(List<ChunkRef> chunks, List<Integer> by) {
        retainOrDelete(chunks, by, "");
    }

    /** Retains or deletes the files of a removed sealed directory. */
    void removed(SealedDirectory directory, List<Integer> by) {
        retainOrDelete(new RetainedChunks(List.of(), directory.manifest(), by, ""));
    }

    private void retainOrDelete(List<ChunkRef> chunks, List<Integer> by, String until) {
        for (int at = 0; at < chunks.size(); at += MAX_CHUNKS) {
            retainOrDelete(new RetainedChunks(
                    chunks.subList(at, Math.min(chunks.size(), at + MAX_CHUNKS)), List.of(), by, until));
        }
    }

    private void retainOrDelete(RetainedChunks gone) {
        if (isNeeded(gone)) {
            Numbered last = retained.last();
            retained.put(new Numbered(last == null ? 0 : last.number() + 1, gone));
        } else {
            delete(gone);
        }
    }

    private static boolean isNeeded(RetainedChunks each) {
        return !each.by().isEmpty() || !each.forTransaction().isEmpty() || each.readUntil() > 0;
    }

    private void delete(RetainedChunks gone) {
        deleteOrders.add(gone.chunks());
        if (!gone.manifest().isEmpty()) {
            deleteOrders.addSealed(gone.manifest());
            // The deletion of the transaction's leftovers need not spare these files any more.
            transactions
                    .matching(transaction -> transaction.hasPublished(gone.manifest()))
                    .forEach(transaction -> transactions.put(transaction.withoutManifest(gone.manifest())));
        }
    }

    /**
     * Retains for another snapshot all that present snapshots retain, except what only the snapshots {@code but}
     * contain.
     */
    void alsoRetainFor(int snapshot, List<Integer> but) {
        SnapshotSet added = SnapshotSet.of(List.of(snapshot));
        change(
                each -> but.isEmpty() || SnapshotSet.of(each.by()).hasOthersThan(but, snapshots.all()),
                each -> each.by(
                        snapshots.encodeExisting(SnapshotSet.of(each.by()).union(added))));
    }

    /** Deletes what only this snapshot retained. */
    void dropped(int snapshot) {
        change(
                each -> SnapshotSet.of(each.by()).contains(snapshot),
                each -> each.by(snapshots.encodeExisting(SnapshotSet.of(each.by()))));
    }

    /** Called when all nodes have deleted the leftovers of a transaction. */
    void transactionOver(String transaction) {
        change(
                each -> each.forTransaction().equals(transaction),
                each -> new RetainedChunks(each.chunks(), each.manifest(), each.by(), "", each.readUntil()));
    }

    private void change(Predicate<RetainedChunks> which, UnaryOperator<RetainedChunks> change) {
        for (Numbered each : retained.matching(numbered -> which.test(numbered.retained()))) {
            RetainedChunks changed = change.apply(each.retained());
            if (isNeeded(changed)) {
                retained.put(new Numbered(each.number(), changed));
            } else {
                retained.remove(each.number());
                delete(changed);
            }
        }
    }
}
