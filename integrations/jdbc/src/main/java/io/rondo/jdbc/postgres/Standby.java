package io.rondo.jdbc.postgres;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** What a reader must know of a server that replays another's changes. */
final class Standby {
    private Standby() {}

    static boolean is(Session session) throws SQLException {
        return session.holds("SELECT pg_is_in_recovery()");
    }

    /** A vacuum on the primary can end the snapshots of a standby. */
    static void tellOfMissingFeedback(Session session, JdbcUrl url) throws SQLException {
        if (is(session)
                && session.texts("SHOW hot_standby_feedback").contains("off")
                && !session.texts("SHOW max_standby_streaming_delay").contains("-1")) {
            Connectors.notice(
                    url + " is a standby without hot_standby_feedback, so a vacuum on its primary can end a long"
                            + " job's snapshot. Turn that setting on, or raise max_standby_streaming_delay.");
        }
    }

    /**
     * The first transaction id beyond the session's snapshot, if a writer with a lower id is still open. A
     * standby knows of no writer with a higher one.
     */
    static Optional<String> endOfOpenWriters(Session session) throws SQLException {
        return session
                .texts(
                        "SELECT txid_snapshot_xmax(s) FROM txid_current_snapshot() s WHERE txid_snapshot_xmin(s) < txid_snapshot_xmax(s)")
                .stream()
                .findFirst();
    }

    /** The id of the primary's oldest open writer if it is below that end, or else nothing. */
    static List<String> oldestWriterBelow(Session session, String end) throws SQLException {
        return session.texts(
                "SELECT oldest FROM txid_snapshot_xmin(txid_current_snapshot()) oldest WHERE oldest < CAST(? AS bigint)",
                end);
    }
}
