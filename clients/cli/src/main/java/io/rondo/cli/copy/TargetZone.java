package io.rondo.cli.copy;

import io.rondo.base.error.Finding;
import io.rondo.base.error.RondoException;
import io.rondo.formats.table.Tables;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The zone of the times that have none: that of {@code --time-zone} in this copy or an earlier one, or else that of the target's
 * database.
 *
 * @param zone empty if it is in doubt
 * @param isNamed whether a person has chosen it
 * @param remark why it is in doubt and what to do, or else a notice; may be empty
 */
public record TargetZone(Optional<ZoneId> zone, boolean isNamed, String remark) {
    /** @param existing the copy's tables that the target has */
    static TargetZone of(CopyArguments given, List<String> existing) throws Exception {
        if (!given.hasServer() || given.has("time-zone")) {
            return new TargetZone(given.timeZone(), given.has("time-zone"), "");
        }
        Tables target = given.target().orElseThrow();
        Optional<ZoneId> own = target.timeZone();
        Map<String, Optional<ZoneId>> bound = existing.isEmpty() ? Map.of() : target.timeZonesOf(existing, own);
        Set<Optional<ZoneId>> zones = bound.isEmpty() ? Set.of(own) : Set.copyOf(bound.values());
        Optional<ZoneId> zone = zones.size() == 1 ? zones.iterator().next() : Optional.empty();
        if (zone.isPresent()) {
            return zone.equals(own)
                    ? new TargetZone(zone, false, "")
                    : new TargetZone(
                            zone,
                            true,
                            "They are taken in " + zone.get() + ", as --time-zone said in an earlier copy.");
        } else if (!zones.contains(Optional.empty())) {
            return inDoubt(
                    "The target's tables were loaded in different zones. Name one with --time-zone, or copy them apart.");
        } else if (own.isEmpty()) {
            return inDoubt("Java knows no zone like the database's. Name one, as with --time-zone Europe/Berlin.");
        }
        return inDoubt("An earlier release of Rondo has written to this database, and took such times as UTC."
                + " To go on so, give --time-zone UTC once. To go on in the database's zone, correct the"
                + " old rows if they need it, and give --time-zone " + own.get() + " once.");
    }

    private static TargetZone inDoubt(String why) {
        return new TargetZone(Optional.empty(), false, why);
    }

    /** For a column whose times have no zone, and get one. Returns a notice, if there is one. */
    Optional<String> require(String column, String table) {
        String text = "The times in " + column + " of " + table + " have no zone. " + remark;
        if (zone.isEmpty()) {
            throw RondoException.user(Finding.ZONE_AMBIGUOUS.code(), text);
        }
        return Optional.of(text).filter(any -> !remark.isEmpty());
    }

    /** The arguments for the job, which must know this zone too. */
    CopyArguments addedTo(CopyArguments given) {
        if (given.has("time-zone") || (!isNamed && zone.equals(given.timeZone()))) {
            return given;
        }
        String option = (isNamed ? "--time-zone=" : "--found-zone=")
                + zone.map(ZoneId::getId).orElse("");
        return new CopyArguments(
                given.from(),
                given.to(),
                Stream.concat(given.options().stream(), Stream.of(option)).toList());
    }
}
