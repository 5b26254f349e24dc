package io.rondo.jdbc.write;

import io.rondo.jdbc.connection.Link;
import io.rondo.jdbc.connection.Session;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a server which time a text means, such as {@code 2024-03-05 10:00 CET}. It asks once for each hour. For one thread. */
public final class ServerTimes {
    private static final int MAX_KNOWN = 20_000;

    private static final Pattern MINUTES =
            Pattern.compile("(?<=[ T]\\d\\d?):[0-5]\\d(?::[0-5]\\d(?:\\.\\d{1,6})?)?(?![\\d.:])");

    /** @param sql takes the text, and has in its second column what the reader turns into a time */
    public record Query(String sql, Function<String, Instant> reader) {}

    /** As {@link #of}, with a connection of its own choice. */
    public interface Reader {
        Optional<Instant> read(Query query, String text);
    }

    private final Map<String, Optional<Instant>> known = new HashMap<>();

    /** Empty if the server refuses the text. What lies outside of time, as infinity and MariaDB's zero dates do, is MIN or MAX. */
    public Optional<Instant> of(Query query, String text, Link link) {
        Matcher minutes = MINUTES.matcher(text);
        Duration past = minutes.find()
                ? Duration.ofNanos(LocalTime.parse("00" + minutes.group()).toNanoOfDay())
                : Duration.ZERO;
        String hour = minutes.replaceFirst(":00");
        String key = query.sql() + hour;
        if (!known.containsKey(key)) {
            if (known.size() >= MAX_KNOWN) {
                known.clear();
            }
            try {
                known.put(key, link.call(session -> ask(session, query, hour)));
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException("The database cannot be asked for a time: " + e.getMessage(), e);
            }
        }
        return known.get(key).map(time -> time.equals(Instant.MAX) ? time : time.plus(past));
    }

    private static Optional<Instant> ask(Session session, Query asking, String text) throws SQLException {
        try (PreparedStatement query = session.connection().prepareStatement(asking.sql())) {
            query.setString(1, text);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return Optional.ofNullable(query.getWarnings() == null ? row.getString(2) : null)
                        .map(asking.reader());
            }
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith("22")) { // bad data
                return Optional.empty();
            }
            throw e;
        }
    }
}
