package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.QuotaSet;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.List;

/** Sets and checks quotas. A quota may be less than what is already there; it then only forbids more. */
final class Quotas {
    /** The limit where no quota is set or a greater one. It keeps the totals of directories from overflowing. */
    private static final long MAX_TOTAL = 1L << 61;

    private final NamespaceState state;

    Quotas(NamespaceState state) {
        this.state = state;
    }

    CommandResult<NamespaceRecord, NamespaceEffect> set(NamespaceRequest.SetQuota set) {
        Inode inode = state.tree.inode(StorePath.of(set.path())).orElseThrow(() -> StorePath.missing(set.path()));
        if (inode instanceof SealedDirectory sealed) {
            throw new NeedsUnsealing(sealed);
        }
        if (!inode.directory()) {
            throw RondoException.user(
                    ErrorCode.NOT_A_DIRECTORY, set.path() + " is a file, and only directories have quotas.");
        }
        if (set.names() == 0) {
            throw RondoException.user(
                    "bad-quota", "The directory itself counts as a name, so its quota of names is at least 1.");
        }
        return CommandResult.of(
                List.of(new QuotaSet(inode.number(), set.names(), set.space())),
                List.of(),
                new NamespaceReply.Done(true));
    }

    /** The existing directories above a path, from the root down. */
    static List<DirectoryInode> existingAncestors(NamespaceTree tree, StorePath path) {
        List<DirectoryInode> above = new ArrayList<>(List.of(tree.root()));
        List<String> names = path.names();
        for (int i = 0; i < names.size() - 1; i++) {
            if (!(above.get(i).child(names.get(i)) instanceof DirectoryInode directory)) {
                break;
            }
            above.add(directory);
        }
        return above;
    }

    /** Throws if {@code more} does not fit into the quotas of these directories. */
    static void require(NamespaceTree tree, List<DirectoryInode> above, SubtreeTotals more) {
        for (DirectoryInode directory : above) {
            require(tree, directory, SubtreeTotals.NOTHING, more);
        }
    }

    /** Throws if {@code more} does not fit into a directory's quota once {@code replaced} has left the directory. */
    static void require(NamespaceTree tree, Inode directory, SubtreeTotals replaced, SubtreeTotals more) {
        SubtreeTotals staying = directory.totals().minus(replaced);
        require(tree, directory, "name", directory.quota().names(), staying.names(), more.names());
        require(tree, directory, "space", directory.quota().space(), staying.space(), more.space());
    }

    private static void require(NamespaceTree tree, Inode directory, String what, long quota, long present, long more) {
        long limit = quota < 0 ? MAX_TOTAL : Math.min(quota, MAX_TOTAL);
        if (more > 0 && (more > MAX_TOTAL || present + more > limit)) {
            throw RondoException.user(
                    what.equals("name") ? ErrorCode.NAME_QUOTA_EXCEEDED : ErrorCode.SPACE_QUOTA_EXCEEDED,
                    "The directory " + tree.path(directory.number()) + " may hold " + limit
                            + (what.equals("name") ? " names" : " bytes, replicas included,")
                            + (present == 0
                                    ? " and has no room for " + more
                                    : " and holds " + present + ", so there is no room for " + more + " more")
                            + ". Remove something, or raise the"
                            + " quota with bin/ring quota.");
        }
    }
}
