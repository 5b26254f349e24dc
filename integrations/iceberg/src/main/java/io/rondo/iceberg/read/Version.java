package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.HistoryEntry;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.SnapshotUtil;

/** Names a snapshot of a table. */
public sealed interface Version {
    Version CURRENT = new Current();

    /** Empty if nothing has been written yet. Throws {@link IllegalPlan} if there is no such snapshot. */
    Optional<Snapshot> in(Table table);

    /** As in Spark, what moves on has the table's present columns, and what does not has those of its time. */
    default Schema schema(Table table) {
        return this instanceof Current || this instanceof Branch
                ? table.schema()
                : SnapshotUtil.schemaFor(table, in(table).orElseThrow().snapshotId());
    }

    record Current() implements Version {
        @Override
        public Optional<Snapshot> in(Table table) {
            return Optional.ofNullable(table.currentSnapshot());
        }

        @Override
        public String toString() {
            return "the current snapshot";
        }
    }

    record Id(long id) implements Version {
        @Override
        public Optional<Snapshot> in(Table table) {
            if (table.snapshot(id) == null) {
                throw new IllegalPlan("The table has no snapshot " + id + ". It may have expired.");
            }
            return Optional.of(table.snapshot(id));
        }

        @Override
        public String toString() {
            return "snapshot " + id;
        }
    }

    record Time(Instant time) implements Version {
        @Override
        public Optional<Snapshot> in(Table table) {
            List<HistoryEntry> history = table.history();
            HistoryEntry then = history.stream()
                    .filter(entry ->
                            !Instant.ofEpochMilli(entry.timestampMillis()).isAfter(time))
                    .reduce((earlier, later) -> later)
                    .orElseThrow(() -> new IllegalPlan("The table has no snapshot as old as " + time + "."
                            + (history.isEmpty()
                                    ? ""
                                    : " Its history begins at "
                                            + Instant.ofEpochMilli(
                                                    history.get(0).timestampMillis()) + ".")));
            return new Id(then.snapshotId()).in(table);
        }

        @Override
        public String toString() {
            return "the snapshot of " + time;
        }
    }

    record Tag(String name) implements Version {
        @Override
        public Optional<Snapshot> in(Table table) {
            return named(table, name, true);
        }

        @Override
        public String toString() {
            return "tag " + name;
        }
    }

    record Branch(String name) implements Version {
        @Override
        public Optional<Snapshot> in(Table table) {
            return name.equals(SnapshotRef.MAIN_BRANCH) ? CURRENT.in(table) : named(table, name, false);
        }

        @Override
        public String toString() {
            return "branch " + name;
        }
    }

    private static Optional<Snapshot> named(Table table, String name, boolean tag) {
        List<String> known = table.refs().entrySet().stream()
                .filter(ref -> ref.getValue().isTag() == tag)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        if (!known.contains(name)) {
            throw new IllegalPlan("The table has no " + (tag ? "tag " : "branch ") + name + ". It has "
                    + (known.isEmpty() ? "none" : String.join(", ", known)) + ".");
        }
        return Optional.of(table.snapshot(name));
    }
}
