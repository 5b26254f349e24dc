package io.rondo.jdbc.mariadb;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.formats.row.BadValue;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.connection.Slot;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.ServerTimes;
import io.rondo.jdbc.write.Writing;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** MariaDB or MySQL, with the driver of either. */
public final class MariaDbDialect implements Writing, Reading.Provider {
    private static final Reading READING = new MariaDbReading();

    /** MariaDB has too many connections in all, of this user, or for this account, or is shutting down. */
    private static final Set<Integer> BUSY_CODES = Set.of(1040, 1203, 1226, 1053);

    private static final Set<String> BUSY_CODE_STATES = Set.of("08004", "42000", "HY000", "08S01");

    private static final int KILLED_CODE = 1927;
    private static final int REWRITTEN_CODE = 1412;

    /** It has ended a deadlock, or a wait for a lock. Each has a state and a code. */
    private static final Set<String> LOCK_CODES = Set.of("40001 1213", "HY000 1205");

    /** MySQL sorts whole rows, and fails on one that its buffer cannot hold. The buffer grows only as it is needed. */
    private static final int SORT_BYTES = 32 << 20;

    /**
     * The zone's present offset, since with summer time the server would confuse the two TIMESTAMPs of a repeated hour.
     * MariaDB takes no offset above 13 hours.
     */
    private static final String OFFSET = """
            SELECT IF(ahead > TIME '13:00:00', @@global.time_zone,
              CONCAT(IF(ahead < 0, '', '+'), TIME_FORMAT(ahead, '%H:%i')))
            FROM (SELECT TIMEDIFF(CONVERT_TZ(UTC_TIMESTAMP(), '+00:00', @@global.time_zone), UTC_TIMESTAMP()) AS ahead) z""";

    private static final String UNLESS_UTC = """
            SELECT IF(@@global.time_zone = 'SYSTEM', @@system_time_zone, @@global.time_zone)
            FROM (SELECT UTC_TIMESTAMP() AS t UNION SELECT UTC_TIMESTAMP() + INTERVAL 6 MONTH) times
            WHERE CONVERT_TZ(t, '+00:00', @@global.time_zone) <> t""";

    private static final ServerTimes.Query IN_OWN_ZONE = new ServerTimes.Query(
            "SELECT 0, CONCAT(CONVERT_TZ(CAST(? AS DATETIME), @@global.time_zone, '+00:00'))", MariaDbDialect::ofText);

    /** Whether less than half of each limit on connections is in use, and idle sessions outlast the pause between beats. */
    private static final String HAS_ROOM = """
            SELECT 2 * count(*) < @@max_connections AND (@@max_user_connections = 0 OR 2 * count(*) < @@max_user_connections)
              AND @@wait_timeout >= 100
            FROM information_schema.processlist""";

    @Override
    public String name() {
        return "MARIADB";
    }

    @Override
    public Reading reading() {
        return READING;
    }

    @Override
    public void check(String url) {
        if (url.matches("(?s)jdbc:mariadb:(\\w+:)?//[^/=]*:[^=]*@.*")) { // the driver would show it as a bad port
            throw new IllegalPlan(
                    "MariaDB takes user and password as parameters: jdbc:mariadb://host/name?user=ann&password=…");
        }
    }

    @Override
    public String quote() {
        return "`";
    }

    @Override
    public boolean isBusy(SQLException e) {
        return BUSY_CODES.contains(e.getErrorCode()) && BUSY_CODE_STATES.contains(String.valueOf(e.getSQLState()));
    }

    @Override
    public boolean isAborted(SQLException e) {
        return LOCK_CODES.contains(e.getSQLState() + " " + e.getErrorCode())
                || ("70100".equals(e.getSQLState()) && e.getErrorCode() == KILLED_CODE);
    }

    @Override
    public boolean isRewritten(SQLException e) {
        return e.getErrorCode() == REWRITTEN_CODE;
    }

    /**
     * Sets the session to UTC, lifts its limits on a statement's time and rows, and lets a task take an hour over the rows that it has
     * fetched. MariaDB has no settings for one transaction, so {@link #end} puts them back.
     */
    @Override
    public void begin(Session session) throws SQLException {
        session.execute("SET time_zone = '+00:00', net_write_timeout = 3600, sql_select_limit = 18446744073709551615");
        liftLimits(session);
    }

    /** Only MariaDB runs the first comment, and only MySQL the others. */
    private static void liftLimits(Session session) {
        try {
            session.execute("SET /*M! @rondo_time_limit = @@max_statement_time, max_statement_time = 0 */"
                    + " /*!50708 @rondo_time_limit = @@max_execution_time, max_execution_time = 0 */"
                    + " /*!80012 , sort_buffer_size = CAST(GREATEST(@@sort_buffer_size, " + SORT_BYTES
                    + ") AS UNSIGNED) */");
        } catch (SQLException | ConnectorRefusal unknown) {
            // Another server that speaks this protocol keeps its limits. A broken connection fails the next statement.
        }
    }

