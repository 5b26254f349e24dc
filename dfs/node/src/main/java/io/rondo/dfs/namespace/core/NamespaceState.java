package io.rondo.dfs.namespace.core;

import io.rondo.base.leader.Handlers;
import io.rondo.base.undo.UndoLog;
import io.rondo.base.undo.UndoValue;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.AttributesSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.ChunksAdded;
import io.rondo.dfs.namespace.core.NamespaceRecord.ChunksJoined;
import io.rondo.dfs.namespace.core.NamespaceRecord.ClusterNamed;
import io.rondo.dfs.namespace.core.NamespaceRecord.Concatenated;
import io.rondo.dfs.namespace.core.NamespaceRecord.DeleteOrdersDone;
import io.rondo.dfs.namespace.core.NamespaceRecord.DirectoriesMade;
import io.rondo.dfs.namespace.core.NamespaceRecord.ExportTaken;
import io.rondo.dfs.namespace.core.NamespaceRecord.FileCreated;
import io.rondo.dfs.namespace.core.NamespaceRecord.Finished;
import io.rondo.dfs.namespace.core.NamespaceRecord.FormerOwnerAdded;
import io.rondo.dfs.namespace.core.NamespaceRecord.GenerationOpened;
import io.rondo.dfs.namespace.core.NamespaceRecord.HandedOff;
import io.rondo.dfs.namespace.core.NamespaceRecord.JoinedReleased;
import io.rondo.dfs.namespace.core.NamespaceRecord.Moved;
import io.rondo.dfs.namespace.core.NamespaceRecord.NodeChanged;
import io.rondo.dfs.namespace.core.NamespaceRecord.NodeForgotten;
import io.rondo.dfs.namespace.core.NamespaceRecord.NodeLost;
import io.rondo.dfs.namespace.core.NamespaceRecord.OrphansFound;
import io.rondo.dfs.namespace.core.NamespaceRecord.OutputListed;
import io.rondo.dfs.namespace.core.NamespaceRecord.Prepared;
import io.rondo.dfs.namespace.core.NamespaceRecord.Published;
import io.rondo.dfs.namespace.core.NamespaceRecord.QuotaSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.RemovalContinued;
import io.rondo.dfs.namespace.core.NamespaceRecord.Removed;
import io.rondo.dfs.namespace.core.NamespaceRecord.RequestDone;
import io.rondo.dfs.namespace.core.NamespaceRecord.Reserved;
import io.rondo.dfs.namespace.core.NamespaceRecord.SafeModeSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.SealedPart;
import io.rondo.dfs.namespace.core.NamespaceRecord.SkippedRemoved;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotDiscarded;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotDropped;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotRenamed;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotTaken;
import io.rondo.dfs.namespace.core.NamespaceRecord.TailReplaced;
import io.rondo.dfs.namespace.core.NamespaceRecord.Unsealed;
import io.rondo.dfs.namespace.core.NamespaceRecord.WeightSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.WriterSeen;
import io.rondo.dfs.namespace.core.NamespaceRecord.WritingEnded;
import io.rondo.dfs.namespace.core.RetryCache.CachedReply;
import io.rondo.dfs.protocol.NamespaceReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The state of the namespace leader. Only records change it, live and in recovery. A record that does not fit the state
 * throws, and {@link #rollback} undoes what it had changed.
 */
final class NamespaceState {
    /** More inodes than any record makes. */
    private static final long MAX_INODES_IN_RECORD = 1L << 30;

    private static final int ALL = 0;

    private static final Map<Class<?>, BiConsumer<NamespaceState, NamespaceRecord>> CHANGES = changes();

    private final UndoLog log = new UndoLog();
    final NamespaceTree tree = new NamespaceTree(log);
    final StateMap<String, Transaction> transactions = new StateMap<>(log);
    /** The last transactions that are over and of which nothing else is kept. */
    final RecentMap<Boolean> endedTransactions;

    final DeleteOrderLog deleteOrders = new DeleteOrderLog(log);
    final ChunkRetention chunkRetention = new ChunkRetention(log, deleteOrders, tree.snapshots(), transactions);
    final RemovedTrees removedTrees = new RemovedTrees(log, tree.snapshots(), chunkRetention);
    final Unsealing unsealing = new Unsealing(log);
    final RetryCache retryCache;
    final SkippedRecords skipped = new SkippedRecords(log);
    final TermHistory terms = new TermHistory(log);
    final StorageNodes nodes;
    final UndoValue<Boolean> safeMode = new UndoValue<>(log, false);
    /** How many records the journal has had, skipped ones included. */
    final UndoValue<Long> journaled = new UndoValue<>(log, 0L);

    final TransactionChanges transactionChanges;

    NamespaceState(NamespaceSettings settings) {
        this.endedTransactions = new RecentMap<>(log, settings.endedTransactions());
        this.retryCache = new RetryCache(log, settings.cachedReplies());
        this.nodes = new StorageNodes(log, settings.replication());
        this.transactionChanges = new TransactionChanges(this);
    }

    /** Whether any volume of a node can be written. */
    private boolean canDelete(String node) {
        return nodes.failed(node) < 1;
    }

    private static final class Changes {
        private final Map<Class<?>, BiConsumer<NamespaceState, NamespaceRecord>> byType = new HashMap<>();

        <R extends NamespaceRecord> Changes on(Class<R> type, BiConsumer<NamespaceState, R> change) {
            byType.put(type, (state, record) -> change.accept(state, type.cast(record)));
            return this;
        }
    }

    /** How each type of record changes the state. */
    private static Map<Class<?>, BiConsumer<NamespaceState, NamespaceRecord>> changes() {
        Changes changes = new Changes()
                .on(FileCreated.class, NamespaceState::createFile)
                .on(GenerationOpened.class, NamespaceState::openForAppend)
                .on(ChunksAdded.class, NamespaceState::addChunks)
                .on(TailReplaced.class, NamespaceState::replaceTail)
                .on(ChunksJoined.class, NamespaceState::joinChunks)
                .on(NamespaceRecord.KeptForReaders.class, NamespaceState::keepForReaders)
                .on(JoinedReleased.class, (state, released) -> state.chunkRetention.release(released.time()))
                .on(
                        WritingEnded.class,
                        (state, ended) -> state.tree.replace(
                                state.tree.file(ended.inode()).fenced()))
                .on(
                        WriterSeen.class,
                        (state, seen) ->
                                state.tree.replace(state.tree.file(seen.inode()).seen(seen.time())))
                .on(
                        AttributesSet.class,
                        (state, set) ->
                                state.tree.replace(AttributeRules.changed(set, state.tree.byNumber(set.inode()))))
                .on(Concatenated.class, NamespaceState::concatenate)
                .on(
                        DirectoriesMade.class,
                        (state, made) -> state.tree.withNumbersFrom(
                                made.first(),
                                () -> state.tree.makeDirectories(
                                        StorePath.known(made.path()), made.owner(), made.time(), made.mode())))
                .on(Moved.class, NamespaceState::move)
                .on(Removed.class, NamespaceState::remove)
                .on(RemovalContinued.class, (state, continued) -> state.removedTrees.handle(continued.atOnce()))
                .on(RequestDone.class, (state, done) -> state.retryCache.done(done.request()))
                .on(SafeModeSet.class, (state, set) -> state.safeMode.set(set.on()))
                .on(
                        QuotaSet.class,
                        (state, set) -> state.tree.replace(((DirectoryInode) state.tree.byNumber(set.directory()))
                                .withQuota(new Quota(set.names(), set.space()))))
                .on(SealedPart.class, (state, part) -> state.unsealing.take(part))
                .on(Unsealed.class, NamespaceState::unseal);
        changes.on(SnapshotTaken.class, (state, taken) -> {
                    state.tree.takeSnapshot(taken.directory(), taken.name(), taken.time());
                    state.retryCache.done(taken.request());
                })
                .on(ExportTaken.class, (state, taken) -> {
                    int export = state.tree.snapshots().next();
                    state.tree.takeSnapshot(NamespaceTree.ROOT, taken.snapshot(), taken.time());
                    state.chunkRetention.alsoRetainFor(export, taken.exports());
                    state.removedTrees.alsoRetainFor(export);
                    state.retryCache.done(taken.request());
                })
                .on(SnapshotRenamed.class, (state, renamed) -> {
                    state.tree.snapshots().rename(renamed.directory(), renamed.name(), renamed.to());
                    state.retryCache.done(renamed.request());
                })
                .on(SnapshotDropped.class, (state, dropped) -> {
                    state.dropSnapshot(dropped.directory(), dropped.name());
                    state.retryCache.done(dropped.request());
                });
        changes.on(NodeChanged.class, (state, changed) -> {
                    state.nodes.change(changed.node(), changed.failed(), changed.replication());
                    state.deleteOrders.join(changed.node().id());
                })
                .on(
                        DeleteOrdersDone.class,
                        (state, done) -> state.finishPurged(
                                state.deleteOrders.executed(done.node(), done.through(), state::canDelete)))
                .on(NodeLost.class, (state, lost) -> {
                    state.nodes.lose(lost.node());
                    state.finishPurged(state.deleteOrders.leave(lost.node(), state::canDelete));
                })
                .on(NodeForgotten.class, (state, forgotten) -> state.nodes.forget(forgotten.node()))
                .on(ClusterNamed.class, (state, named) -> state.nodes.setCluster(named.cluster()))
                .on(
                        NamespaceRecord.TermBegun.class,
                        (state, begun) -> state.terms.begin(state.journaled.get(), begun.id()))
                .on(NamespaceRecord.ReplicationSet.class, (state, set) -> state.nodes.setReplication(set.replication()))
                .on(WeightSet.class, (state, set) -> state.nodes.setWeight(set.node(), set.weight()))
                .on(FormerOwnerAdded.class, (state, added) -> state.nodes.addFormerOwner(added.node(), added.slots()))
                .on(HandedOff.class, (state, done) -> state.nodes.handedOff(done.table()))
                .on(SnapshotDiscarded.class, (state, discarded) -> state.deleteOrders.addChunks(discarded.chunks()))
                .on(OrphansFound.class, (state, found) -> state.deleteOrders.addChunks(found.chunks()));
        changes.on(Reserved.class, (state, reserved) -> state.transactionChanges.reserve(reserved))
                .on(Prepared.class, (state, prepared) -> state.transactionChanges.prepare(prepared))
                .on(OutputListed.class, (state, listed) -> state.transactionChanges.list(listed))
                .on(Published.class, (state, published) -> state.transactionChanges.publish(published))
                .on(Finished.class, (state, finished) -> state.transactionChanges.finish(finished))
                .on(SkippedRemoved.class, (state, removed) -> state.transactionChanges.removeSkipped(removed));
        Handlers.requireAll(NamespaceRecord.class, changes.byType.keySet());
        return Map.copyOf(changes.byType);
    }

    void apply(NamespaceRecord record) {
        journaled.set(journaled.get() + 1);
        CHANGES.get(record.getClass()).accept(this, record);
        for (List<NamespaceReply.DeleteOrder> old = deleteOrders.purgeOldest();
                !old.isEmpty();
                old = deleteOrders.purgeOldest()) {
            finishPurged(old);
        }
    }

    /** Answers a question about the state that a record would lead to, and leaves the state as it is. */
    <T> T after(NamespaceRecord record, Supplier<T> question) {
        return log.tryOut(() -> {
            apply(record);
            return question.get();
        });
    }

    void commit() {
        log.commit();
    }

    void rollback() {
        log.rollback();
    }

    /**
     * Skips a record that cannot be applied. Data that the record may refer to is kept until a person has looked at it.
     */
    void skip(NamespaceRecord record, String cause) {
        journaled.set(journaled.get() + 1);
        skipped.add(record, cause);
        if (record instanceof Published published) {
            transactionChanges.holdChunks(published.transaction());
        }
        long first = firstOf(record);
        if (first > 0) { // no later inode may get a number that the record took
            tree.withNumbersFrom(first + MAX_INODES_IN_RECORD, () -> {});
        }
    }

    private static long firstOf(NamespaceRecord record) {
        if (record instanceof FileCreated made) {
            return made.first();
        } else if (record instanceof DirectoriesMade made) {
            return made.first();
        } else if (record instanceof Published published) {
            return published.first();
        } else if (record instanceof Prepared prepared) {
            return prepared.number();
        }
        return record instanceof Unsealed unsealed ? unsealed.first() : 0;
    }

    private void createFile(FileCreated made) {
        StorePath path = StorePath.known(made.path());
        CachedReply.Created answer = replyToCreate(made);
        tree.inode(path).ifPresent(before -> remove((FileInode) before, made.time(), ALL));
        tree.withNumbersFrom(made.first(), () -> {
            DirectoryInode parent = tree.makeDirectories(path.parent(), made.owner(), made.time());
            tree.makeFile(parent, path.name(), answer.attributes(), made.time());
        });
        retryCache.put(made.request(), answer);
    }

    /** The stored reply to a create request, computed before the record is applied. */
    CachedReply.Created replyToCreate(FileCreated made) {
        StorePath path = StorePath.known(made.path());
        List<DirectoryInode> above = Quotas.existingAncestors(tree, path);
        DirectoryInode last = above.get(above.size() - 1); // a new file gets the group of its directory
        InodeAttributes attributes = last.shared(
                path.name(),
                new InodeAttributes(
                        made.owner(), last.attributes().group(), made.mode(), made.replication(), made.chunkSize()));
        long directories = path.names().size() - (long) above.size();
        long first = made.first() == 0 ? tree.nextNumber() : made.first();
        return new CachedReply.Created(first + directories, attributes, made.time());
    }

    private void openForAppend(GenerationOpened opened) {
        FileInode before = tree.file(opened.inode());
        FileInode file = before.reopened(opened.time() == 0 ? before.modified() : opened.time(), opened.user());
        tree.replace(file);
        retryCache.put(opened.request(), new CachedReply.Opened(file.number(), file.generation()));
    }

    private void addChunks(ChunksAdded added) {
        FileInode before = tree.file(added.inode());
        FileInode longer = before.withMoreChunks(added.chunks(), added.time())
                .written(before.chunkCount(), added.nextSnapshot())
                .seen(added.time());
        tree.replace(added.last() ? longer.closed() : longer);
        retryCache.done(added.request());
    }

    private void replaceTail(TailReplaced replaced) {
        FileInode file = tree.file(replaced.inode());
        chunkRetention.cut(tree.ancestors(file.number()), file, replaced.keep());
        tree.replace(
                file.withTail(replaced.keep(), replaced.tail(), replaced.time()).closed());
        retryCache.done(replaced.request());
    }

    private void joinChunks(ChunksJoined done) {
        FileInode file = tree.file(done.inode());
        List<ChunkRef> chunks = file.chunks();
        List<ChunkRef> small = chunks.subList(done.from(), chunks.size());
        if (small.contains(done.joined())) {
            throw new IllegalStateException("a chunk would replace itself");
        }
        chunkRetention.joined(tree.ancestors(file.number()), file, done.from(), done.time());
        tree.replace(file.withTail(done.from(), List.of(done.joined()), file.modified())
                .written(done.from(), done.nextSnapshot())
                .seen(done.time()));
        retryCache.done(done.request());
    }

    private void keepForReaders(NamespaceRecord.KeptForReaders kept) {
        FileInode file = tree.file(kept.inode());
        while (file.chunkCount() > 0) {
            int from = Math.max(0, file.chunkCount() - ChunkRetention.MAX_CHUNKS);
            chunkRetention.keepForReaders(tree.ancestors(file.number()), file, from, kept.time());
            file = file.withTail(from, List.of(), kept.time());
        }
        tree.replace(file);
    }

    private void concatenate(Concatenated done) {
        FileInode target = tree.file(done.target());
        if (done.sources().contains(done.target())
                || new HashSet<>(done.sources()).size() < done.sources().size()) {
            throw new IllegalStateException("a file would be appended to itself, or twice");
        }
        for (long number : done.sources()) {
            FileInode source = tree.file(number);
            target = target.withMoreChunks(source.chunks(), done.time());
            tree.detach(source, done.time());
        }
        tree.replace(target);
        retryCache.done(done.request());
    }

    private void move(Moved moved) {
        StorePath to = StorePath.known(moved.to());
        Inode inode = tree.inode(StorePath.known(moved.from())).orElseThrow();
        tree.inode(to).ifPresent(replaced -> remove(replaced, moved.time(), ALL));
        Inode parent = tree.inode(to.parent()).orElseThrow();
        tree.move(inode, parent.number(), to.name(), moved.time());
        retryCache.done(moved.request());
    }

    private void remove(Removed removed) {
        remove(tree.inode(StorePath.known(removed.path())).orElseThrow(), removed.time(), removed.atOnce());
        retryCache.done(removed.request());
    }

    /** @param atOnce how many inodes and chunks to handle at once; {@link #ALL} for a small subtree */
    void remove(Inode inode, long time, int atOnce) {
        removedTrees.add(tree.ancestors(inode.number()), inode, atOnce == ALL ? Long.MAX_VALUE : atOnce);
        tree.detach(inode, time);
        dropUnusedParts();
    }

    void dropUnusedParts() {
        unsealing.keepOnly(number -> tree.has(number) || adding(number).isPresent());
    }

    /** The transaction that has yet to publish the manifest with this key. */
    Optional<Transaction> adding(long number) {
        return transactions.matching(each -> each.adding(number).isPresent()).stream()
                .findFirst();
    }

    private void unseal(Unsealed done) {
        SealedDirectory sealed = (SealedDirectory) tree.byNumber(done.directory());
        chunkRetention.unsealed(tree.ancestors(sealed.number()), sealed);
        tree.withNumbersFrom(
                done.first(), () -> tree.replaceSealed(unsealing.open(sealed, done.keepsNumbers(), tree::takeNumber)));
    }

    void dropSnapshot(long directory, String name) {
        chunkRetention.dropped(tree.snapshots().remove(directory, name).id());
    }

    /** Ends all transactions. Chunks that only they refer to become orphans. */
    void endTransactions() {
        for (Transaction transaction : transactions.values()) {
            transactions.remove(transaction.id());
            transactionChanges.noteEnded(transaction.id());
            chunkRetention.transactionOver(transaction.id());
        }
        dropUnusedParts();
    }

    /** Called for delete orders that no node has yet to carry out. */
    private void finishPurged(List<NamespaceReply.DeleteOrder> done) {
        for (NamespaceReply.DeleteOrder deleteOrder : done) {
            if (transactions.remove(deleteOrder.transactionOver()) != null) {
                transactionChanges.noteEnded(deleteOrder.transactionOver());
                chunkRetention.transactionOver(deleteOrder.transactionOver());
            }
            deleteOrders.add(deleteOrder.manifest()); // no node needs the manifest any more
        }
    }
}
