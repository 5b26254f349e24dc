package io.rondo.iceberg.read;

import io.rondo.api.IllegalPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.util.SnapshotUtil;

/**
 * How far an incremental input has read. Its {@link #toString} is stored, and so must stay readable.
 *
 * @param table the UUID, which a table that is dropped and created again does not keep; empty if a user has set it
 * @param snapshot empty if the table had none
 * @param without the later snapshots that the user has chosen to pass over
 */
record Position(String table, OptionalLong snapshot, List<Long> without) {
    private static final Pattern TEXT = Pattern.compile("(?:snapshot (-?\\d{1,19})|start) of table (\\S+)");
    private static final Pattern BY_USER = Pattern.compile("(?:snapshot )?(-?\\d+)(?: without (-?\\d+(?:,-?\\d+)*))?");

    static Position of(Table table, Optional<Snapshot> snapshot) {
        return new Position(
                String.valueOf(table.uuid()),
                snapshot.stream().mapToLong(Snapshot::snapshotId).findFirst(),
                List.of());
    }

    static Position parse(String text, Following following) {
        Matcher stored = TEXT.matcher(text);
        Matcher set = BY_USER.matcher(text);
        try {
            if (stored.matches()) {
                String id = stored.group(1);
                return new Position(
                        stored.group(2),
                        id == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(id)),
                        List.of());
            } else if (set.matches()) {
                List<Long> without = Stream.ofNullable(set.group(2))
                        .flatMap(ids -> Stream.of(ids.split(",")))
                        .map(Long::valueOf)
                        .toList();
                return new Position("", OptionalLong.of(Long.parseLong(set.group(1))), without);
            }
        } catch (NumberFormatException tooLong) {
            // refused as any other text
        }
        throw new IllegalPlan("The position '" + text + "' is none of an Iceberg table. Give it a snapshot's id with "
                + following.set("SNAPSHOT") + ".");
    }

    /**
     * The snapshots after this one up to another, the oldest first; none if nothing has been read. Throws
     * {@link IllegalPlan} unless all of them are known, since the library would skip the rest in silence.
     */
    List<Snapshot> upTo(Table now, Optional<Snapshot> end, Following following) {
        if (!table.isEmpty() && !table.equals(String.valueOf(now.uuid()))) {
            throw new IllegalPlan("The position belongs to an earlier table of this name." + following.lastResorts());
        }
        List<Snapshot> later = new ArrayList<>();
        Long id = end.map(Snapshot::snapshotId).orElse(null);
        while (snapshot.isPresent() && (id == null || id != snapshot.getAsLong())) {
            Snapshot each = id == null ? null : now.snapshot(id);
            if (each == null) {
                throw lost(now, later, id, following);
            }
            later.add(each);
            id = each.parentId();
        }
        Collections.reverse(later);
        return later;
    }

    /** @param expired the parent of the oldest snapshot of the history; null if that is the table's first */
    private IllegalPlan lost(Table now, List<Snapshot> history, Long expired, Following following) {
        long last = snapshot.getAsLong();
        Optional<Long> fork = now.snapshot(last) == null
                ? Optional.empty()
                : SnapshotUtil.ancestorIds(now.snapshot(last), now::snapshot).stream()
                        .filter(id -> history.stream().anyMatch(each -> each.snapshotId() == id))
                        .findFirst();
        if (expired == null || fork.isPresent()) {
            return new IllegalPlan("The last run read snapshot " + last
                    + ", which is not in the table's history: it was replaced or rolled back."
                    + fork.map(id -> " To read what was added since the rollback, run " + following.set(id) + ".")
                            .orElse("")
                    + following.lastResorts());
        }
        return new IllegalPlan("The history since snapshot " + last
                + ", which the last run read, has expired, so what is new cannot be told. To go on with the snapshots"
                + " that are left, without the rows of the others, run " + following.set(expired) + "."
                + following.lastResorts());
    }

    /** What a user sets to pass over these snapshots too. */
    String passing(List<Long> more) {
        return snapshot.getAsLong() + " without "
                + Stream.concat(without.stream(), more.stream())
                        .map(String::valueOf)
                        .collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return (snapshot.isPresent() ? "snapshot " + snapshot.getAsLong() : "start") + " of table " + table;
    }
}
