package io.rondo.dfs.namespace.core;

import io.rondo.base.leader.SnapshotPages;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.dfs.model.StorePath;
import io.rondo.dfs.placement.NodeInfo;
import io.rondo.dfs.placement.SlotTable;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * An exported namespace from which a new namespace leader can continue, though nodes and clients have gone on since the
 * export. All numbers continue far above those that nodes have heard of. Nothing is ordered deleted: chunks that were
 * written after the export are left to the sweep of orphans.
 */
public final class ExportedNamespace {
    /** More numbers than records can have taken that no answering node has heard of. */
    private static final long GAP = 1L << 30;

    private static final String IN_SNAPSHOT = "a file in a snapshot";

    private final NamespaceCore core;
    private final NamespaceState state;

    /** @param core restored from the export, and not a leader's */
    public ExportedNamespace(NamespaceCore core) {
        this.core = core;
        this.state = core.state();
    }

    public String cluster() {
        return state.nodes.cluster();
    }

    /** The number of files, without those in snapshots. */
    public long files() {
        return state.tree.root().totals().files();
    }

    /** Takes what a path of the namespace needs. */
    public interface Contents {
        void file(String path, List<ChunkRef> chunks);

        void sealedDirectory(String path, List<ChunkRef> manifest);
    }

    /** Visits the users' files, and what only their snapshots hold. Call it after {@link #dropEarlierExports}. */
    public void visit(Contents contents) {
        Deque<Map.Entry<String, Inode>> open = new ArrayDeque<>(List.of(Map.entry("", state.tree.root())));
        while (!open.isEmpty()) {
            String path = open.peek().getKey();
            Inode inode = open.pop().getValue();
            if (inode instanceof FileInode file) {
                contents.file(path, file.chunks());
            } else if (inode instanceof SealedDirectory sealed) {
                contents.sealedDirectory(path, sealed.manifest());
            } else if (inode instanceof DirectoryInode directory && !path.equals(StorePath.ENGINE_DIRECTORY)) {
                directory.children().forEach(child -> open.push(Map.entry(path + "/" + child.name(), child)));
            }
        }
        state.chunkRetention.retained().forEach(each -> {
            if (!each.retained().by().isEmpty()) {
                contents.file(IN_SNAPSHOT, each.retained().chunks());
                if (!each.retained().manifest().isEmpty()) {
                    contents.sealedDirectory(IN_SNAPSHOT, each.retained().manifest());
                }
            }
        });
    }

    /** The slot table with which the next namespace leader begins. */
    public SlotTable table() {
        return state.nodes.table();
    }

    /** Takes over another slot table if it is newer than the export's, as it knows better where chunks are. */
    public void updateTable(SlotTable table) {
        if (table.version() > table().version()) {
            state.nodes.setTable(table);
        }
    }

    /**
     * Continues above the highest numbers that are known.
     *
     * @param inode the highest inode number
     * @param order the number of the last delete order
     * @param journaled how many records the lost journal has had
     * @param present the nodes that run, as they describe themselves; all others are lost
     */
    public void continueAbove(long inode, long order, long journaled, Collection<NodeInfo> present) {
        state.endTransactions();
        state.terms.restore(Map.of());
        state.tree.withNumbersFrom(Math.max(inode, state.tree.nextNumber()) + GAP, () -> {});
        state.nodes.restartFrom(table().version() + GAP, present);
        state.deleteOrders.restartFrom(
                Math.max(order, state.deleteOrders.next()) + GAP,
                table().nodes().stream().map(NodeInfo::id).toList());
        state.journaled.set(Math.max(journaled, state.journaled.get()) + GAP);
        core.commit();
    }

    /** Drops the snapshots of earlier exports, whose chunks may be gone. Call it before {@link #continueAbove}. */
    public void dropEarlierExports() {
        SnapshotRules.exports(state.tree.snapshots())
                .forEach(earlier -> state.dropSnapshot(earlier.directory(), earlier.name()));
    }

    /** Takes a snapshot of the whole namespace, as the export did, so that the same file can be imported again. */
    public void takeSnapshot(String snapshot, long now) {
        core.apply(new NamespaceRecord.ExportTaken(snapshot, snapshot, now, List.of()));
        core.commit();
    }

    public SnapshotPages capture() {
        return core.capture();
    }
}
