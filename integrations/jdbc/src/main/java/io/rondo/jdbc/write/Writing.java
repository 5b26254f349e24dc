package io.rondo.jdbc.write;

import io.rondo.jdbc.connection.Dialect;
import io.rondo.jdbc.connection.JdbcUrl;
import io.rondo.jdbc.connection.Session;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;

/** A {@link Dialect} whose tables can be written. */
public interface Writing extends Dialect {
    static Writing of(Dialect dialect) {
        if (dialect instanceof Writing writing) {
            return writing;
        }
        throw new IllegalArgumentException("this kind of database cannot be written");
    }

    /** @param name tells a later call whose session this is */
    Server open(Session session, JdbcUrl url, String job, String name) throws SQLException;

    /** Whether the database is a local file, with one writer at a time and without a server. */
    default boolean isFile() {
        return false;
    }

    /** The query for what tells ledgers behind one URL apart: the user and the schema, or the path of the file. */
    String homeQuery();

    /**
     * Takes a lock that ends with its connection, by which the server tells at once that a run has died. Returns false if
     * the connection could keep tasks waiting, or if other sessions might not see the lock.
     */
    default boolean lockRun(Session session, String name) throws SQLException {
        return false;
    }

    /** As {@link io.rondo.engine.planned.io.ServerLedger#isReleased}. */
    default boolean isRunReleased(Session session, String name, Duration since) throws SQLException {
        return false;
    }

    /** The type of a column whose times have a zone. */
    default Optional<String> instantType() {
        return Optional.empty();
    }

    /** What the database's own loader makes of a time without a zone, also in the hours of a clock change. */
    default ZonedDateTime inZone(LocalDateTime time, ZoneId zone, ServerTimes.Reader server) {
        return time.atZone(zone).withLaterOffsetAtOverlap();
    }

    /** Empty if the database stores a time's text as it is. */
    default Optional<ServerTimes.Query> timeQuery() {
        return Optional.empty();
    }

    /** The SQL of the type that a new column of JSON documents gets; empty if they are text. */
    default Optional<String> documentType() {
        return Optional.empty();
    }
}
