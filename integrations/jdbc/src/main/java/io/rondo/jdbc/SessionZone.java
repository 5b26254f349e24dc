package io.rondo.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The time zones that a session can be in. PostgreSQL keeps one until its transaction ends. */
enum SessionZone {
    /** That of Rondo's values, and of the SQL in a program. */
    UTC,
    /** That in which the database's clients begin. */
    DATABASE,
    /** The same, unless the user has a zone of its own. */
    USER;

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

    /**
     * The zone's present offset, since with summer time the server would confuse the two TIMESTAMPs of a repeated hour.
     * MariaDB takes no offset above 13 hours.
     */
    private static final String MARIADB_OFFSET = """
            SELECT IF(ahead > TIME '13:00:00', @@global.time_zone,
              CONCAT(IF(ahead < 0, '', '+'), TIME_FORMAT(ahead, '%H:%i')))
            FROM (SELECT TIMEDIFF(CONVERT_TZ(UTC_TIMESTAMP(), '+00:00', @@global.time_zone), UTC_TIMESTAMP()) AS ahead) z""";

    private static final String POSTGRES_UNLESS_UTC = """
            SELECT z FROM CAST(? AS text) z, unnest(ARRAY[now(), now() + interval '6 months']) t
            WHERE t AT TIME ZONE z <> t AT TIME ZONE 'UTC'""";

    private static final String MARIADB_UNLESS_UTC = """
            SELECT IF(@@global.time_zone = 'SYSTEM', @@system_time_zone, @@global.time_zone)
            FROM (SELECT UTC_TIMESTAMP() AS t UNION SELECT UTC_TIMESTAMP() + INTERVAL 6 MONTH) times
            WHERE CONVERT_TZ(t, '+00:00', @@global.time_zone) <> t""";

    private static final Set<String> PLAIN_WORDS =
            Set.of("and", "or", "not", "in", "between", "like", "is", "null", "true", "false", "date");

    /** The types of PostgreSQL and MariaDB whose values are shown in the session's zone. */
    private static final Pattern ZONED_TYPE = Pattern.compile(".* with time zone|tstz.*|timestamp");

    private static final Pattern TIME_WITH_OFFSET = Pattern.compile(":\\d\\d(\\.\\d+)?[+-]\\d");

    void set(Session session) throws SQLException {
        if (session.dialect() == Dialect.POSTGRES) {
            session.texts("SELECT set_config('TimeZone', ?, true)", this == UTC ? "UTC" : ofPostgres(session));
        } else if (session.dialect() == Dialect.MARIADB) {
            session.execute(
                    "SET time_zone = ?",
                    this == UTC ? "+00:00" : session.texts(MARIADB_OFFSET).get(0));
        }
    }

    /** The zone's name, unless its clocks show UTC both now and in half a year. */
    Optional<String> unlessUtc(Session session) throws SQLException {
        List<String> names =
                switch (session.dialect()) {
                    case POSTGRES -> session.texts(POSTGRES_UNLESS_UTC, ofPostgres(session));
                    case MARIADB -> session.texts(MARIADB_UNLESS_UTC);
                    default -> List.of();
                };
        return names.stream().findFirst();
    }

    /** The driver replaces the server's zone with the JVM's. The log's is the last resort, as initdb sets both alike. */
    private String ofPostgres(Session session) throws SQLException {
        List<String> zones = session.texts(ALTERED, this == USER);
        if (zones.isEmpty() && !session.texts(MAY_READ_FILES).isEmpty()) {
            zones = session.texts(CONFIGURED);
        }
        return (zones.isEmpty() ? session.texts("SHOW log_timezone") : zones).get(0);
    }

    /** False only if the condition compares literals and columns without a zone, and calls no function. */
    static boolean mayAffect(String condition, Map<String, SqlType> columns) {
        for (String word : SqlWords.of(condition)) {
            List<String> types = columns.keySet().stream()
                    .filter(SqlWords.name(word)::equalsIgnoreCase)
                    .map(column -> columns.get(column).name())
                    .toList();
            if (types.isEmpty()
                    ? SqlWords.isName(word) && !PLAIN_WORDS.contains(word)
                    : types.stream().anyMatch(ZONED_TYPE.asMatchPredicate())) {
                return true;
            }
        }
        return TIME_WITH_OFFSET.matcher(condition).find();
    }
}
