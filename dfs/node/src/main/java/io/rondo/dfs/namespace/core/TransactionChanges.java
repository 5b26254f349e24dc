package io.rondo.dfs.namespace.core;

import io.rondo.base.error.RondoException;
import io.rondo.base.text.Excerpt;
import io.rondo.dfs.model.OutputKind;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.Finished;
import io.rondo.dfs.namespace.core.NamespaceRecord.OutputListed;
import io.rondo.dfs.namespace.core.NamespaceRecord.Prepared;
import io.rondo.dfs.namespace.core.NamespaceRecord.Published;
import io.rondo.dfs.namespace.core.NamespaceRecord.Reserved;
import io.rondo.dfs.namespace.core.NamespaceRecord.SkippedRemoved;
import io.rondo.dfs.namespace.core.Transaction.PreparedOutput;
import io.rondo.dfs.protocol.NamespaceReply.ManifestRef;
import io.rondo.dfs.protocol.NamespaceRequest.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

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
                        prepared.directories(),
                        prepared.number(),
                        false)));
        if (prepared.number() != 0) {
            state.tree.withNumbersFrom(prepared.number(), state.tree::takeNumber);
            state.dropUnusedParts();
        }
    }

    void list(OutputListed listed) {
        Transaction transaction = transaction(listed.transaction());
        state.transactions.put(transaction.with(
                transaction.adding(listed.number()).orElseThrow().asListed()));
    }

    void publish(Published published) {
        Transaction transaction = transaction(published.transaction());
        if (transaction.published()) {
            throw new IllegalStateException("the transaction " + transaction.id() + " was published before");
        }
        state.tree.withNumbersFrom(
                published.first(),
                () -> transaction.outputs().forEach(output -> publish(transaction, output, published)));
        state.transactions.put(transaction.asPublished());
        state.dropUnusedParts();
    }

    private void publish(Transaction transaction, Target output, Published published) {
        long time = published.time();
        NamespaceTree tree = state.tree;
        StorePath path = StorePath.known(output.path());
        PreparedOutput vote = transaction.vote(path).orElseThrow();
        Optional<Inode> present = tree.inode(path);
        if (present.isPresent() && output.kept().any()) {
            add(addition(transaction, output, time, tree::takeNumber), published);
            state.chunkRetention.added(vote.manifest(), transaction.id());
            return;
        }
        present.ifPresent(old -> replace(old, time, published.atOnce()));
        DirectoryInode parent = tree.makeDirectories(path.parent(), transaction.owner(), time);
        if (output.kind() == OutputKind.FILE) {
            Inode file = singleFile(written(transaction, vote, parent, time), tree::takeNumber);
            tree.attach(file, parent.number(), time);
            state.chunkRetention.added(vote.manifest(), transaction.id());
        } else {
            Quota quota = present.isPresent() && published.keepsQuotas()
                    ? present.get().quota()
                    : Quota.NONE;
            tree.attach(sealed(transaction, vote, tree.takeNumber(), parent, time, quota), parent.number(), time);
        }
    }

    /** Throws {@link NeedsUnsealing} until the journal has the output's manifest, and USER unless that lists one file. */
    void requireSingleFile(Transaction transaction, Target output) {
        PreparedOutput vote = transaction.vote(StorePath.known(output.path())).orElseThrow();
        SealedDirectory written = written(transaction, vote, state.tree.root(), 0);
        if (!vote.listed()) {
            throw new NeedsUnsealing(written);
        }
        singleFile(written, () -> 0);
    }

    /** The only file of an output, under the output's name. */
    private Inode singleFile(SealedDirectory written, LongSupplier numbers) {
        List<Inode> children = new ArrayList<>();
        state.unsealing.written(written, numbers).children().forEach(children::add);
        if (children.size() != 1 || children.get(0).directory() || written.files() != 1) {
            throw RondoException.user(
                    "output-unusable",
                    "The output " + written.name() + " is to be one file, but its job wrote something else.");
        }
        return children.get(0).movedTo(written.name(), written.history());
    }

    /** An output whose files get their inodes before they enter the tree. */
    private SealedDirectory written(Transaction transaction, PreparedOutput vote, Inode above, long time) {
        return sealed(transaction, vote, vote.number(), above, time, Quota.NONE);
    }

    /** @param above gives the group */
    private SealedDirectory sealed(
            Transaction transaction, PreparedOutput vote, long number, Inode above, long time, Quota quota) {
        return new SealedDirectory(
                number,
                vote.place().name(),
                new InodeAttributes(
                        transaction.owner(),
                        above.attributes().group(),
                        InodeAttributes.DIRECTORY_MODE,
                        state.nodes.replication(),
                        SEALED_CHUNK),
                time,
                time,
                state.tree.snapshots().historyOfNew(),
                transaction.id(),
                vote.manifest(),
                vote.files(),
                vote.bytes(),
                vote.directories(),
                quota,
                null);
    }

    /**
     * What a prepared output changes in the directory that is in its place. Changes nothing but {@code numbers}. Throws
     * {@link NeedsUnsealing} until the journal has the files of the output, and those of the directories that change.
     */
    Addition addition(Transaction transaction, Target output, long time, LongSupplier numbers) {
        StorePath path = StorePath.known(output.path());
        Inode present = state.tree.inode(path).orElseThrow();
        PreparedOutput vote = transaction.vote(path).orElseThrow();
        SealedDirectory written = written(transaction, vote, present, time);
        if (!vote.listed()) {
            throw new NeedsUnsealing(written);
        }
        return Addition.of(path, present, state.unsealing.written(written, numbers), output.kept());
    }

    private void add(Addition addition, Published published) {
        long time = published.time();
        Addition.Entries top = addition.entries().get(0);
        for (Addition.Entries entries : addition.entries()) {
            List<Inode> removed = entries.removed();
            // A last job's _SUCCESS alone is not worth a place in the trash.
            if (removed.stream().allMatch(Addition::isSuccess) || !state.tree.canMake(TRASH)) {
                removed.forEach(file -> state.remove(file, time, published.atOnce()));
            } else {
                long trash = trashFor(top, entries.path(), published);
                removed.forEach(file -> state.tree.move(file, trash, file.name(), time));
            }
            entries.added()
                    .forEach(inode ->
                            state.tree.attach(inode, entries.directory().number(), time));
        }
    }

    /**
     * Makes the directory in the trash for the files of a partition. Its path is as if the whole output had been
     * replaced, and each directory on it has the owner and mode of its original.
     */
    private long trashFor(Addition.Entries output, StorePath partition, Published published) {
        long time = published.time();
        Inode original = output.directory();
        DirectoryInode copy = copyIn(
                state.tree.makeDirectories(TRASH, "rondo", time),
                nameInTrash(original, original.number() + "-" + published.first(), time),
                original,
                time);
        for (String name : partition
                .names()
                .subList(output.path().names().size(), partition.names().size())) {
            original = ((DirectoryInode) original).child(name);
            copy = copyIn(copy, name, original, time);
        }
        return copy.number();
    }

    private DirectoryInode copyIn(DirectoryInode parent, String name, Inode original, long time) {
        if (parent.child(name) instanceof DirectoryInode made) {
            return made;
        }
        DirectoryInode copy = DirectoryInode.empty(
                state.tree.takeNumber(),
                name,
                original.attributes(),
                time,
                state.tree.snapshots().historyOfNew());
        state.tree.attach(copy, parent.number(), time);
        return copy;
    }

    /** @param unique tells apart what is replaced within a millisecond */
    private static String nameInTrash(Inode old, String unique, long time) {
        return Excerpt.beginning(time + "-" + unique + "-" + old.name(), MAX_IN_TRASH);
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
        state.tree.move(old, trash.number(), nameInTrash(old, String.valueOf(old.number()), time), time);
    }

    /** Also notes a transaction that is not known: its reservation may be delayed. */
    void finish(Finished finished) {
        Transaction known = state.transactions.get(finished.transaction());
        if (known == null) {
            noteEnded(finished.transaction());
            return;
        }
        state.transactions.put(transaction(known.id()).asFinished());
        state.dropUnusedParts();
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
