package io.rondo.dfs.client;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.client.FileStore.ListedEntry;
import io.rondo.dfs.model.PathStatus;
import io.rondo.dfs.model.SealedInodes;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceReply;
import java.util.List;
import java.util.Optional;

/** Answers from a manifest what the leader would answer if the entries of a sealed directory had inodes. */
record SealedEntries(NamespaceReply.Sealed reply, SealedTree tree) {
    private static final int FILE_MODE = 0644;

    Optional<ListedEntry> find(String inside) {
        return tree.isDirectory(inside)
                ? Optional.of(new ListedEntry(status(inside, true, 0), List.of()))
                : tree.file(inside).map(file -> new ListedEntry(status(inside, false, file.length()), file.chunks()));
    }

    /** @param path of the request, for a message */
    List<ListedEntry> list(String path) {
        List<String> listed =
                tree.isDirectory(reply.inside()) ? tree.children(reply.inside()) : List.of(reply.inside());
        return listed.stream()
                .map(inside -> find(inside).orElseThrow(() -> StorePath.missing(path)))
                .toList();
    }

    /** @param path of the request, for a message */
    NamespaceReply.File open(String path) {
        ListedEntry entry = find(reply.inside()).orElseThrow(() -> StorePath.missing(path));
        if (entry.status().directory()) {
            throw RondoException.user(ErrorCode.IS_A_DIRECTORY, path + " is a directory.");
        }
        return new NamespaceReply.File(entry.status(), entry.chunks());
    }

    /** The reply that the leader would give for the file of this inode. */
    Optional<NamespaceReply> replyFor(long inode) {
        return tree.fileAt(inode - reply.contents().inode())
                .map(file ->
                        new NamespaceReply.Sealed(reply.directory(), reply.manifest(), file.name(), reply.contents()));
    }

    private PathStatus status(String inside, boolean directory, long length) {
        PathStatus common = reply.contents();
        return new PathStatus(
                reply.directory().path() + "/" + inside,
                common.inode() + (SealedInodes.isOfEntry(common.inode()) ? tree.placeOf(inside) : 0),
                common.generation(),
                directory,
                length,
                common.replication(),
                common.chunkSize(),
                common.modified(),
                common.accessed(),
                common.owner(),
                common.group(),
                directory ? common.mode() : FILE_MODE);
    }
}
