package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.namespace.core.NamespaceRecord.ChunksAdded;
import io.rondo.dfs.namespace.core.NamespaceRecord.ChunksJoined;
import io.rondo.dfs.namespace.core.NamespaceRecord.GenerationOpened;
import io.rondo.dfs.namespace.core.NamespaceRecord.TailReplaced;
import io.rondo.dfs.namespace.core.NamespaceRecord.WriterSeen;
import io.rondo.dfs.namespace.core.NamespaceRecord.WritingEnded;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.List;
import java.util.Optional;

/**
 * Decides which client may write a file: the one that opened its current generation, until it reports that it is done.
 * A later generation fences the writers of earlier ones, by a record. {@link OrphanRules} ends writers that have
 * given no sign for a day in the same way.
 */
final class WriterRules {
    private static final int MAX_CHUNKS = 1_000_000;

    private final NamespaceState state;

    WriterRules(NamespaceState state) {
        this.state = state;
    }

    private FileInode file(String path) {
        Inode inode = state.tree.inode(StorePath.of(path)).orElseThrow(() -> StorePath.missing(path));
        return file(inode, path);
    }

    private static FileInode file(Inode inode, String path) {
        if (inode instanceof FileInode file) {
            return file;
        }
        throw RondoException.user(ErrorCode.IS_A_DIRECTORY, path + " is a directory.");
    }

    private String path(FileInode file) {
        return state.tree.path(file.number());
    }

    CommandResult<NamespaceRecord, NamespaceEffect> append(NamespaceRequest.Append append, long now) {
        StorePath path = StorePath.of(append.path());
        Optional<NamespaceReply> before = state.retryCache.replyToOpening(append.request(), path, state.tree);
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        FileInode file = file(append.path());
        NamespaceReply reply = FileReplies.of(file.reopened(now, null), path.toString());
        return CommandResult.of(
                List.of(new GenerationOpened(append.request(), file.number(), now, null)), List.of(), reply);
    }

    /** Notes in the result of {@link #append} who has opened the file. */
    static CommandResult<NamespaceRecord, NamespaceEffect> openedBy(
            String user, CommandResult<NamespaceRecord, NamespaceEffect> result) {
        List<NamespaceRecord> records = result.records().stream()
                .map(record -> record instanceof GenerationOpened opened
                        ? new GenerationOpened(opened.request(), opened.inode(), opened.time(), user)
                        : record)
                .toList();
        return CommandResult.of(records, result.effects(), result.reply());
    }

    CommandResult<NamespaceRecord, NamespaceEffect> keepOpen(NamespaceRequest.KeepOpen keep, long now) {
        FileInode file = file(state.tree.byNumber(keep.inode()), "The number " + keep.inode());
        requireGeneration(file, keep.generation());
        return file.writing()
                ? done(new WriterSeen(keep.inode(), now))
                : CommandResult.reply(new NamespaceReply.Done(false));
    }

    CommandResult<NamespaceRecord, NamespaceEffect> addChunks(NamespaceRequest.AddChunks add, long now) {
        Optional<NamespaceReply> before = state.retryCache.replyToChange(add.request());
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        FileInode file = file(state.tree.byNumber(add.inode()), "The number " + add.inode());
        requireGeneration(file, add.generation());
        boolean there = hasChunks(file, add);
        if (there && (!add.last() || !file.writing())) {
            // a repeated request that is no longer in the retry cache
            return CommandResult.reply(new NamespaceReply.Done(false));
        }
        if (!there && (file.chunkCount() != add.from() || !file.writing())) {
            throw RondoException.user(
                    "writer-confused",
                    path(file) + " has " + file.chunkCount() + " chunks, not " + add.from()
                            + ", or its writer has closed it.");
        }
        List<ChunkRef> more = there ? List.of() : add.chunks();
        if (!more.isEmpty()) { // a file of an earlier version may have more, and can still be closed
            requireChunkLimit(path(file), file.chunkCount() + (long) more.size());
        }
        Quotas.require(
                state.tree,
                state.tree.ancestors(file.number()),
                SubtreeTotals.ofChunks(more, file.attributes().replication()));
        return done(new ChunksAdded(add.request(), add.inode(), more, now, add.last(), nextSnapshot()));
    }

    /**
     * Whether the file already has these chunks at this position. For a new request this is quick, since nothing is
     * there.
     */
    private static boolean hasChunks(FileInode file, NamespaceRequest.AddChunks add) {
        long to = (long) add.from() + add.chunks().size();
        return add.from() >= 0
                && file.chunkCount() >= to
                && (add.chunks().isEmpty()
                        || file.chunks().subList(add.from(), (int) to).equals(add.chunks()));
    }

    /** Throws if a file would have more chunks than can be listed. */
    static void requireChunkLimit(String path, long chunks) {
        if (chunks > MAX_CHUNKS) {
            throw RondoException.user(
                    "too-many-chunks",
                    path + " would have " + chunks + " chunks, more than the limit of " + MAX_CHUNKS
                            + ". Each sync and each append adds one. Copy the file, which makes fewer chunks, and"
                            + " write to the copy.");
        }
    }

