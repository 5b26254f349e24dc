package io.rondo.jdbc.read;

import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.Moment;
import io.rondo.jdbc.connection.Session;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** What the tables of one job share in a database while it is planned. This class holds no snapshot. For one thread. */
public class JobSnapshots {
    /** The transactions for which a table has waited in vain, so that the others need not. */
    public final Set<String> lingering = new HashSet<>();

    /** The id of the snapshot in which incremental tables find their greatest values, or the empty string. */
    public String forEnds(Database database) throws Exception {
        return "";
    }

    /** The id of the snapshot that tasks read, or the empty string. */
    public String forTasks(Database database) throws Exception {
        return "";
    }

    /** Whether the job may yet take a {@link #moment}. */
    public boolean lacksMoment() {
        return false;
    }

    /**
     * The transactions in which the tasks of this process read a table, if the database has no snapshot to share.
     *
     * @param written the databases that the job writes to
     * @param spared how many of the allowed connections the job needs beside it
     */
    public Optional<Moment> moment(Database database, String table, List<Database> written, int spared)
            throws Exception {
        return Optional.empty();
    }

    /**
     * The text by which a table's splits name their snapshot or moment.
     *
     * @param session has cut them, in the snapshot with this id
     * @param rows how many the table must keep while it is read, if they were counted
     * @param alone whether there is one split, and the job has no other source
     */
    public String forSplits(Session session, String id, OptionalLong rows, boolean alone) throws SQLException {
        return id;
    }

    public boolean isStale() {
        return false;
    }

    /** Notes that the snapshot lacks rows, so that tasks get a new one. */
    public void markStale() {}
}
