package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.base.text.Excerpt;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.DirectoriesMade;
import io.rondo.dfs.namespace.core.NamespaceRecord.FileCreated;
import io.rondo.dfs.namespace.core.NamespaceRecord.KeptForReaders;
import io.rondo.dfs.namespace.core.NamespaceRecord.Moved;
import io.rondo.dfs.namespace.core.NamespaceRecord.Removed;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides what is made, renamed and deleted at paths. */
final class PathRules {
    /** The limit of HDFS. */
    private static final int MAX_REPLICAS = 512;

    private final NamespaceState state;

    private final int level;

    /** @param level the cluster's feature level */
    PathRules(NamespaceState state, int level) {
        this.level = level;
        this.state = state;
    }

    private static CommandResult<NamespaceRecord, NamespaceEffect> decided(
            NamespaceRecord record, NamespaceReply reply) {
        return CommandResult.of(List.of(record), List.of(), reply);
    }

    CommandResult<NamespaceRecord, NamespaceEffect> makeDirectories(NamespaceRequest.MakeDirectories make, long now) {
        StorePath path = StorePath.of(make.path());
        Optional<Inode> present = state.tree.inode(path);
        if (present.isPresent()) {
            if (!present.get().directory()) {
                throw RondoException.user(ErrorCode.PATH_EXISTS, path + " is a file.");
            }
            return CommandResult.reply(new NamespaceReply.Done(false));
        }
        requireQuota(path, SubtreeTotals.NOTHING);
        return decided(
                new DirectoriesMade(
                        path.toString(),
                        make.owner(),
                        now,
                        make.mode() & AttributeRules.MODES,
                        state.tree.nextNumber()),
                new NamespaceReply.Done(true));
    }

    CommandResult<NamespaceRecord, NamespaceEffect> create(NamespaceRequest.Create create, long now) {
        StorePath path = StorePath.of(create.path());
        Optional<NamespaceReply> before = state.retryCache.replyToOpening(create.request(), path, state.tree);
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        if (create.chunkSize() < 1
                || create.chunkSize() > RequestCheck.MAX_BYTES
                || create.replication() < 1
                || create.replication() > MAX_REPLICAS) {
            throw RondoException.user(
                    "bad-file",
                    "A file needs chunks of at least 1 byte and 1 to " + MAX_REPLICAS + " replicas, not chunks of "
                            + create.chunkSize() + " and " + create.replication() + " replicas.");
        }
        Optional<Inode> present = state.tree.inode(path);
        if (present.isPresent() && present.get().directory()) {
            throw RondoException.user(ErrorCode.IS_A_DIRECTORY, path + " is a directory.");
        }
        if (present.isPresent() && !create.overwrite()) {
            throw RondoException.user(ErrorCode.PATH_EXISTS, path + " exists already.");
        }
        requireQuota(path, present.map(Inode::totals).orElse(SubtreeTotals.NOTHING));
        FileCreated made = new FileCreated(
                create.request(),
                path.toString(),
                create.owner(),
                create.replication(),
                create.chunkSize(),
                now,
                create.mode() & AttributeRules.MODES,
                state.tree.nextNumber());
        List<NamespaceRecord> records = present.isPresent() && create.beingRead() && level >= KeptForReaders.LEVEL
                ? List.of(new KeptForReaders(present.get().number(), now), made)
                : List.of(made);
        return CommandResult.of(records, List.of(), RetryCache.created(state.replyToCreate(made), path));
    }

    /** Checks the quotas for a new name and the missing directories above it, less what it replaces. */
    private void requireQuota(StorePath path, SubtreeTotals inPlaceOf) {
        List<DirectoryInode> above = Quotas.existingAncestors(state.tree, path);
        long names = path.names().size() + 1L - above.size();
        Quotas.require(state.tree, above, new SubtreeTotals(0, names, 0, 0).minus(inPlaceOf));
    }

