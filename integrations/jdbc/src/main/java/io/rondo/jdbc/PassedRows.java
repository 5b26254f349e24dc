package io.rondo.jdbc;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.jdbc.read.Census;
import io.rondo.jdbc.read.Clause;
import io.rondo.jdbc.read.Key;
import io.rondo.jdbc.read.Relation;
import io.rondo.jdbc.read.Ties;
import io.rondo.jdbc.read.Watermark;
import java.sql.SQLException;
import java.util.List;

/** Judges what has happened to the rows at and below a position since it was stored. For one run. */
final class PassedRows {
    private static final String MISSED = "rows-below-position";
    private static final String TWICE = "rows-read-twice";

    private final NewRows<?> source;
    private final Key key;
    private final Watermark last;
    private final boolean repeatable;
    private boolean accepted;

    /** @param repeatable whether the job upserts, so that it follows changes and may get a row again */
    PassedRows(NewRows<?> source, Key key, Watermark last, boolean repeatable) {
        this.source = source;
        this.key = key;
        this.last = last;
        this.repeatable = repeatable;
    }

    /** Whether the user has accepted rows that are missed. The position should then note them, even if no row is new. */
    boolean isAccepted() {
        return accepted;
    }

    /** Checks the rows behind the position, and returns their census as it is now. */
    Census checkBehind() throws SQLException {
        Relation relation = key.relation();
        Census now = Census.EMPTY;
        long appeared;
        long changed = 0;
        boolean vouched = false;
        boolean hadSeveral = last.census().filter(then -> then.rows() > 1).isPresent();
        if (last.census().isEmpty()) {
            appeared = relation.count(last.behind(key)) - last.passed();
        } else {
            Census then = last.census().get();
            now = then.repeat(key, last.behind(key));
            appeared = now.appeared(then);
            changed = now.strangers(then) - appeared;
            vouched = then.spans().isEmpty() || !now.newest().isEmpty();
        }

        String rows = "rows whose " + source.column() + " is " + (last.seen().isPresent() ? "" : "at or ") + "below "
                + position();
        String restart =
                "If the values have begun again, reset the position, or go on above a value of your choice with "
                        + source.setCommand() + ".";
        if (appeared > 0) {
            refuseMissed(rows + " have appeared (at least " + appeared + ")");
        } else if (changed > 0 && changed == now.newest().size() && isId()) { // nothing tells that from a new table
            String finding = "the newest " + rows + " have all changed, and no run reads them again. " + restart;
            if (hadSeveral && !source.ofCopy()) {
                Connectors.refuse(
                        MISSED, source.name() + ": " + finding + " If they were only updated, accept that once.");
                accepted = true;
            } else {
                source.warn(finding);
            }
        } else if (changed > 0) {
            tellOfChanges(rows, changed, isId());
        }
        // Values that have begun again may lie where rows are only counted, and be fewer than before. That looks like a
        // delete until they reach the rows that have fingerprints.
        if (!vouched && relation.has(last.behind(key)) && !relation.has(key.compared(">=", List.of(last.value())))) {
            source.warn("no row's " + source.column() + " reaches " + position() + " any more. " + restart);
        }
        return now;
    }

    /**
     * Checks the rows that were read with the position's value. A coarse value may be the time of both changes or that of the row's
     * creation, and only the user knows which.
     */
    void checkTies() throws SQLException {
        Ties watched =
                new Ties(key.relation(), last.census().orElse(Census.EMPTY).watched());
        long changed = last.versions().changed(watched, last.at(key));
        if (changed > 0 && NewRows.isFineTime(last.value())) {
            tellOfChanges("rows whose " + source.column() + " is " + position(), changed, false);
        } else if (changed > 0) {
            refuseRepeat("rows that were read have changed (" + changed + " of them)");
        }
    }

    /** A job that reads by an id wants each row once. One that upserts by another column means to follow the changes. */
    void tellOfChanges(String rows, long count, boolean byId) {
        String finding = rows + " have changed (at least " + count + ")";
        String advice = ". No run reads them again. To follow updates, read by the time of the change.";
        if (byId) {
            Connectors.notice(source.name() + ": " + finding + advice);
        } else if (repeatable) {
            refuseMissed(finding);
        } else {
            source.warn(finding + advice);
        }
    }

    /** Refuses to read the rows with the position's value again, unless that does no harm. */
    void refuseRepeat(String why) {
        if (!repeatable && !source.ofCopy()) {
            Connectors.refuse(
                    TWICE,
                    source.name() + ": " + why + ", so the outputs would get rows whose " + source.column() + " is "
                            + position() + " twice. To skip all rows with that value, run "
                            + source.setCommand(Clause.textOf(last.value()))
                            + ". A job that upserts, or reads by an id, is not stopped by such changes.");
        }
    }

    private void refuseMissed(String finding) {
        if (source.ofCopy()) {
            source.warn(finding + ". No run that trusts the cursor reads them.");
            return;
        }
        Connectors.refuse(
                MISSED,
                source.name() + ": " + finding + ", and no incremental run would read them. Raise their "
                        + source.column() + ", or go back below them with " + source.setCommand()
                        + (repeatable ? "." : ", once the outputs have no rows above that value.")
                        + " A run that accepts them goes on without them.");
        accepted = true;
    }

    private boolean isId() throws SQLException {
        return source.isId(key, List.of(last.value())) || NewRows.hasOneRowOfId(key, last.at(key));
    }

    String position() {
        return "the position " + Clause.textOf(last.value());
    }
}
