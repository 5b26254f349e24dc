package io.rondo.jdbc.postgres;

import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.write.ServerTimes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the time zones in which other clients of PostgreSQL begin, and asks which instant a time's text means. */
final class PostgresZones {
    private static final String ALTERED = """
            SELECT substr(setting, 10) FROM pg_db_role_setting, unnest(setconfig) setting WHERE setting ILIKE 'TimeZone=%'
              AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
              AND setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = session_user AND ?))
            ORDER BY setrole DESC, setdatabase DESC""";

    private static final String MAY_READ_FILES = "SELECT 1 WHERE has_table_privilege('pg_file_settings', 'SELECT')"
            + " AND has_function_privilege('pg_show_all_file_settings()', 'EXECUTE')";

    /** A file may still have the zone that initdb wrote, while the server's command line sets both anew. */
    private static final String CONFIGURED = """
            SELECT setting FROM pg_file_settings WHERE lower(name) = 'timezone' AND error IS NULL
              AND (SELECT source FROM pg_settings WHERE name = 'log_timezone') <> 'command line'
            ORDER BY seqno DESC""";

    /** AT TIME ZONE would read some names otherwise than the setting does, such as CET and a number of hours. */
    private static final String OFFSETS = """
            SELECT CAST(extract(timezone FROM to_timestamp(CAST(t AS bigint))) AS int)
            FROM unnest(string_to_array(?, ' ')) WITH ORDINALITY times (t, n)
            WHERE (SELECT set_config('TimeZone', ?, true)) IS NOT NULL ORDER BY n""";

    /** The zone holds for this statement alone. */
    private static final String EPOCH_SECONDS = "SELECT set_config('TimeZone', 'UTC', true),"
            + " CAST(extract(epoch FROM CAST(CAST(? AS text) AS timestamptz)) AS text)";

    static final ServerTimes.Query TIME_QUERY = new ServerTimes.Query(EPOCH_SECONDS, PostgresZones::ofSeconds);

    private PostgresZones() {}

    /** The zone holds until the transaction ends. */
    static void set(Session session, SessionZone zone) throws SQLException {
        session.texts(
                "SELECT set_config('TimeZone', ?, true)", zone == SessionZone.UTC ? "UTC" : nameOf(session, zone));
    }

    static Optional<String> unlessUtc(Session session) throws SQLException {
        Instant now = Instant.now();
        return offsetsAt(session, List.of(now, now.plus(Duration.ofDays(183)))).equals(List.of(0, 0))
                ? Optional.empty()
                : Optional.of(nameOf(session, SessionZone.USER));
    }

    static List<Integer> offsetsAt(Session session, List<Instant> times) throws SQLException {
        return session.query(
                row -> row.getInt(1),
                OFFSETS,
                times.stream().map(time -> Long.toString(time.getEpochSecond())).collect(Collectors.joining(" ")),
                nameOf(session, SessionZone.USER));
    }

    /** The driver replaces the server's zone with the JVM's. The log's is the last resort, as initdb sets both alike. */
    private static String nameOf(Session session, SessionZone zone) throws SQLException {
        List<String> zones = session.texts(ALTERED, zone == SessionZone.USER);
        if (zones.isEmpty() && !session.texts(MAY_READ_FILES).isEmpty()) {
            zones = session.texts(CONFIGURED);
        }
        return (zones.isEmpty() ? session.texts("SHOW log_timezone") : zones).get(0);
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
}
