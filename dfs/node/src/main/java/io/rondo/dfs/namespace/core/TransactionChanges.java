package io.rondo.dfs.namespace.core;

import io.rondo.base.text.Excerpt;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.Finished;
import io.rondo.dfs.namespace.core.NamespaceRecord.Prepared;
import io.rondo.dfs.namespace.core.NamespaceRecord.Published;
import io.rondo.dfs.namespace.core.NamespaceRecord.Reserved;
import io.rondo.dfs.namespace.core.NamespaceRecord.SkippedRemoved;
import io.rondo.dfs.namespace.core.Transaction.PreparedOutput;
import io.rondo.dfs.protocol.NamespaceReply.ManifestRef;
import java.util.List;

/** Applies the records of jobs' commits to the state. */
final class TransactionChanges {
    private static final StorePath TRASH = StorePath.of(StorePath.ENGINE_DIRECTORY + "/trash");
    private static final int MAX_IN_TRASH = 1_000;
    private static final long SEALED_CHUNK = 64L << 20;

    private final NamespaceState state;

    TransactionChanges(NamespaceState state) {
        this.state = state;
    }

    private Transaction transaction(String id) {
        Transaction known = state.transactions.get(id);
        if (known == null || known.finished()) {
            throw new IllegalStateException("the transaction " + id + " is not open");
        }
        return known;
    }

    void reserve(Reserved reserved) {
        if (state.transactions.has(reserved.transaction())) {
            throw new IllegalStateException("the transaction " + reserved.transaction() + " is open already");
        }
        state.transactions.put(Transaction.reserved(reserved.transaction(), reserved.outputs(), reserved.owner()));
    }

    void prepare(Prepared prepared) {
        state.transactions.put(transaction(prepared.transaction())
                .with(new PreparedOutput(
                        prepared.path(),
                        prepared.manifest(),
                        prepared.files(),
                        prepared.bytes(),
                        prepared.directories())));
    }

    void publish(Published published) {
        Transaction transaction = transaction(published.transaction());
        if (transaction.published()) {
            throw new IllegalStateException("the transaction " + transaction.id() + " was published before");
        }
        state.tree.withNumbersFrom(
                published.first(), () -> transaction.places().forEach(path -> publish(transaction, path, published)));
        state.transactions.put(transaction.asPublished());
    }

    private void publish(Transaction transaction, StorePath path, Published published) {
        long time = published.time();
        NamespaceTree tree = state.tree;
        tree.inode(path).ifPresent(old -> replace(old, time, published.atOnce()));
        PreparedOutput vote = transaction.vote(path).orElseThrow();
        String owner = transaction.owner();
        DirectoryInode parent = tree.makeDirectories(path.parent(), owner, time);
        SealedDirectory sealed = new SealedDirectory(
                tree.takeNumber(),
                path.name(),
                new InodeAttributes(
                        owner,
                        parent.attributes().group(),
                        InodeAttributes.DIRECTORY_MODE,
                        state.nodes.replication(),
                        SEALED_CHUNK),
                time,
                time,
                tree.snapshots().historyOfNew(),
                transaction.id(),
                vote.manifest(),
                vote.files(),
                vote.bytes(),
                vote.directories());
        tree.attach(sealed, parent.number(), time);
    }

    /**
     * Moves what an output replaces to the trash, where it stays for a time. Deletes it if a user's file is in the
     * place of the trash.
     */
    private void replace(Inode old, long time, int atOnce) {
        if (!state.tree.canMake(TRASH)) {
            state.remove(old, time, atOnce);
            return;
        }
        DirectoryInode trash = state.tree.makeDirectories(TRASH, "rondo", time);
        String name = time + "-" + old.number() + "-" + old.name();
        state.tree.move(old, trash.number(), Excerpt.beginning(name, MAX_IN_TRASH), time);
    }

    /** Also notes a transaction that is not known: its reservation may be delayed. */
    void finish(Finished finished) {
        Transaction known = state.transactions.get(finished.transaction());
        if (known == null) {
            noteEnded(finished.transaction());
            return;
        }
        state.transactions.put(transaction(known.id()).asFinished());
        if (!known.held()) {
            deleteLeftovers(known);
        }
    }

    private void deleteLeftovers(Transaction transaction) {
        List<ManifestRef> published = transaction.published()
                ? transaction.prepared().stream()
                        .map(vote -> new ManifestRef(vote.manifest()))
                        .toList()
                : List.of();
        state.deleteOrders.transactionOver(transaction.id(), published);
    }

    void noteEnded(String transaction) {
        state.endedTransactions.put(transaction, true);
    }

    /**
     * Keeps the chunks of a job that was committed, but whose publication was skipped, until a person has looked at it.
     */
    void holdChunks(String id) {
        Transaction known = state.transactions.get(id);
        state.transactions.put((known == null ? Transaction.reserved(id, List.of(), "rondo") : known).held(true));
    }

    void removeSkipped(SkippedRemoved removed) {
        state.skipped.remove(removed.through());
        if (state.skipped.isEmpty()) {
            for (Transaction held : state.transactions.matching(Transaction::held)) {
                state.transactions.put(held.held(false));
                if (held.finished()) {
                    deleteLeftovers(held);
                }
            }
        }
    }
}