    @Override
    public void end(Session session) throws SQLException {
        session.execute("SET time_zone = DEFAULT, net_write_timeout = DEFAULT, sql_select_limit = DEFAULT");
        session.execute("SET /*M! max_statement_time = @rondo_time_limit, */"
                + " /*!50708 max_execution_time = @rondo_time_limit, */"
                + " /*!80012 sort_buffer_size = DEFAULT, */ @rondo_time_limit = NULL");
    }

    @Override
    public void stream(Statement statement, int rows) throws SQLException {
        Writing.super.stream(statement, fetchSize(statement, rows));
    }

    /** MySQL's driver streams only with the least integer. */
    public static int fetchSize(Statement statement, int rows) throws SQLException {
        return statement.getConnection().getMetaData().getDriverName().startsWith("MySQL") ? Integer.MIN_VALUE : rows;
    }

    @Override
    public Optional<Slot.Locks> slotLocks(int slot) {
        String name = "CONCAT('rondo ', LEFT(SHA2(CURRENT_USER(), 256), 32), ' " + slot + "')";
        return Optional.of(new Slot.Locks("SELECT GET_LOCK(" + name + ", 0)", "SELECT RELEASE_LOCK(" + name + ")"));
    }

    @Override
    public void setZone(Session session, SessionZone zone) throws SQLException {
        session.execute(
                "SET time_zone = ?",
                zone == SessionZone.UTC ? "+00:00" : session.texts(OFFSET).get(0));
    }

    @Override
    public Optional<String> zoneUnlessUtc(Session session) throws SQLException {
        return session.texts(UNLESS_UTC).stream().findFirst();
    }

    @Override
    public Optional<String> instantType() {
        return Optional.of("timestamp(6)");
    }

    @Override
    public List<Integer> offsetsAt(Session session, List<Instant> times) throws SQLException {
        String all = IntStream.range(0, times.size())
                .mapToObj(i -> "SELECT " + i + " AS n, TIMESTAMP('1970-01-01') + INTERVAL "
                        + times.get(i).getEpochSecond() + " SECOND AS t")
                .collect(Collectors.joining(" UNION ALL "));
        return session.query(
                row -> row.getInt(1),
                "SELECT TIMESTAMPDIFF(SECOND, t, CONVERT_TZ(t, '+00:00', @@global.time_zone)) FROM (" + all
                        + ") times ORDER BY n");
    }

    /** In its default mode, the server refuses a skipped time. Which of a repeated one it takes depends on where it has its zone from. */
    @Override
    public ZonedDateTime inZone(LocalDateTime time, ZoneId zone, ServerTimes.Reader server) {
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (offsets.isEmpty()) {
            throw new BadValue(time + " does not exist in " + zone + ", whose clocks skip that time");
        } else if (offsets.size() > 1) {
            LocalDateTime minute = time.truncatedTo(ChronoUnit.MINUTES);
            if (server.read(IN_OWN_ZONE, minute.toString()).equals(Optional.of(minute.toInstant(offsets.get(0))))) {
                return time.atZone(zone);
            }
        }
        return Writing.super.inZone(time, zone, server);
    }

    @Override
    public Server open(Session session, JdbcUrl url, String job, String name) throws SQLException {
        return new MariaDbServer(session, url, job);
    }

    @Override
    public String homeQuery() {
        return "SELECT substring_index(current_user(), '@', 1)";
    }

    /** In Galera a lock holds on one node only. */
    @Override
    public boolean lockRun(Session session, String name) throws SQLException {
        return !shown(session, "VARIABLES LIKE 'wsrep_on'").contains("ON")
                && session.holds(HAS_ROOM)
                && session.holds("SELECT GET_LOCK(?, 0)", name);
    }

    @Override
    public boolean isRunReleased(Session session, String name, Duration since) throws SQLException {
        return Long.parseLong(shown(session, "GLOBAL STATUS LIKE 'Uptime'").get(0)) >= since.toSeconds()
                && session.holds("SELECT IS_FREE_LOCK(?)", name);
    }

    private static List<String> shown(Session session, String what) throws SQLException {
        return session.query(row -> row.getString(2), "SHOW " + what);
    }

    @Override
    public Optional<ServerTimes.Query> timeQuery() {
        return Optional.of(new ServerTimes.Query("SELECT 0, CONCAT(CAST(? AS DATETIME(6)))", MariaDbDialect::ofText));
    }

    private static Instant ofText(String text) {
        try {
            return LocalDateTime.parse(text.replace(' ', 'T')).toInstant(ZoneOffset.UTC);
        } catch (DateTimeException zeroDate) {
            return Instant.MIN;
        }
    }
}
