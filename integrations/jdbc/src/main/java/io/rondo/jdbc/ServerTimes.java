package io.rondo.jdbc;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a server which time a text means, such as {@code 2024-03-05 10:00 CET}. It asks once for each hour. For one thread. */
final class ServerTimes {
    private static final int MAX_KNOWN = 20_000;

    private static final Pattern MINUTES =
            Pattern.compile("(?<=[ T]\\d\\d?):[0-5]\\d(?::[0-5]\\d(?:\\.\\d{1,6})?)?(?![\\d.:])");

    /** The zone holds for this statement alone. */
    private static final String OF_POSTGRES = "SELECT set_config('TimeZone', 'UTC', true),"
            + " CAST(extract(epoch FROM CAST(CAST(? AS text) AS timestamptz)) AS text)";

    private final Map<String, Optional<Instant>> known = new HashMap<>();

    /** Empty if the server refuses the text. What lies outside of time, as infinity and MariaDB's zero dates do, is MIN or MAX. */
    Optional<Instant> of(String text, Link link) {
        Matcher minutes = MINUTES.matcher(text);
        Duration past = minutes.find()
                ? Duration.ofNanos(LocalTime.parse("00" + minutes.group()).toNanoOfDay())
                : Duration.ZERO;
        String hour = minutes.replaceFirst(":00");
        if (!known.containsKey(hour)) {
            if (known.size() >= MAX_KNOWN) {
                known.clear();
            }
            try {
                known.put(hour, link.call(session -> ask(session, hour)));
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException("The database cannot be asked for a time: " + e.getMessage(), e);
            }
        }
        return known.get(hour).map(time -> time.equals(Instant.MAX) ? time : time.plus(past));
    }

    private static Optional<Instant> ask(Session session, String text) throws SQLException {
        boolean postgres = session.dialect() == Dialect.POSTGRES;
        try (PreparedStatement query = session.connection()
                .prepareStatement(postgres ? OF_POSTGRES : "SELECT 0, CONCAT(CAST(? AS DATETIME(6)))")) {
            query.setString(1, text);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return Optional.ofNullable(query.getWarnings() == null ? row.getString(2) : null)
                        .map(postgres ? ServerTimes::ofSeconds : ServerTimes::ofMariaDb);
            }
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith("22")) { // bad data
                return Optional.empty();
            }
            throw e;
        }
    }

    private static Instant ofSeconds(String text) {
        if (text.endsWith("Infinity")) {
            return text.startsWith("-") ? Instant.MIN : Instant.MAX;
        }
        BigDecimal seconds = new BigDecimal(text);
        BigDecimal whole = seconds.setScale(0, RoundingMode.FLOOR);
        return Instant.ofEpochSecond(
                whole.longValue(), seconds.subtract(whole).movePointRight(9).longValue());
    }

    private static Instant ofMariaDb(String text) {
        try {
            return LocalDateTime.parse(text.replace(' ', 'T')).toInstant(ZoneOffset.UTC);
        } catch (DateTimeException zeroDate) {
            return Instant.MIN;
        }
    }
}
