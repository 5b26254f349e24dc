package io.rondo.cli.copy;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.formats.table.Tables;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * The zone of the times that have none: that of {@code --time-zone}, or else that of the target's database.
 *
 * @param zone empty if it is in doubt
 * @param doubt why, and what to do
 */
record TargetZone(Optional<ZoneId> zone, String doubt) {
    /** @param existing the copy's tables that the target has */
    static TargetZone of(CopyArguments given, List<String> existing) throws Exception {
        if (!given.hasServer() || given.has("time-zone")) {
            return new TargetZone(given.timeZone(), "");
        }
        Tables target = given.target().orElseThrow();
        Optional<ZoneId> zone = target.timeZone();
        if (zone.isEmpty()) {
            return new TargetZone(
                    zone, "Java knows no zone like the database's. Name one, as with --time-zone Europe/Berlin.");
        }
        // A ledger shows only the first table of each job, so one table stands for all.
        for (String table : zone.get().equals(ZoneOffset.UTC) ? List.<String>of() : existing) {
            if (target.wasLoadedInUtc(table) && hasRows(target, existing)) {
                return new TargetZone(
                        Optional.empty(),
                        "An earlier release of Rondo has loaded " + table + ", and took such times as UTC."
                                + " To go on so, give --time-zone UTC in each run. To go on in the database's zone, correct the"
                                + " old rows if they need it, and give --time-zone " + zone.get() + " once.");
            }
        }
        return new TargetZone(zone, "");
    }

    /** A table that the user may not read is taken to have rows. */
    private static boolean hasRows(Tables target, List<String> names) {
        try {
            for (var table : target.describe(names)) {
                if (Survey.hasRows(target, table)) {
                    return true;
                }
            }
            return false;
        } catch (Exception unreadable) {
            return true;
        }
    }

    /** For a column whose times have no zone, and get one. */
    void require(String column, String table) {
        if (zone.isEmpty()) {
            throw RondoException.user(
                    Finding.ZONE_AMBIGUOUS.code(),
                    "The times in " + column + " of " + table + " have no zone. " + doubt);
        }
    }
}
