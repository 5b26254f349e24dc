package io.rondo.dfs.namespace.core;

import io.rondo.base.leader.PagedSnapshot;
import io.rondo.base.leader.SnapshotContent;
import io.rondo.dfs.protocol.CopySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The records that storage nodes have yet to get for their copies of the namespace. It is no part of the state, so each
 * term begins without followers.
 */
public final class JournalFeed {
    /** Bounds the memory. A follower that is behind by half as many records gets a new checkpoint. */
    private static final int MAX_RECORDS = 200_000;

    /** Longer than the transfer of a checkpoint, during which its follower asks for nothing. */
    private static final long MAX_SILENCE_MILLIS = 15 * 60_000;

    private final NamespaceState state;
    private final int level;
    private final Map<String, Cursor> followers = new HashMap<>();
    private final List<NamespaceRecord> records = new ArrayList<>();

    /** How many records the journal had before the first of {@link #records}. */
    private long start;

    private record Cursor(long position, long time) {}

    /** What brings a copy up to {@code mark}: a checkpoint, or else the records since the last update. */
    public record Update(Optional<SnapshotContent> checkpoint, List<NamespaceRecord> records, CopySegment.Mark mark) {}

    JournalFeed(NamespaceState state, int level) {
        this.state = state;
        this.level = level;
    }

    void applied(NamespaceRecord record) {
        if (records.size() >= MAX_RECORDS) { // no follower asks any more
            followers.clear();
            records.clear();
        }
        if (!followers.isEmpty()) {
            records.add(record);
        }
    }

    /** Drops the records that the state has undone. */
    void rolledBack() {
        if (!followers.isEmpty()) {
            records.subList((int) (state.journaled.get() - start), records.size())
                    .clear();
        }
    }

    Update follow(NamespaceCommand.Follow follow, long now) {
        long position = state.journaled.get();
        CopySegment.Mark mark = new CopySegment.Mark(state.nodes.cluster(), position, state.terms.last(), now);
        start = position - records.size();
        Cursor last = followers.put(follow.node(), new Cursor(position, now));
        Update update = last == null || follow.checkpoint()
                ? new Update(Optional.of(new PagedSnapshot(new NamespaceSnapshot(state), level)), List.of(), mark)
                : new Update(
                        Optional.empty(),
                        List.copyOf(records.subList((int) (last.position() - start), records.size())),
                        mark);

        followers
                .values()
                .removeIf(cursor ->
                        position - cursor.position() > MAX_RECORDS / 2 || now - cursor.time() > MAX_SILENCE_MILLIS);
        long needed =
                followers.values().stream().mapToLong(Cursor::position).min().orElseThrow();
        records.subList(0, (int) (needed - start)).clear();
        start = needed;
        return update;
    }
}
