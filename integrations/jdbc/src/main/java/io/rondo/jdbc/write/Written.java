package io.rondo.jdbc.write;

import java.sql.SQLException;

/**
 * What a database says of the rows that statements were to change.
 *
 * @param changed how many it has inserted, updated or deleted in the target
 * @param unchanged how many were there already as they should be
 * @param before {@link Server#rowsChanged} before the statements
 */
public record Written(long changed, long unchanged, long before) {
    /**
     * Of this many rows, those without a trace. A trigger or a rule that routes a row keeps it out of the statement's
     * count, but changes a row elsewhere.
     */
    long missing(long rows, Server server) throws SQLException {
        long due = rows - unchanged;
        if (changed >= due || !server.countsAllChanges()) {
            return 0;
        }
        return Math.max(0, due - Math.max(changed, server.rowsChanged() - before));
    }
}
