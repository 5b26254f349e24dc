package io.rondo.dfs.namespace.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.TextMemory;
import io.rondo.dfs.namespace.core.NamespaceRecord.AttributesSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.ChunksAdded;
import io.rondo.dfs.namespace.core.NamespaceRecord.DirectoriesMade;
import io.rondo.dfs.namespace.core.NamespaceRecord.FileCreated;
import io.rondo.dfs.namespace.core.NamespaceRecord.GenerationOpened;
import io.rondo.dfs.namespace.core.NamespaceRecord.Moved;
import io.rondo.dfs.namespace.core.NamespaceRecord.Prepared;
import io.rondo.dfs.namespace.core.NamespaceRecord.QuotaSet;
import io.rondo.dfs.namespace.core.NamespaceRecord.Reserved;
import io.rondo.dfs.namespace.core.NamespaceRecord.SnapshotTaken;
import io.rondo.dfs.namespace.core.NamespaceRecord.TailReplaced;
import java.util.List;
import java.util.Set;

/**
 * Refuses growth before the namespace fills the leader's heap, since the next leader would restore the same namespace.
 * New names are refused first, so that open files can be finished and the trash can be emptied. Deletions and the
 * commits of running jobs are never refused.
 *
 * <p>Measuring walks the whole namespace. So each record counts with a generous guess, and the namespace is measured
 * only when the guesses reach the limit. Nothing here is a part of the state.
 */
final class NamespaceMemory {
    private static final int PERCENT_FOR_NAMES = 60;
    private static final int PERCENT_FOR_CHANGES = 66;

    /** Near the limit, this much of the heap may be added between two walks. */
    private static final int PERCENT_UNMEASURED = 2;

    /** Refused requests cause a walk at most every three seconds for 300 MB. */
    private static final long BYTES_FOR_A_MILLISECOND = 100_000;

    /** The guess for a record, and for an inode that is made or copied. */
    private static final long GUESS = 500;

    private static final Set<Class<?>> NEW_NAMES =
            Set.of(DirectoriesMade.class, FileCreated.class, Reserved.class, SnapshotTaken.class);

    /** These can make an inode larger, or copy one that a snapshot holds. */
    private static final Set<Class<?>> CHANGES =
            Set.of(ChunksAdded.class, GenerationOpened.class, Moved.class, AttributesSet.class, QuotaSet.class);

    private final NamespaceState state;
    private final long heapBytes;
    private long measured;
    private long measuredAt;
    private long guessed;
    private int inodes;

    /** @param heapBytes the most memory that the leader can use */
    NamespaceMemory(NamespaceState state, long heapBytes) {
        this.state = state;
        this.heapBytes = heapBytes;
    }

    /** Called after a record was applied. */
    void applied(NamespaceRecord record) {
        guessed += GUESS * (1 + Math.max(0, state.tree.size() - inodes)) + content(record);
        inodes = state.tree.size();
        if (!state.tree.snapshots().isEmpty()) { // they keep the old inode and the directories above it
            guessed += GUESS * state.tree.root().longestPath().names();
            if (record instanceof ChunksAdded added) {
                guessed += state.tree.file(added.inode()).packedChunks().length;
            }
        }
    }

    private static long content(NamespaceRecord record) {
        if (record instanceof DirectoriesMade made) {
            return TextMemory.of(made.path());
        } else if (record instanceof FileCreated made) {
            return TextMemory.of(made.path());
        } else if (record instanceof Moved moved) {
            return TextMemory.of(moved.to());
        } else if (record instanceof TailReplaced replaced) {
            return NamespaceSize.ofChunks(replaced.tail());
        } else if (record instanceof Prepared prepared) {
            return NamespaceSize.ofChunks(prepared.manifest());
        }
        return record instanceof ChunksAdded added ? NamespaceSize.ofChunks(added.chunks()) : 0;
    }

    /** Replaces the guesses by a walk. */
    void measure() {
        measured = NamespaceSize.of(state);
        inodes = state.tree.size();
        guessed = 0;
    }

    /** Throws RESOURCE {@code namespace-full} if there is no room for what these records add. */
    void requireRoom(List<NamespaceRecord> records, long now) {
        for (NamespaceRecord record : records) {
            if (record instanceof NamespaceRecord.Published) {
                return; // the records after it belong to the commit
            } else if (NEW_NAMES.contains(record.getClass())) {
                requireRoomForNames(now);
            } else if (CHANGES.contains(record.getClass())) {
                requireBelow(share(PERCENT_FOR_CHANGES), now);
            }
        }
    }

    void requireRoomForNames(long now) {
        requireBelow(share(PERCENT_FOR_NAMES), now);
    }

    private void requireBelow(long limit, long now) {
        boolean outdated = measured > limit
                ? guessed > 0 && Math.abs(now - measuredAt) >= measured / BYTES_FOR_A_MILLISECOND
                : measured + guessed > limit && guessed > share(PERCENT_UNMEASURED);
        if (outdated) {
            measure();
            measuredAt = now;
        }
        if (measured > limit) {
            throw new RondoException(
                    ErrorKind.RESOURCE,
                    "namespace-full",
                    "The store cannot grow: its files, directories and snapshots take " + (measured >> 20) + " of the "
                            + (heapBytes >> 20)
                            + " MiB of the namespace leader's memory. Remove files, or outputs of jobs as a"
                            + " whole, with bin/fs -rm -skipTrash, delete"
                            + " snapshots, or start all storage nodes with a larger RONDO_HEAP_MB.");
        }
    }

    private long share(int percent) {
        return heapBytes / 100 * percent;
    }
}
