package io.rondo.jdbc.read;

import io.rondo.jdbc.connection.Database;
import java.util.HashSet;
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

    public boolean isStale() {
        return false;
    }

    /** Notes that the snapshot lacks rows, so that tasks get a new one. */
    public void markStale() {}
}
