package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.DataOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;

/**
 * How far an incremental input has read. Its {@link #toString} is stored, and so must stay readable.
 *
 * @param table the UUID, which a table that is dropped and created again does not keep
 * @param snapshot empty if the table had none
 */
record Position(String table, OptionalLong snapshot) {
    private static final Pattern TEXT = Pattern.compile("(?:snapshot (-?\\d{1,19})|start) of table (\\S+)");
    private static final String ADVICE = " Reset the position to read the whole table again.";

    static Position of(Table table, Optional<Snapshot> snapshot) {
        return new Position(
                String.valueOf(table.uuid()),
                snapshot.stream().mapToLong(Snapshot::snapshotId).findFirst());
    }

    static Position parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalPlan("The position '" + text + "' is none of an Iceberg table." + ADVICE);
        }
        return new Position(
                parts.group(2),
                parts.group(1) == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(parts.group(1))));
    }

    /**
     * Throws {@link IllegalPlan} unless all that has happened from here to a snapshot is known, and has only added or
     * rearranged rows. The library would skip the rest in silence.
     */
    void requireOnlyAppends(Table now, Optional<Snapshot> end) {
        if (!table.equals(String.valueOf(now.uuid()))) {
            throw new IllegalPlan("The position belongs to an earlier table of this name." + ADVICE);
        } else if (snapshot.isEmpty()) {
            return;
        }
        Optional<Snapshot> change = Optional.empty();
        Long id = end.map(Snapshot::snapshotId).orElse(null);
        while (id == null || id != snapshot.getAsLong()) {
            if (id == null) {
                throw new IllegalPlan("The last run read snapshot " + snapshot.getAsLong()
                        + ", which is not in the table's history: it was replaced or rolled back." + ADVICE);
            }
            Snapshot each = now.snapshot(id);
            if (each == null) {
                throw new IllegalPlan("The history since snapshot " + snapshot.getAsLong()
                        + ", which the last run read, has expired, so what is new cannot be told." + ADVICE);
            } else if (!DataOperations.APPEND.equals(each.operation())
                    && !DataOperations.REPLACE.equals(each.operation())) {
                change = Optional.of(each);
            }
            id = each.parentId();
        }
        if (change.isPresent()) {
            throw new IllegalPlan("Rows were changed or deleted since the last run, by the "
                    + change.get().operation() + " of snapshot " + change.get().snapshotId()
                    + ", and only appends can be read incrementally." + ADVICE);
        }
    }

    @Override
    public String toString() {
        return (snapshot.isPresent() ? "snapshot " + snapshot.getAsLong() : "start") + " of table " + table;
    }
}
