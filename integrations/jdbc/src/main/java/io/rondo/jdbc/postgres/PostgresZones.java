package io.rondo.jdbc.postgres;

import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.write.ServerTimes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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

    private static final String UNLESS_UTC = """
            SELECT z FROM CAST(? AS text) z, unnest(ARRAY[now(), now() + interval '6 months']) t
            WHERE t AT TIME ZONE z <> t AT TIME ZONE 'UTC'""";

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
        return session.texts(UNLESS_UTC, nameOf(session, SessionZone.USER)).stream()
                .findFirst();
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
