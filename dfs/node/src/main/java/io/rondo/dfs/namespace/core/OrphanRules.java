package io.rondo.dfs.namespace.core;

import io.rondo.base.leader.CommandResult;
import io.rondo.dfs.model.ChunkId;
import io.rondo.dfs.namespace.core.NamespaceRecord.OrphansFound;
import io.rondo.dfs.namespace.core.NamespaceRecord.WritingEnded;
import io.rondo.dfs.protocol.NamespaceReply;
import io.rondo.dfs.protocol.NamespaceReply.LiveChunksOfWriter;
import io.rondo.dfs.protocol.NamespaceRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds orphans by their writer ids: a file, a transaction or a leader's term. Unless it is certain that a writer id is
 * no longer used, all its chunks count as live: garbage that stays is better than data that is lost.
 */
final class OrphanRules {
    /** About forty bytes each, so that a record fits into an entry of the journal. */
    private static final int MAX_IN_RECORD = 500;

    private final NamespaceState state;
    private final LeaderSnapshots snapshots;
    private final long epoch;

    OrphanRules(NamespaceState state, LeaderSnapshots snapshots, long epoch) {
        this.state = state;
        this.snapshots = snapshots;
        this.epoch = epoch;
    }

    /** See {@link NamespaceRequest.FindLiveChunks}. */
    Object findLiveChunks(NamespaceRequest.FindLiveChunks find) {
        return reply(search(
                find.writerIds(),
                find.chunks(),
                find.writerIds().stream().filter(this::mayStillBeReferenced).toList()));
    }

    /**
     * @param asked the chunks in question; empty for all
     * @param whole writer ids whose chunks all count as live
     */
    private LiveChunkSearch search(List<String> writerIds, List<ChunkId> asked, List<String> whole) {
        List<ChunkId> ofLeaders = writerIds.stream()
                .distinct()
                .flatMap(writerId -> snapshots.liveChunks(writerId).stream())
                .toList();
        return new LiveChunkSearch(state, writerIds, asked, new HashSet<>(whole), ofLeaders);
    }

    private Object reply(LiveChunkSearch search) {
        return search.isAnswered() ? search.run(epoch) : (NamespaceSearch) () -> search.run(epoch);
    }

    /** See {@link NamespaceRequest.FenceIdleWriters}. */
    CommandResult<NamespaceRecord, NamespaceEffect> fenceIdleWriters(
            NamespaceRequest.FenceIdleWriters fence, long now) {
        List<NamespaceRecord> records = new ArrayList<>();
        List<String> open = new ArrayList<>();
        for (String writerId : fence.writerIds()) {
            boolean writing = mayStillWrite(writerId);
            if (writing && writerId.startsWith("i") && state.tree.isFile(writerId.substring(1))) {
                FileInode file = state.tree.file(Long.parseLong(writerId.substring(1)));
                if (file.writing() && isIdle(file, fence.idleMillis(), now)) {
                    records.add(new WritingEnded(file.number()));
                    writing = false;
                }
            }
            if (writing) {
                open.add(writerId);
            }
        }
        return CommandResult.of(records, List.of(), reply(search(fence.writerIds(), fence.chunks(), open)));
    }

    /**
     * Whether a file's writer gave no sign for so long. A sign that is as far in the future was noted by a leader whose
     * clock was wrong. If it is less far ahead, the writer may be there now.
     */
    private static boolean isIdle(FileInode file, long millis, long now) {
        long since = now - file.writer().seen();
        return since >= millis || since <= -millis;
    }

    /**
     * See {@link NamespaceRequest.DeleteOrphans}. The storage node has read the manifests for chunks that only these
     * name; this search finds all other live chunks. Both results stay valid, since no more chunks are written under
     * these ids, so the search may take its time.
     */
    Object deleteOrphans(NamespaceRequest.DeleteOrphans delete) {
        return deleteUnlessLive(delete.chunks(), this::mayStillWrite);
    }

    /** See {@link NamespaceRequest.DiscardChunks}. A later writer of the file records only chunks of its own. */
    Object discard(NamespaceRequest.DiscardChunks discard) {
        boolean fenced = state.skipped.isEmpty()
                && state.tree.has(discard.inode())
                && state.tree.byNumber(discard.inode()) instanceof FileInode file
                && file.generation() > discard.generation();
        return deleteUnlessLive(discard.chunks(), writerId -> !fenced && mayStillWrite(writerId));
    }

    private NamespaceSearch deleteUnlessLive(List<ChunkId> chunks, Predicate<String> mayRecord) {
        List<String> writerIds =
                chunks.stream().map(ChunkId::writerId).distinct().toList();
        LiveChunkSearch search =
                search(writerIds, chunks, writerIds.stream().filter(mayRecord).toList());
        return () -> new NamespaceCommand.OrphansSeen(orphans(chunks, writerIds, search.run(epoch)));
    }

    private static List<ChunkId> orphans(
            List<ChunkId> chunks, List<String> writerIds, NamespaceReply.LiveChunks owned) {
        Set<String> closed = new HashSet<>();
        Set<ChunkId> live = new HashSet<>();
        for (int i = 0; i < writerIds.size(); i++) {
            LiveChunksOfWriter of = owned.writerIds().get(i);
            if (!of.all()) {
                closed.add(writerIds.get(i));
            }
            live.addAll(of.chunks());
            of.manifests().forEach(manifest -> manifest.chunks().forEach(chunk -> live.add(chunk.id())));
        }
        return chunks.stream()
                .filter(chunk -> closed.contains(chunk.writerId()) && !live.contains(chunk))
                .toList();
    }

    static CommandResult<NamespaceRecord, NamespaceEffect> delete(NamespaceCommand.OrphansSeen seen) {
        List<ChunkId> gone = seen.chunks();
        List<NamespaceRecord> records = new ArrayList<>();
        for (int from = 0; from < gone.size(); from += MAX_IN_RECORD) {
            records.add(new OrphansFound(gone.subList(from, Math.min(gone.size(), from + MAX_IN_RECORD))));
        }
        return CommandResult.of(records, List.of(), new NamespaceReply.Done(!gone.isEmpty()));
    }

    /** Whether chunks may exist or still be written under this id that the namespace leader does not know of. */
    private boolean mayStillWrite(String writerId) {
        String name = writerId.substring(Math.min(1, writerId.length()));
        if (!state.skipped.isEmpty()) {
            return true; // a skipped record may refer to them
        }
        if (writerId.startsWith("i")) {
            return !state.tree.hasAssigned(name)
                    || state.tree.has(name)
                            && !(state.tree.isFile(name)
                                    && !state.tree.file(Long.parseLong(name)).writing());
        }
        if (writerId.startsWith("t")) {
            return state.transactions.has(name);
        }
        return !snapshots.isOver(writerId);
    }

    /** Whether chunks of this id may be referred to by other inodes or in future. */
    private boolean mayStillBeReferenced(String writerId) {
        String name = writerId.substring(Math.min(1, writerId.length()));
        if (!state.skipped.isEmpty()) {
            return true;
        }
        if (writerId.startsWith("i")) {
            return !state.tree.hasAssigned(name) || state.tree.has(name);
        }
        if (writerId.startsWith("t")) {
            return !state.endedTransactions.has(name);
        }
        return !snapshots.isOver(writerId);
    }
}
