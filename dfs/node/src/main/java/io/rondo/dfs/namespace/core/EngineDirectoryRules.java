package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Principal;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceRequest;
import io.rondo.dfs.protocol.UserIdentity;

/**
 * What users may not do in the engine's directory, whatever the modes say. All users leave their jobs there, and the
 * first one makes the directories, which must give that user no power over the others.
 */
final class EngineDirectoryRules {

    static final String TRASH = "trash";
    private static final String HISTORY = "history";

    private EngineDirectoryRules() {}

    private static boolean isShared(StorePath path) {
        return path.names().size() <= 2 && NamespaceTree.ENGINE.contains(path);
    }

    private static boolean isIn(String directory, StorePath path) {
        return path.names().size() > 1
                && NamespaceTree.ENGINE.contains(path)
                && path.names().get(1).equals(directory);
    }

    /** Whether the path is directly in the directory of a workflow, whose mode says who may write there. */
    static boolean isTemporaryOutput(StorePath path) {
        return path.names().size() == 4
                && StorePath.of(StorePath.TEMPORARY_DIRECTORY).contains(path);
    }

    /** The engine counts as the owner of its directory and of those directly in it. */
    static InodeAttributes ofShared(InodeAttributes stored) {
        return stored.withOwner(Principal.ENGINE);
    }

    /** A replaced output is for its owner alone, since the directories that protected it are no longer above it. */
    static InodeAttributes ofReplacedOutput(InodeAttributes stored) {
        return new InodeAttributes(
                stored.owner(), stored.group(), stored.mode() & 0700, stored.replication(), stored.chunkSize());
    }

    /** Users may not replace or backdate a shared directory, change the history, or stop the cleaning by a snapshot. */
    static void check(UserIdentity user, NamespaceRequest request) {
        if (request instanceof NamespaceRequest.Create create) {
            requireNotShared(user, create.path());
        } else if (request instanceof NamespaceRequest.Rename rename) {
            checkMove(user, rename.from(), rename.to());
        } else if (request instanceof NamespaceRequest.Replace replace) {
            checkMove(user, replace.from(), replace.to());
        } else if (request instanceof NamespaceRequest.SetAttributes set) {
            requireNotShared(user, set.path());
            requireMayChange(user, StorePath.of(set.path()));
        } else if (request instanceof NamespaceRequest.Append append) {
            requireMayChange(user, StorePath.of(append.path()));
        } else if (request instanceof NamespaceRequest.Concat concat) {
            requireMayChange(user, StorePath.of(concat.target()));
        } else if (request instanceof NamespaceRequest.TakeSnapshot take) {
            refuseIf(NamespaceTree.ENGINE.contains(StorePath.of(take.path())), user, StorePath.of(take.path()));
        }
    }

    /** The master deletes here with its own rights, so nothing of other users may be moved in. */
    private static void checkMove(UserIdentity user, String from, String to) {
        requireNotShared(user, to);
        StorePath target = StorePath.of(to);
        refuseIf(NamespaceTree.ENGINE.contains(target) && !target.parent().contains(StorePath.of(from)), user, target);
    }

    private static void requireNotShared(UserIdentity user, String path) {
        refuseIf(isShared(StorePath.of(path)), user, StorePath.of(path));
    }

    /** Files of users in the history of jobs or in the trash for replaced outputs could stop or mislead the engine. */
    static void requireMayAdd(UserIdentity user, StorePath path) {
        refuseIf(isIn(HISTORY, path) || isIn(TRASH, path), user, path);
    }

    static void requireMayChange(UserIdentity user, StorePath path) {
        refuseIf(isIn(HISTORY, path), user, path);
    }

    private static void refuseIf(boolean refused, UserIdentity user, StorePath path) {
        if (refused) {
            throw RondoException.user(
                    ErrorCode.ACCESS_DENIED,
                    "Permission denied: user=" + user.user() + ", path=" + path
                            + ". Only the engine changes what is there.");
        }
    }
}
