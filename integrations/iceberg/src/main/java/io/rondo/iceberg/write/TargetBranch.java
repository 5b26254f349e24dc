package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import java.nio.charset.StandardCharsets;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableScan;

/** The branch that a job changes. One that is missing begins at the main branch's snapshot. */
public record TargetBranch(String name) {
    public static final TargetBranch MAIN = new TargetBranch(SnapshotRef.MAIN_BRANCH);

    /** A receipt must hold it. */
    private static final int MAX_BYTES = 255;

    public TargetBranch {
        if (name.isBlank() || name.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new IllegalPlan("The name of a branch must have 1 to " + MAX_BYTES + " bytes.");
        }
    }

    /** Null if there is none. Throws {@link IllegalPlan} if the name is a tag's. */
    Snapshot head(Table table) {
        SnapshotRef ref = table.refs().get(name);
        if (ref != null && ref.isTag()) {
            throw new IllegalPlan(name + " is a tag of the table, and cannot be written. Name a branch.");
        }
        return ref == null ? table.currentSnapshot() : table.snapshot(ref.snapshotId());
    }

    TableScan scan(Table table) {
        return table.refs().containsKey(name) ? table.newScan().useRef(name) : table.newScan();
    }
}
