package io.rondo.jdbc.sqlite;

import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Session;
import io.rondo.jdbc.read.HeldMoment;
import io.rondo.jdbc.read.JobSnapshots;
import io.rondo.jdbc.read.RawValues;
import io.rondo.jdbc.read.Reading;
import io.rondo.jdbc.read.SourceColumn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A file has one writer at a time, so no rows appear behind a position. Tasks read a {@link HeldMoment}. */
final class SqliteReading extends Reading implements HeldMoment.Transactions {
    SqliteReading() {
        super(new SqliteCatalog(), SqliteRawValues.OF_ANY_ENCODING);
    }

    @Override
    protected RawValues values(Session session) throws SQLException {
        return session.texts("PRAGMA encoding").contains("UTF-8") ? SqliteRawValues.OF_UTF_8 : values();
    }

    @Override
    public boolean comparesRows() {
        return true;
    }

    @Override
    public String remainder(String dividend, long divisor) {
        return dividend + " % " + divisor;
    }

    @Override
    public Optional<String> exactOrder(SourceColumn column) {
        return Optional.of(column.sql() + " COLLATE BINARY");
    }

    @Override
    public boolean fetchesSeveralRows() {
        return false;
    }

    @Override
    public JobSnapshots snapshots(Database database) throws Exception {
        return HeldMoment.of(database, this);
    }

    /** Without a write-ahead log, a reader blocks all writers, and so the job's own commit. */
    @Override
    public int allowed(Session session, List<Database> written) throws Exception {
        if (!session.texts("PRAGMA journal_mode").contains("wal")) {
            for (Database target : written) {
                if (target.dialect() instanceof SqliteDialect dialect && isSameFile(session, target, dialect)) {
                    return 0;
                }
            }
        }
        return Integer.MAX_VALUE;
    }

    private static boolean isSameFile(Session source, Database target, SqliteDialect dialect) throws Exception {
        try (Session other = target.connectToExisting()) {
            return Files.isSameFile(
                    Path.of(source.texts(dialect.homeQuery()).get(0)),
                    Path.of(other.texts(dialect.homeQuery()).get(0)));
        } catch (SQLException e) {
            if (dialect.isMissing(e)) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public Optional<String> commitMark(Session session) throws SQLException {
        return session.texts("PRAGMA data_version").stream().findFirst();
    }

    /** A transaction begins with its first read. */
    @Override
    public void beginHeld(Session session) throws SQLException {
        session.connection().setAutoCommit(false);
        session.texts("SELECT count(*) FROM sqlite_master");
    }
}