    CommandResult<NamespaceRecord, NamespaceEffect> replaceTail(NamespaceRequest.ReplaceTail replace, long now) {
        Optional<NamespaceReply> before = state.retryCache.replyToChange(replace.request());
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        FileInode file = file(state.tree.byNumber(replace.inode()), "The number " + replace.inode());
        requireGeneration(file, replace.generation());
        List<ChunkRef> chunks = file.chunks();
        boolean shorter = replace.keep() >= 0
                && replace.keep() < chunks.size()
                && replace.tail().stream().mapToLong(ChunkRef::length).sum()
                        < chunks.get(replace.keep()).length();
        if (!shorter || !file.writing()) {
            throw RondoException.user(
                    "writer-confused",
                    path(file) + " has " + chunks.size() + " chunks and cannot be cut after the first " + replace.keep()
                            + " like this, or its writer has closed it.");
        }
        return done(new TailReplaced(replace.request(), replace.inode(), replace.keep(), replace.tail(), now));
    }

    /** Replaces small chunks at the end by one with the same bytes. */
    CommandResult<NamespaceRecord, NamespaceEffect> join(NamespaceRequest.JoinChunks join, long now) {
        Optional<NamespaceReply> before = state.retryCache.replyToChange(join.request());
        if (before.isPresent()) {
            return CommandResult.reply(before.get());
        }
        FileInode file = file(state.tree.byNumber(join.inode()), "The number " + join.inode());
        requireGeneration(file, join.generation());
        List<ChunkRef> chunks = file.chunks();
        List<ChunkRef> small = join.from() >= 0 && join.from() < chunks.size()
                ? chunks.subList(join.from(), chunks.size())
                : List.of();
        if (small.contains(join.joined())) {
            // a repeated request that is no longer in the retry cache
            return CommandResult.reply(new NamespaceReply.Done(false));
        }
        boolean same = !small.isEmpty()
                && small.stream().mapToLong(ChunkRef::length).sum()
                        == join.joined().length();
        if (!same || !file.writing()) {
            throw RondoException.user(
                    "writer-confused",
                    path(file) + " has " + chunks.size() + " chunks, and those from " + join.from()
                            + " on do not have the length of the joined one, or its writer has closed it.");
        }
        return done(new ChunksJoined(join.request(), join.inode(), join.from(), join.joined(), now, nextSnapshot()));
    }

    private int nextSnapshot() {
        DirectorySnapshots snapshots = state.tree.snapshots();
        return snapshots.isEmpty() ? 0 : snapshots.next();
    }

    private void requireGeneration(FileInode file, long generation) {
        if (file.generation() != generation) {
            throw RondoException.user(
                    "writer-replaced",
                    path(file) + " is no longer open for this writer, so it cannot write any more: another one has"
                            + " opened the file, somebody has ended its writing, or this writer gave no sign for a"
                            + " day.");
        }
    }

    CommandResult<NamespaceRecord, NamespaceEffect> fence(NamespaceRequest.FenceWriter end) {
        FileInode file = file(end.path());
        return file.writing()
                ? done(new WritingEnded(file.number()))
                : CommandResult.reply(new NamespaceReply.Done(false));
    }

    /** Files in sealed directories and in snapshots have no writer. */
    NamespaceReply isBeingWritten(NamespaceRequest.IsBeingWritten ask) {
        NamespaceTree.Location place =
                state.tree.find(StorePath.of(ask.path())).orElseThrow(() -> StorePath.missing(ask.path()));
        boolean settled = place.captured() || !place.inside().isEmpty();
        return new NamespaceReply.Done(
                !settled && file(place.inode(), ask.path()).writing());
    }

    NamespaceReply open(NamespaceRequest.OpenInode open, int level) {
        Inode inode = state.tree.byNumber(open.inode());
        String path = state.tree.path(open.inode());
        if (inode instanceof SealedDirectory sealed && !open.inside().isEmpty()) {
            return sealed.reply(path, open.inside(), level);
        }
        if (inode instanceof DirectoryInode directory && !open.inside().isEmpty()) {
            return openInside(directory, path, open.inside()); // it was sealed when the client got its number
        }
        return FileReplies.of(file(inode, path), path, open.from());
    }

    private NamespaceReply openInside(DirectoryInode directory, String path, String inside) {
        Optional<NamespaceTree.Location> place = state.tree.find(StorePath.of(path + "/" + inside));
        FileInode file = place.filter(found -> found.inode() instanceof FileInode)
                .map(found -> (FileInode) found.inode())
                .orElseThrow(() -> RondoException.user(
                        ErrorCode.NO_SUCH_PATH, "There is no " + inside + " in " + directory.name() + "."));
        return FileReplies.of(file, place.get().path().toString());
    }

    private static CommandResult<NamespaceRecord, NamespaceEffect> done(NamespaceRecord record) {
        return CommandResult.of(List.of(record), List.of(), new NamespaceReply.Done(true));
    }
}
