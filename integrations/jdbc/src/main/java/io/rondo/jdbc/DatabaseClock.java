package io.rondo.jdbc;

import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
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
record DatabaseClock(Key key, int offset, boolean assumed) {
    private static final int MINUTE = 60;
    private static final int HOUR = 60 * MINUTE;
    private static final int WEEK = 7 * 24 * HOUR;
    private static final int WESTERNMOST_OFFSET = -12 * HOUR;
    private static final Pattern TIME = Pattern.compile("\\w+:\\d{4}-\\d\\d-\\d\\d(?:.(\\d\\d:\\d\\d(?::\\d\\d)?))?");

    /** @param zone that of values which have none; empty for the database's */
    static DatabaseClock of(Key key, Optional<ZoneId> zone) throws SQLException {
        SourceColumn column = key.columns().get(0);
        if (column.dialect() != Dialect.SQLITE && (!hasDate(column) || hasZone(column))) {
            return new DatabaseClock(key, 0, false);
        } else if (zone.isPresent()) {
            return new DatabaseClock(
                    key, zone.get().getRules().getOffset(Instant.now()).getTotalSeconds(), false);
        }
        return new DatabaseClock(key, offsetOf(key.relation().session()), true);
    }

    private static boolean hasDate(SourceColumn column) {
        return column.isTime() && column.jdbcType() != Types.TIME;
    }

    private static boolean hasZone(SourceColumn column) {
        return column.dialect() != Dialect.OTHER
                && column.typeName().equals(column.dialect() == Dialect.POSTGRES ? "timestamptz" : "TIMESTAMP");
    }

    /** Sessions are in UTC, and are so again afterwards. */
    private static int offsetOf(Session session) throws SQLException {
        return switch (session.dialect()) {
            case POSTGRES -> {
                SessionZone.DATABASE.set(session);
                int seconds = number(session, "extract(timezone FROM statement_timestamp())::int");
                SessionZone.UTC.set(session);
                yield seconds;
            }
            case MARIADB ->
                number(session, "TIMESTAMPDIFF(SECOND, NOW(), CONVERT_TZ(NOW(), '+00:00', @@global.time_zone))");
            case SQLITE, OTHER -> 0;
        };
    }

    private static int number(Session session, String expression) throws SQLException {
        return session.query(row -> row.getInt(1), "SELECT " + expression).get(0);
    }

    /** The rows whose date or time has come; all rows if the column has neither. */
    Clause reached() {
        return reached(offset);
    }

    /** A second is allowed for columns that round up. */
    private Clause reached(int ahead) {
        return upTo(ahead, 1);
    }

    /** The rows whose time is at most so many seconds after the clock's. */
    private Clause upTo(int ahead, int after) {
        SourceColumn column = key.columns().get(0);
        String sql = column.sql();
        int seconds = ahead + after;
        if (column.dialect() == Dialect.SQLITE) { // whose times are texts, whatever the column's type
            String zoned = sql + " LIKE '%Z' OR " + sql + " GLOB '*[+-][0-9][0-9]:[0-9][0-9]'";
            return Clause.of("(" + sql + " NOT LIKE '____-__-__%' OR coalesce(julianday(" + sql
                    + ") <= julianday('now', CASE WHEN " + zoned + " THEN '" + after + " seconds' ELSE '" + seconds
                    + " seconds' END), 1))");
        } else if (!hasDate(column)) {
            return Clause.ALWAYS;
        }
        return switch (column.dialect()) {
            case POSTGRES -> Clause.of(sql + " <= statement_timestamp() + interval '" + seconds + " s'");
            case MARIADB -> Clause.of(sql + " <= NOW(6) + INTERVAL " + seconds + " SECOND");
            default -> byOwnClock(column, seconds);
        };
    }

    /**
     * Whether the clock gives no more rows this value. A time may have been cut to its day, hour or minute if it is the
     * start of one. The rows of a day may come some days late, and a column without a zone may be in UTC.
     */
    boolean isOver(List<String> value) throws SQLException {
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
     * The rows of PostgreSQL with an earlier time than any that a transaction with this start can write, in whichever zone
     * its session is.
     */
    Optional<Clause> before(long epochSecond) {
        SourceColumn column = key.columns().get(0);
        long bound = epochSecond + (assumed ? WESTERNMOST_OFFSET : offset);
        return hasDate(column)
                ? Optional.of(Clause.of(column.sql() + " < to_timestamp(" + bound + ")"))
                : Optional.empty();
    }

    /** Whether the time of one of these rows has not come if the column is in UTC rather than in the assumed zone. */
    boolean mayBeAhead(Clause rows) throws SQLException {
        return assumed
                && offset > 0
                && key.relation()
                        .has(rows.and(Clause.of("NOT (").plus(reached(0)).plus(")")));
    }

    /** Other databases have no common way to tell the time in UTC. */
    private Clause byOwnClock(SourceColumn column, int seconds) {
        LocalDateTime now = LocalDateTime.now(ZoneOffset.UTC).withNano(0).plusSeconds(seconds + 1L);
        return column.bound(column.jdbcType() == Types.DATE ? now.toLocalDate() : now)
                .map(bound -> key.compared("<=", List.of(bound)))
                .orElse(Clause.ALWAYS);
    }
}
