package io.rondo.dfs.namespace.core;

import io.rondo.base.leader.SnapshotPages;
import io.rondo.base.wire.Wire;
import io.rondo.dfs.namespace.core.DirectorySnapshots.DirectorySnapshot;
import io.rondo.dfs.namespace.core.NamespaceRecord.SealedPart;
import io.rondo.dfs.protocol.NamespaceReply.DeleteOrder;
import io.rondo.dfs.protocol.NamespaceReply.SkippedRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The whole state at one moment, as {@link PagedMessages}. Taking it copies only references and small collections; the
 * messages are encoded later.
 */
final class NamespaceSnapshot implements SnapshotPages {
    private static final Wire<Message> MESSAGE = Wire.of(Message.class);
    /** Entries in a message, if an entry is seldom larger than some hundred bytes. */
    private static final int GROUP_SIZE = 500;

    /** Alternatives and components are appended, never reordered. The header is the first message. */
    sealed interface Message
            permits Message.Header,
                    Message.Inodes,
                    Message.Root,
                    Message.Transactions,
                    Message.EndedTransactions,
                    Message.DeleteOrders,
                    Message.Retained,
                    Message.Part,
                    Message.Answered,
                    Message.Skipped,
                    Message.Removed {
        /** @param sharing whether inodes may refer to earlier nodes */
        record Header(
                long nextInode,
                int nextSnapshot,
                boolean sharing,
                boolean safeMode,
                StorageNodes.Saved nodes,
                Map<String, Long> deleteOrderProgress,
                long nextDeleteOrder,
                long lastPurgedDeleteOrder,
                long journaled,
                Map<Long, Long> terms)
                implements Message {}

        record Inodes(SnapshotInodes inodes) implements Message {}

        /** Says what the last inode is: a directory's snapshot, or the root of the tree if the name is empty. */
        record Root(int id, String name, long directory, long time) implements Message {}

        record Transactions(List<Transaction> transactions) implements Message {}

        record EndedTransactions(List<String> transactions) implements Message {}

        record DeleteOrders(List<DeleteOrder> deleteOrders) implements Message {}

        record Retained(List<ChunkRetention.RetainedChunks> retained) implements Message {}

        record Part(SealedPart part) implements Message {}

        record Answered(List<RetryCache.Entry> answers) implements Message {}

        record Skipped(List<SkippedRecord> records) implements Message {}

        /** Says that the last inode is a removed directory: {@link RemovedTrees.RemovedTree}. */
        record Removed(long number, String after, List<Integer> by, List<Integer> exports) implements Message {}
    }

    private final Message.Header header;
    private final DirectoryInode root;
    private final SortedTree<Integer, DirectorySnapshot> snapshots;
    private final SortedTree<String, Transaction> transactions;
    private final SortedTree<Long, DeleteOrderLog.Order> deleteOrders;
    private final SortedTree<Long, ChunkRetention.Numbered> retained;
    private final SortedTree<Long, RemovedTrees.RemovedTree> removed;
    private final SortedTree<Long, Unsealing.Parts> parts;
    private final SortedTree<Long, RecentMap.Entry<Boolean>> over;
    private final SortedTree<Long, RecentMap.Entry<RetryCache.CachedReply>> answers;
    private final SortedTree<Long, SkippedRecords.Skipped> skipped;

    NamespaceSnapshot(NamespaceState state) {
        this.root = state.tree.root();
        this.snapshots = state.tree.snapshots().all();
        this.transactions = state.transactions.current();
        this.deleteOrders = state.deleteOrders.all();
        this.retained = state.chunkRetention.retained();
        this.removed = state.removedTrees.waiting();
        this.parts = state.unsealing.parts();
        this.over = state.endedTransactions.current();
        this.answers = state.retryCache.current();
        this.skipped = state.skipped.current();
        this.header = new Message.Header(
                state.tree.nextNumber(),
                state.tree.snapshots().next(),
                snapshots.size() + removed.size() > 0,
                state.safeMode.get(),
                state.nodes.save(),
                state.deleteOrders.progress(),
                state.deleteOrders.next(),
                state.deleteOrders.lastPurged(),
                state.journaled.get(),
                state.terms.save());
    }

