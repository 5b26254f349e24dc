package io.rondo.jdbc.write;

import io.rondo.jdbc.sql.SqlType;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;

/**
 * The length, or the digits of a second or of SQLite's numbers, to which a mirror's column is limited. A component's type has no such limit, so
 * its values are staged without one, and the column is widened only when they exceed it.
 *
 * @param roomy the type of the staged values
 */
record SizeLimit(SqlType column, SqlType roomy) {
    private static final Set<String> VARYING = Set.of("varchar", "character varying");
    private static final Set<String> TEXTS = Set.of("varchar", "text", "longtext");
    private static final Set<String> TIMES = Set.of("time", "timestamp", "datetime");

    /** A text stays this short if it can, since MariaDB cannot index all of a long one. */
    private static final int SHORT_TEXT = 255;

    /** @param wanted the type that a new column would get */
    static Optional<SizeLimit> of(Server server, SqlType column, SqlType wanted) {
        boolean sized = column.size() >= 0 || server.hasWholeSeconds();
        if (!server.hasWidths()) {
            return column.name().equals("num") && wanted.name().equals("text")
                    ? limit(column, "TEXT")
                    : Optional.empty();
        } else if (!sized || column.array()) {
            return Optional.empty();
        } else if (TIMES.contains(column.kind()) && column.size() < ExactTimes.MICRO_DIGITS) {
            String zone = column.name().substring(column.kind().length());
            return limit(column, column.kind() + "(" + ExactTimes.MICRO_DIGITS + ")" + zone);
        } else if (!VARYING.contains(column.name()) || !TEXTS.contains(wanted.kind())) {
            return Optional.empty();
        } else if (wanted.size() < 0) {
            return limit(column, wanted.kind());
        }
        return wanted.size() > column.size() ? limit(column, varchar(wanted.size())) : Optional.empty();
    }

    private static Optional<SizeLimit> limit(SqlType column, String roomy) {
        return Optional.of(new SizeLimit(column, SqlType.of(roomy, false)));
    }

    private static String varchar(int length) {
        return "varchar(" + length + ")";
    }

    /**
     * The type that the column needs, if it is too narrow.
     *
     * @param staged the job's rows as an item of FROM
     */
    Optional<String> needed(Server server, String quoted, String staged) throws SQLException {
        if (VARYING.contains(column.name())) {
            long longest = server.number("SELECT coalesce(max(char_length(" + quoted + ")), 0) FROM " + staged);
            boolean isShort = longest <= SHORT_TEXT && (roomy.size() < 0 || roomy.size() > SHORT_TEXT);
            return longest <= column.size()
                    ? Optional.empty()
                    : Optional.of(isShort ? varchar(SHORT_TEXT) : roomy.text());
        }
        String finer = server.isFiner(quoted, column);
        return server.rows("SELECT 1 FROM " + staged + " WHERE " + finer + " LIMIT 1")
                        .isEmpty()
                ? Optional.empty()
                : Optional.of(roomy.text());
    }
}
