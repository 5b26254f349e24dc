package io.rondo.engine.planned.targets;

import io.rondo.api.IllegalPlan;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.io.TrackedSource;
import io.rondo.engine.planned.io.TrackedSource.Column;
import io.rondo.engine.planned.position.Position;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** What has changed around one incremental input since its last run: its columns, and the tables that have its rows. */
final class Drift {
    private final String input;
    private final boolean mirrored;

    /** Why the outputs lack rows or values of earlier runs, as clauses. */
    private final Set<String> gaps = new LinkedHashSet<>();

    private boolean mayRestart;

    /** Whether a table is known to lack whole rows. */
    private boolean lostRows;

    /** @param mayRestart as {@link Routes#isRepeatable} */
    Drift(String input, boolean mayRestart, boolean mirrored) {
        this.input = input;
        this.mayRestart = mayRestart;
        this.mirrored = mirrored;
    }

    /** @param upserted whether its rows replace older ones */
    void compare(List<Column> before, List<Column> now, TrackedSource source, boolean upserted) {
        Set<String> known = Set.copyOf(names(before, column -> true));
        Set<String> present = Set.copyOf(names(now, column -> true));
        List<String> unread = names(now, column -> !column.read() && !known.contains(column.name()));
        List<String> gone = names(
                before,
                column -> column.read() && !present.contains(column.name()) && source.misses(column.name(), now));
        List<String> wasRead = names(before, Column::read);
        List<String> fresh = names(now, column -> column.read() && !wasRead.contains(column.name()));
        List<String> isRead = names(now, Column::read);
        if (!gone.isEmpty() && !unread.isEmpty() && upserted) {
            throw new IllegalPlan(
                    input + " has lost " + listed(gone) + " and gained " + listed(unread)
                            + ", so an upsert would overwrite values with null."
                            + " If that is a rename, give the component the new name with @Column. Otherwise remove the component.");
        } else if (!gone.isEmpty()) {
            Warnings.give(input + " has lost " + listed(gone) + ", so new rows have null there.");
        }
        if (!unread.isEmpty()) {
            Warnings.give("Not read, since the record has no component for it: " + listed(unread) + " of " + input
                    + ". This is said until a run commits.");
        }
        if (!fresh.isEmpty()) {
            gaps.add("earlier runs have not read " + listed(fresh));
        }
        // Converting a column, or putting another in its place, changes values without touching the rising column.
        if (mayRestart
                && !now.stream()
                        .filter(column -> wasRead.contains(column.name()) && column.read())
                        .toList()
                        .equals(before.stream()
                                .filter(column -> column.read() && isRead.contains(column.name()))
                                .toList())) {
            gaps.add("a column has another type or place");
        }
    }

    private static List<String> names(List<Column> columns, Predicate<Column> wanted) {
        return columns.stream().filter(wanted).map(Column::name).toList();
    }

    private static String listed(List<String> columns) {
        return (columns.size() == 1 ? "the column " : "the columns ") + String.join(", ", columns);
    }

    /** A program may write each run to a table of its own, so only a mirror fills a table that its position lacks. */
    void add(String target, TrackedSink.Finding finding, Position last) {
        if (!last.targets().containsKey(target)) {
            if (!last.targets().isEmpty() || !last.columns().isEmpty()) {
                if (mirrored) {
                    gaps.add(target + " is a new output");
                }
                return;
            }
            // The position is an earlier release's, so a table that is missing may be a new one too.
            mayRestart &= mirrored || finding != TrackedSink.Finding.DROPPED;
        }
        switch (finding) {
            case DROPPED -> {
                gaps.add(target + (last.targets().containsKey(target) ? " has been dropped" : " does not exist"));
                lostRows |= last.targets().containsKey(target);
            }
            case EMPTIED -> {
                lostRows = true;
                gaps.add(target + " is empty");
                mayRestart &= mirrored; // others may have taken its rows on, and would get them twice
            }
            case ROLLED_BACK -> {
                gaps.add(target + " has been rolled back");
                lostRows = true;
            }
            case RESTORED -> {
                if (mayRestart) {
                    gaps.add(target + " seems to have been restored");
                }
            }
            case LACKS_COLUMNS -> {
                if (mayRestart) {
                    gaps.add(target + " gets a new column");
                }
            }
            case INTACT -> {}
        }
    }

    /**
     * Tells the user of any gap, refuses one of whole rows that it cannot close, and returns whether the input must be read from its start to close it.
     *
     * @param restart the command by which a user has that done
     */
    boolean restarts(String restart) {
        if (gaps.isEmpty()) {
            return false;
        }
        String why = String.join(", and ", gaps);
        if (mayRestart) {
            Warnings.notice("Reading " + input + " from its start, since " + why + ".");
            return true;
        }
        String gap = "The output lacks older data of " + input + ", since " + why + ". This run "
                + (lostRows ? "would read" : "reads")
                + " only what is new. To load all again, empty the outputs to which the job adds those rows, and run "
                + restart + ".";
        if (lostRows) {
            Warnings.refuse(Finding.TARGET_EMPTIED, gap);
        } else {
            Warnings.give(gap);
        }
        return false;
    }
}