    @Override
    public void writeTo(Consumer<byte[]> pages) {
        PagedMessages.Writer out = new PagedMessages.Writer(pages);
        Consumer<Message> messages = message -> out.put(MESSAGE.encode(message));
        messages.accept(header);
        SnapshotInodes.Writer inodes =
                new SnapshotInodes.Writer(header.sharing(), group -> messages.accept(new Message.Inodes(group)));
        inodes.write(root);
        inodes.flush();
        messages.accept(new Message.Root(0, "", 0, 0));
        snapshots.forEach(snapshot -> {
            inodes.write(snapshot.root());
            inodes.flush();
            messages.accept(new Message.Root(snapshot.id(), snapshot.name(), snapshot.directory(), snapshot.time()));
        });
        removed.forEach(tree -> {
            inodes.write(tree.directory());
            inodes.flush();
            messages.accept(new Message.Removed(tree.number(), tree.after(), tree.by(), tree.exports()));
        });
        groups(
                transactions,
                transaction -> transaction,
                group -> messages.accept(new Message.Transactions(group)),
                GROUP_SIZE);
        groups(
                deleteOrders,
                DeleteOrderLog.Order::deleteOrder,
                group -> messages.accept(new Message.DeleteOrders(group)),
                1);
        groups(retained, ChunkRetention.Numbered::retained, group -> messages.accept(new Message.Retained(group)), 1);
        parts.forEach(directory -> {
            for (int i = 0; i < directory.bytes().size(); i++) {
                messages.accept(new Message.Part(new SealedPart(
                        directory.directory(), i, directory.bytes().get(i))));
            }
        });
        groups(over, RecentMap.Entry::name, group -> messages.accept(new Message.EndedTransactions(group)), GROUP_SIZE);
        groups(answers, RetryCache.Entry::of, group -> messages.accept(new Message.Answered(group)), GROUP_SIZE);
        groups(
                skipped,
                SkippedRecords.Skipped::record,
                group -> messages.accept(new Message.Skipped(group)),
                GROUP_SIZE);
        out.flush();
    }

    private static <V extends Keyed<?>, T> void groups(
            SortedTree<?, V> all, Function<V, T> content, Consumer<List<T>> groups, int size) {
        List<T> group = new ArrayList<>();
        all.forEach(each -> {
            group.add(content.apply(each));
            if (group.size() == size) {
                groups.accept(List.copyOf(group));
                group.clear();
            }
        });
        if (!group.isEmpty()) {
            groups.accept(group);
        }
    }

    /** Replaces the whole state by that of a snapshot. */
    static void restore(Iterator<byte[]> pages, NamespaceState state) {
        PagedMessages.Reader in = new PagedMessages.Reader(pages);
        Message.Header header = (Message.Header) MESSAGE.decode(in.next());
        Restoring restoring = new Restoring(header);
        while (in.hasNext()) {
            restoring.take(MESSAGE.decode(in.next()));
        }
        restoring.finish(state);
    }

    /** Collects the messages of a snapshot. */
    private static final class Restoring {
        private final Message.Header header;
        private final SnapshotInodes.Reader inodes;
        private final List<DirectorySnapshot> snapshots = new ArrayList<>();
        private final List<Transaction> transactions = new ArrayList<>();
        private final List<String> over = new ArrayList<>();
        private final List<DeleteOrder> deleteOrders = new ArrayList<>();
        private final List<ChunkRetention.RetainedChunks> retained = new ArrayList<>();
        private final List<RemovedTrees.RemovedTree> removed = new ArrayList<>();
        private final List<SealedPart> parts = new ArrayList<>();
        private final List<RetryCache.Entry> answers = new ArrayList<>();
        private final List<SkippedRecord> skipped = new ArrayList<>();
        private DirectoryInode root;

        Restoring(Message.Header header) {
            this.header = header;
            this.inodes = new SnapshotInodes.Reader(header.sharing());
        }

        void take(Message message) {
            if (message instanceof Message.Inodes group) {
                inodes.take(group.inodes());
            } else if (message instanceof Message.Root && root == null) {
                root = (DirectoryInode) inodes.inode();
            } else if (message instanceof Message.Root top) {
                snapshots.add(new DirectorySnapshot(top.id(), top.name(), top.directory(), top.time(), inodes.inode()));
            } else if (message instanceof Message.Transactions group) {
                transactions.addAll(group.transactions());
            } else if (message instanceof Message.EndedTransactions group) {
                over.addAll(group.transactions());
            } else if (message instanceof Message.DeleteOrders group) {
                deleteOrders.addAll(group.deleteOrders());
            } else if (message instanceof Message.Retained group) {
                retained.addAll(group.retained());
            } else if (message instanceof Message.Part part) {
                parts.add(part.part());
            } else if (message instanceof Message.Answered group) {
                answers.addAll(group.answers());
            } else if (message instanceof Message.Skipped group) {
                skipped.addAll(group.records());
            } else if (message instanceof Message.Removed tree) {
                removed.add(new RemovedTrees.RemovedTree(
                        tree.number(), (DirectoryInode) inodes.inode(), tree.after(), tree.by(), tree.exports()));
            } else {
                throw new IllegalStateException("a snapshot has only one header");
            }
        }

        void finish(NamespaceState state) {
            state.tree.restore(root, header.nextInode());
            state.tree.snapshots().restore(snapshots, header.nextSnapshot());
            state.transactions.restore(transactions);
            state.endedTransactions.clear();
            over.forEach(transaction -> state.endedTransactions.put(transaction, true));
            state.deleteOrders.restore(
                    deleteOrders,
                    header.deleteOrderProgress(),
                    header.nextDeleteOrder(),
                    header.lastPurgedDeleteOrder());
            state.chunkRetention.restore(retained);
            state.removedTrees.restore(removed);
            state.unsealing.restore(parts);
            state.retryCache.restore(answers);
            state.skipped.restore(skipped);
            state.nodes.restore(header.nodes());
            state.safeMode.set(header.safeMode());
            state.journaled.set(header.journaled());
            state.terms.restore(header.terms());
        }
    }
}
