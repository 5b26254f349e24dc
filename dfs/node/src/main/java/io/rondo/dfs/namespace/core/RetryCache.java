package io.rondo.dfs.namespace.core;

import io.rondo.base.error.RondoException;
import io.rondo.base.undo.UndoLog;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.protocol.NamespaceReply;
import java.util.List;
import java.util.Optional;

/**
 * Replies to the last requests, for clients that ask again after a lost reply. Only a few bytes are kept of each; the
 * rest of the reply is made from the request and the tree. A session answers the copies of one call before they get
 * here, so this serves clients and clusters without sessions, and callers that use an id in a second call.
 */
final class RetryCache {
    /** As many as are sent in some seconds at the highest rate. */
    static final int MAX = 20_000;

    /** Follows the id of a request that changed nothing. A new kind of record would need a new feature level. */
    private static final String UNCHANGED = "\0unchanged";

    private final RecentMap<CachedReply> replies;

    /**
     * The part of a reply that is kept. Snapshots contain it, so alternatives and components are appended, never
     * reordered.
     */
    sealed interface CachedReply permits CachedReply.Done, CachedReply.Created, CachedReply.Opened {
        record Done() implements CachedReply {}

        record Created(long inode, InodeAttributes attributes, long time) implements CachedReply {}

        /** Opened for appending, by the writer of this generation. */
        record Opened(long inode, int generation) implements CachedReply {}
    }

    record Entry(String request, CachedReply answer) {
        static Entry of(RecentMap.Entry<CachedReply> entry) {
            return new Entry(entry.name(), entry.value());
        }
    }

    RetryCache(UndoLog log, int most) {
        replies = new RecentMap<>(log, most);
    }

    void put(String request, CachedReply answer) {
        replies.put(request, answer);
    }

    void done(String request) {
        put(request, new CachedReply.Done());
    }

    /** The record that remembers a request which found nothing to change. */
    static NamespaceRecord unchanged(String request) {
        return new NamespaceRecord.RequestDone(request + UNCHANGED);
    }

    /** The earlier reply to a request that only reports success. */
    Optional<NamespaceReply> replyToChange(String request) {
        if (replies.has(request + UNCHANGED)) {
            return Optional.of(new NamespaceReply.Done(false));
        }
        return replies.has(request) ? Optional.of(new NamespaceReply.Done(true)) : Optional.empty();
    }

    /**
     * The earlier reply to a request to create a file or to append to it. Throws {@code writer-replaced} if the file
     * was opened for appending and another writer has replaced this one since.
     */
    Optional<NamespaceReply> replyToOpening(String request, StorePath path, NamespaceTree tree) {
        CachedReply answer = replies.get(request);
        if (answer instanceof CachedReply.Created created) {
            return Optional.of(created(created, path));
        }
        if (answer instanceof CachedReply.Opened opened) {
            return Optional.of(opened(opened, path, tree));
        }
        if (answer != null) {
            throw RondoException.user(
                    "request-reused",
                    "The id " + request + " was used for another request. Each request needs its own id.");
        }
        return Optional.empty();
    }

    static NamespaceReply created(CachedReply.Created created, StorePath path) {
        FileInode file = FileInode.empty(
                created.inode(), path.name(), created.attributes(), created.time(), LocationHistory.ALWAYS);
        return new NamespaceReply.File(file.status(path.toString()), List.of());
    }

    /** If the generation is the same, no other writer can have written. */
    private static NamespaceReply opened(CachedReply.Opened opened, StorePath path, NamespaceTree tree) {
        if (tree.has(opened.inode())
                && tree.byNumber(opened.inode()) instanceof FileInode file
                && file.generation() == opened.generation()
                && file.writing()) {
            return FileReplies.of(file, path.toString());
        }
        throw RondoException.user(
                "writer-replaced",
                path + " was removed or opened by another writer, so this writer cannot write any more.");
    }

    /** All entries, the oldest first. */
    SortedTree<Long, RecentMap.Entry<CachedReply>> current() {
        return replies.current();
    }

    void restore(List<Entry> saved) {
        replies.clear();
        saved.forEach(each -> put(each.request(), each.answer()));
    }
}
