package io.rondo.jdbc;

import io.rondo.engine.planned.io.RunLedger;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Named locks that end with their connection, by which a database server tells at once that a run has died. */
final class SessionLocks {
    /** One for a snapshot, and one for a task. */
    private static final int MIN_SPARED = 2;

    /** Whether less than half of each limit on connections is in use, and idle sessions outlast the pause between beats. */
    private static final String ROOM_IN_POSTGRES = """
            SELECT 2 * count(datname) < current_setting('max_connections')::int
              AND 2 * count(*) FILTER (WHERE usename = session_user)
                < ALL (SELECT rolconnlimit FROM pg_roles WHERE rolname = session_user AND rolconnlimit >= 0)
              AND 2 * count(*) FILTER (WHERE datname = current_database())
                < ALL (SELECT datconnlimit FROM pg_database WHERE datname = current_database() AND datconnlimit >= 0)
              AND NOT EXISTS (SELECT FROM pg_settings WHERE name = 'idle_session_timeout' AND setting ~ '^[1-9]\\d{0,4}$')
            FROM pg_stat_activity""";

    private static final String ROOM_IN_MARIADB = """
            SELECT 2 * count(*) < @@max_connections AND (@@max_user_connections = 0 OR 2 * count(*) < @@max_user_connections)
              AND @@wait_timeout >= 100
            FROM information_schema.processlist""";

    private SessionLocks() {}

    /** Empty if the connection could keep tasks waiting, or if other sessions might not see the lock. */
    static Optional<Slot> take(Database database, Callable<Session> connect, String name) throws Exception {
        Optional<Slot> slot =
                Slot.take(database, Math.max(MIN_SPARED, database.limits().connections() / 2), connect);
        boolean locked = false;
        try {
            locked = slot.isPresent() && lock(slot.get().session(), name);
            return locked ? slot : Optional.empty();
        } finally {
            if (slot.isPresent() && !locked) {
                slot.get().close();
            }
        }
    }

    /** A pooler would pass the lock on to other clients, and in Galera it holds on one node only. */
    private static boolean lock(Session session, String name) throws SQLException {
        return session.dialect() == Dialect.POSTGRES
                ? !session.isPooled()
                        && holds(session, ROOM_IN_POSTGRES)
                        && holds(session, "SELECT pg_try_advisory_lock(?)", number(name))
                : !shown(session, "VARIABLES LIKE 'wsrep_on'").contains("ON")
                        && holds(session, ROOM_IN_MARIADB)
                        && holds(session, "SELECT GET_LOCK(?, 0)", name);
    }

    /** As {@link io.rondo.engine.planned.io.ServerLedger#isReleased}. */
    static boolean isReleased(Session session, String name, Duration since) throws SQLException {
        return session.dialect() == Dialect.POSTGRES
                ? holds(
                        session,
                        "SELECT extract(epoch FROM now() - pg_postmaster_start_time()) >= ? AND pg_try_advisory_xact_lock_shared(?)",
                        since.toSeconds(),
                        number(name))
                : Long.parseLong(shown(session, "GLOBAL STATUS LIKE 'Uptime'").get(0)) >= since.toSeconds()
                        && holds(session, "SELECT IS_FREE_LOCK(?)", name);
    }

    private static long number(String name) {
        return HexFormat.fromHexDigitsToLong(RunLedger.digest(name), 0, 2 * Long.BYTES);
    }

    private static List<String> shown(Session session, String what) throws SQLException {
        return session.query(row -> row.getString(2), "SHOW " + what);
    }

    private static boolean holds(Session session, String query, Object... parameters) throws SQLException {
        return session.query(row -> row.getBoolean(1), query, parameters).get(0);
    }
}
