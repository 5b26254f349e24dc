package io.rondo.jdbc.postgres;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.planned.io.RunLedger;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.connection.SessionZone;
import io.rondo.jdbc.connection.Slot;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.write.Server;
import io.rondo.jdbc.write.ServerTimes;
import io.rondo.jdbc.write.Writing;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** PostgreSQL, also behind PgBouncer. */
public final class PostgresDialect implements Writing, Reading.Provider {
    private static final Reading READING = new PostgresReading();

    /** PostgreSQL has too many connections, is shutting down, has crashed, or is starting. */
    private static final Set<String> BUSY_STATES = Set.of("53300", "57P01", "57P02", "57P03");

    /** PostgreSQL has ended a deadlock, or a wait for a lock. */
    private static final Set<String> LOCK_STATES = Set.of("40P01", "55P03");

    /** PgBouncer's errors all have the same state. */
    private static final Pattern BUSY_WORDS =
            Pattern.compile("no more connections allowed|the database system is (starting up|shutting down)");

    /** Whether less than half of each limit on connections is in use, and idle sessions outlast the pause between beats. */
    private static final String HAS_ROOM = """
            SELECT 2 * count(datname) < current_setting('max_connections')::int
              AND 2 * count(*) FILTER (WHERE usename = session_user)
                < ALL (SELECT rolconnlimit FROM pg_roles WHERE rolname = session_user AND rolconnlimit >= 0)
              AND 2 * count(*) FILTER (WHERE datname = current_database())
                < ALL (SELECT datconnlimit FROM pg_database WHERE datname = current_database() AND datconnlimit >= 0)
              AND NOT EXISTS (SELECT FROM pg_settings WHERE name = 'idle_session_timeout' AND setting ~ '^[1-9]\\d{0,4}$')
            FROM pg_stat_activity""";

    @Override
    public String name() {
        return "POSTGRES";
    }

    @Override
    public Reading reading() {
        return READING;
    }

    @Override
    public void check(String url) {
        if (url.matches("(?s)jdbc:postgresql:([^=]*@|[^?]*=).*")) { // the driver would log such a URL
            throw new IllegalPlan(
                    "PostgreSQL takes user and password as parameters: jdbc:postgresql://host/name?user=ann&password=…");
        }
    }

    /** The driver logs URLs, so it gets {@code password} and {@code sslpassword} as properties. */
    @Override
    public String forDriver(String url) {
        return JdbcUrl.PASSWORD.matcher(url).replaceAll("");
    }

    @Override
    public Map<String, String> properties(String url) {
        Map<String, String> properties = new HashMap<>();
        properties.put("prepareThreshold", "0"); // a named statement would stay on a pooled connection
        try {
            for (Matcher found = JdbcUrl.PASSWORD.matcher(url); found.find(); ) {
                properties.put(found.group(1), URLDecoder.decode(found.group(2), StandardCharsets.UTF_8));
            }
            return properties;
        } catch (IllegalArgumentException quotesThePassword) {
            throw new IllegalPlan("The password in the URL is not encoded. Write %25 for a percent sign.");
        }
    }

    /**
     * The URL in one spelling. Names are not looked up, since each step of a commit must
     * find the same URLs equal.
     */
    @Override
    public String identity(JdbcUrl url) {
        String[] parts = url.forDriver().substring("jdbc:postgresql:".length()).split("\\?", 2);
        String place = parts[0].startsWith("//") ? parts[0].substring(2) : "localhost/" + parts[0];
        int path = place.indexOf('/') + 1;
        Map<String, String> parameters = new TreeMap<>(); // the driver takes the last of equal names
        Stream.of(parts)
                .skip(1)
                .flatMap(query -> Stream.of(query.split("&")))
                .filter(parameter -> !parameter.isEmpty())
                .forEach(parameter -> parameters.put(parameter.split("=", 2)[0], parameter));
        return place.substring(0, path).toLowerCase(Locale.ROOT).replaceAll(":5432(?=[,/])", "") + place.substring(path)
                + "?" + String.join("&", parameters.values());
    }

    @Override
    public boolean allowsBackslashInNames() {
        return true;
    }

    @Override
    public boolean isBusy(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        boolean byWords = e.getSQLState() == null || state.startsWith("08");
        return BUSY_STATES.contains(state)
                || (byWords
                        && BUSY_WORDS.matcher(String.valueOf(e.getMessage())).find());
    }

    @Override
    public boolean isAborted(SQLException e) {
        return LOCK_STATES.contains(String.valueOf(e.getSQLState()));
    }

    /** A pooler gives out process ids of its own. */
    @Override
    public boolean isPooled(Session session) throws SQLException {
        try {
            Object told =
                    session.connection().getClass().getMethod("getBackendPID").invoke(session.connection());
            return !session.texts("SELECT pg_backend_pid()").contains(told.toString());
        } catch (ReflectiveOperationException unknownDriver) {
            return true;
        }
    }

    @Override
    public Optional<Slot.Locks> slotLocks(int slot) {
        String key = "(hashtext('rondo ' || session_user), " + slot + ")";
        return Optional.of(new Slot.Locks("SELECT pg_try_advisory_lock" + key, "SELECT pg_advisory_unlock" + key));
    }

    @Override
    public void setZone(Session session, SessionZone zone) throws SQLException {
        PostgresZones.set(session, zone);
    }

    @Override
    public Optional<String> zoneUnlessUtc(Session session) throws SQLException {
        return PostgresZones.unlessUtc(session);
    }

    @Override
    public Optional<String> instantType() {
        return Optional.of("timestamp with time zone");
    }

    @Override
    public List<Integer> offsetsAt(Session session, List<Instant> times) throws SQLException {
        return PostgresZones.offsetsAt(session, times);
    }

    @Override
    public Server open(Session session, JdbcUrl url, String job, String name) {
        return new PostgresServer(session, url, job, name);
    }

    @Override
    public String homeQuery() {
        return "SELECT concat_ws(' ', current_user, current_schema())";
    }

    /** A pooler would pass the lock on to other clients. */
    @Override
    public boolean lockRun(Session session, String name) throws SQLException {
        return !session.isPooled()
                && session.holds(HAS_ROOM)
                && session.holds("SELECT pg_try_advisory_lock(?)", lockNumber(name));
    }

    @Override
    public boolean isRunReleased(Session session, String name, Duration since) throws SQLException {
        return session.holds(
                "SELECT extract(epoch FROM now() - pg_postmaster_start_time()) >= ? AND pg_try_advisory_xact_lock_shared(?)",
                since.toSeconds(),
                lockNumber(name));
    }

    private static long lockNumber(String name) {
        return HexFormat.fromHexDigitsToLong(RunLedger.digest(name), 0, 2 * Long.BYTES);
    }

    @Override
    public Optional<ServerTimes.Query> timeQuery() {
        return Optional.of(PostgresZones.TIME_QUERY);
    }

    @Override
    public Optional<String> documentType() {
        return Optional.of("jsonb");
    }
}
