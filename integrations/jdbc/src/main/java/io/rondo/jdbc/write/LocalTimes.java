package io.rondo.jdbc.write;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.Losses;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives a zone to the times that have none. Sessions stay in UTC, so the server cannot do that.
 *
 * @param zone empty if it is in doubt, which makes such a time fail the job
 */
public record LocalTimes(Writing dialect, Optional<ZoneId> zone, ServerTimes.Reader server) {
    private static final Set<Object> INFINITE =
            Set.of(LocalDate.MIN, LocalDate.MAX, LocalDateTime.MIN, LocalDateTime.MAX, Instant.MIN, Instant.MAX);

    /** An element in the text of an array, or a bound in that of a range. The bounds of an array's indexes are neither. */
    private static final Pattern ELEMENT =
            Pattern.compile("\"([^\"]*)\"|\\G(?:\\[-?\\d+:-?\\d+])+=|([^\\s\"{}\\[\\](),][^\"{}\\[\\](),]*)");

    boolean isUtc() {
        return zone.equals(Optional.of(ZoneOffset.UTC));
    }

    /** Parses a text, and puts a time without a zone into this one. Anything else stays as it is. */
    public Object meant(Object value) {
        Object time = ExactTimes.parsed(value);
        if (isUtc() || INFINITE.contains(time)) {
            return time;
        } else if (time instanceof LocalDate date) {
            return inZone(date.atStartOfDay());
        } else if (time instanceof LocalDateTime local) {
            return inZone(local);
        } else if (time instanceof String text && ExactTimes.mayBeDate(text) && !Losses.hasZone(text)) {
            return server.read(dialect.timeQuery().orElseThrow(), text)
                    .filter(read -> !INFINITE.contains(read))
                    .<Object>map(read -> inZone(LocalDateTime.ofInstant(read, ZoneOffset.UTC)))
                    .orElse(text);
        }
        return time;
    }

    /** The same for all times in PostgreSQL's text of an array or a range. */
    String meantWithin(String text) {
        return ELEMENT.matcher(text).replaceAll(element -> {
            String inner = element.group(element.group(1) == null ? 2 : 1);
            return Matcher.quoteReplacement(
                    inner != null && meant(inner.strip()) instanceof ZonedDateTime time
                            ? "\"" + time.toInstant() + "\""
                            : element.group());
        });
    }

    private ZonedDateTime inZone(LocalDateTime time) {
        if (zone.isEmpty()) {
            Connectors.refuse(
                    "zone-ambiguous",
                    "Some times have no zone, and that of their table is in doubt. Releases before 0.8.0 took such times as UTC."
                            + " Name the zone once, with --time-zone.");
            throw new BadValue(time + " has no zone, and the table's is in doubt. Give --time-zone");
        }
        return dialect.inZone(time, zone.get(), server);
    }
}
