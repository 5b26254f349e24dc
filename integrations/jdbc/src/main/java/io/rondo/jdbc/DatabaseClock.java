package io.rondo.jdbc;

import java.sql.Types;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;

/** Keeps a position out of the future, where one mistyped year would put it ahead of all changes to come. */
final class DatabaseClock {
    /** A column without a zone may hold the local time of any place. */
    private static final int EASTMOST_HOURS = 14;

    private DatabaseClock() {}

    /**
     * The rows whose date or time has come; all rows if the column has neither. A second is allowed for columns that
     * round up. Sessions are in UTC.
     */
    static Clause hasReached(Key key) {
        SourceColumn column = key.columns().get(0);
        if (column.dialect() == Dialect.SQLITE) { // whose times are texts, whatever the column's type
            return Clause.of("(" + column.sql() + " NOT LIKE '____-__-__%' OR coalesce(julianday(" + column.sql()
                    + ") <= julianday('now', '+" + EASTMOST_HOURS + " hours', '+1 second'), 1))");
        } else if (!column.isTime() || column.jdbcType() == Types.TIME) {
            return Clause.ALWAYS;
        }
        boolean zoned = column.typeName().equals(column.dialect() == Dialect.POSTGRES ? "timestamptz" : "TIMESTAMP");
        int seconds = 1 + (zoned ? 0 : EASTMOST_HOURS * 3600);
        return switch (column.dialect()) {
            case POSTGRES -> Clause.of(column.sql() + " <= statement_timestamp() + interval '" + seconds + " s'");
            case MARIADB -> Clause.of(column.sql() + " <= NOW(6) + INTERVAL " + seconds + " SECOND");
            default -> byOwnClock(key, column);
        };
    }

    /** Other databases have no common way to tell the time in UTC. */
    private static Clause byOwnClock(Key key, SourceColumn column) {
        LocalDateTime now = LocalDateTime.now(ZoneOffset.ofHours(EASTMOST_HOURS))
                .withNano(0)
                .plusSeconds(2);
        return column.bound(column.jdbcType() == Types.DATE ? now.toLocalDate() : now)
                .map(bound -> key.compared("<=", List.of(bound)))
                .orElse(Clause.ALWAYS);
    }
}