    CommandResult<NamespaceRecord, NamespaceEffect> rename(NamespaceRequest.Rename rename, boolean replace, long now) {
        Optional<NamespaceReply> before = state.retryCache.replyToChange(rename.request());
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        StorePath from = StorePath.of(rename.from());
        StorePath to = StorePath.of(rename.to());
        Inode inode = state.tree.inode(from).orElseThrow(() -> StorePath.missing(rename.from()));
        Optional<Inode> present = state.tree.inode(to);
        present.ifPresent(there -> refuseToReplace(there, inode, rename.to(), replace));
        Inode parent = state.tree
                .inode(to.parent())
                .orElseThrow(() -> StorePath.missing(to.parent().toString()));
        if (!parent.directory()) {
            throw RondoException.user(ErrorCode.NOT_A_DIRECTORY, to.parent() + " is a file.");
        }
        if (parent instanceof SealedDirectory sealed) {
            throw new NeedsUnsealing(sealed);
        }
        if (from.contains(to)) {
            throw RondoException.user(ErrorCode.BAD_PATH, from + " cannot be moved into itself.");
        }
        if (inode instanceof DirectoryInode directory && !LongestPath.fits(to, directory)) {
            throw RondoException.user(
                    ErrorCode.BAD_PATH,
                    Excerpt.shortened(from.toString(), 200) + " cannot be moved to "
                            + Excerpt.shortened(to.toString(), 200)
                            + ": a path in it would become too long. A path has at most "
                            + StorePath.LIMITS + ".");
        }
        if (SnapshotRules.isInTrash(to) && !SnapshotRules.isInTrash(from)) {
            SnapshotRules.requireNoneBelow(state.tree, inode, rename.from());
        }
        List<DirectoryInode> into = new ArrayList<>(Quotas.existingAncestors(state.tree, to));
        // the totals of directories above both places do not change
        into.removeAll(state.tree.ancestors(inode.number()));
        Quotas.require(
                state.tree,
                into,
                inode.totals().minus(present.map(Inode::totals).orElse(SubtreeTotals.NOTHING)));
        Moved moved = new Moved(rename.request(), from.toString(), to.toString(), now);
        return decided(moved, new NamespaceReply.Done(true));
    }

    private void refuseToReplace(Inode present, Inode moving, String path, boolean replace) {
        if (!replace || present.number() == moving.number()) {
            throw RondoException.user(ErrorCode.PATH_EXISTS, path + " exists already.");
        }
        if (present.directory() != moving.directory()) {
            throw RondoException.user(
                    present.directory() ? ErrorCode.IS_A_DIRECTORY : ErrorCode.NOT_A_DIRECTORY,
                    path + " is a " + (present.directory() ? "directory." : "file."));
        }
        if (isNonEmpty(present) || present.number() == NamespaceTree.ROOT) {
            throw RondoException.user(ErrorCode.DIRECTORY_NOT_EMPTY, path + " is not empty.");
        }
        SnapshotRules.requireNoneBelow(state.tree, present, path);
    }

    private static boolean isNonEmpty(Inode inode) {
        return inode instanceof DirectoryInode directory ? !directory.isEmpty() : inode.directory();
    }

    CommandResult<NamespaceRecord, NamespaceEffect> delete(NamespaceRequest.Delete delete, long now) {
        Optional<NamespaceReply> before = state.retryCache.replyToChange(delete.request());
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        StorePath path = StorePath.of(delete.path());
        Optional<Inode> inode = state.tree.inode(path);
        if (inode.isEmpty()) {
            // The request is remembered, or a late copy of it would remove what is created here next.
            return decided(RetryCache.unchanged(delete.request()), new NamespaceReply.Done(false));
        }
        if (inode.get().number() == NamespaceTree.ROOT) {
            throw RondoException.user(ErrorCode.BAD_PATH, "The root cannot be removed.");
        }
        if (isNonEmpty(inode.get()) && !delete.recursive()) {
            throw RondoException.user(ErrorCode.DIRECTORY_NOT_EMPTY, delete.path() + " is not empty.");
        }
        SnapshotRules.requireNoneBelow(state.tree, inode.get(), delete.path());
        return decided(
                new Removed(delete.request(), path.toString(), now, RemovedTrees.BATCH_SIZE),
                new NamespaceReply.Done(true));
    }
}
