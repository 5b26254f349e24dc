package io.rondo.jdbc.read;

import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a position out of the future, where one mistyped time would put it ahead of the changes to come.
 *
 * @param offset the seconds by which the column's times are ahead of UTC
 * @param assumed whether neither the column's type nor the program tells that
 */
public record DatabaseClock(Key key, int offset, boolean assumed) {
    private static final int MINUTE = 60;
    private static final int HOUR = 60 * MINUTE;
    private static final int WEEK = 7 * 24 * HOUR;
    private static final int WESTERNMOST_OFFSET = -12 * HOUR;
    private static final Pattern TIME = Pattern.compile("\\w+:\\d{4}-\\d\\d-\\d\\d(?:.(\\d\\d:\\d\\d(?::\\d\\d)?))?");

    /** @param zone that of values which have none; empty for the database's */
    public static DatabaseClock of(Key key, Optional<ZoneId> zone) throws SQLException {
        SourceColumn column = key.columns().get(0);
        if (!column.values().mayBeLocalTime(column)) {
            return new DatabaseClock(key, 0, false);
        } else if (zone.isPresent()) {
            return new DatabaseClock(
                    key, zone.get().getRules().getOffset(Instant.now()).getTotalSeconds(), false);
        }
        return new DatabaseClock(key, column.values().offset(key.relation().session()), true);
    }

    /** The rows whose date or time has come; all rows if the column has neither. */
    public Clause reached() {
        return reached(offset);
    }

    /** A second is allowed for columns that round up. */
    private Clause reached(int ahead) {
        return upTo(ahead, 1);
    }

    /** The rows whose time is at most so many seconds after the clock's. */
    private Clause upTo(int ahead, int after) {
        return key.columns().get(0).values().upTo(key, ahead, after);
    }

    /**
     * Whether the clock gives no more rows this value. A time may have been cut to its day, hour or minute if it is the
     * start of one. The rows of a day may come some days late, and a column without a zone may be in UTC.
     */
    public boolean isOver(List<String> value) throws SQLException {
        Matcher parts = TIME.matcher(value.get(0));
        if (!parts.lookingAt() || reached().equals(Clause.ALWAYS)) {
            return false;
        }
        String time = parts.group(1) == null ? "00:00:00" : (parts.group(1) + ":00").substring(0, "00:00:00".length());
        int period =
                time.equals("00:00:00") ? WEEK : time.endsWith(":00:00") ? HOUR : time.endsWith(":00") ? MINUTE : 1;
        return key.relation().has(key.compared("=", value).and(upTo(assumed ? Math.min(0, offset) : offset, -period)));
    }

    /**
     * The rows with an earlier time than any that a transaction with this start can write, in whichever zone
     * its session is.
     */
    public Optional<Clause> before(long epochSecond) {
        SourceColumn column = key.columns().get(0);
        long bound = epochSecond + (assumed ? WESTERNMOST_OFFSET : offset);
        return column.values().before(column, bound);
    }

    /** Whether the time of one of these rows has not come if the column is in UTC rather than in the assumed zone. */
    public boolean mayBeAhead(Clause rows) throws SQLException {
        return assumed
                && offset > 0
                && key.relation()
                        .has(rows.and(Clause.of("NOT (").plus(reached(0)).plus(")")));
    }
}
