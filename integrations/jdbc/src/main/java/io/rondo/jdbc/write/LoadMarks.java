package io.rondo.jdbc.write;

import io.rondo.engine.planned.runs.Evidence.Fate;
import java.sql.SQLException;
import java.util.List;

/**
 * Tells whether a table still has the rows of a load. A mark has the beginning of the last job that has replaced all rows,
 * and the table's {@link Server#identity}.
 */
public record LoadMarks(Server server, String table) {
    /** @param receipts those in the marker of the job, which has not ended */
    public String of(StagingTable staging, List<String> receipts) throws SQLException {
        boolean wrote = receipts.stream()
                .filter(line -> line.startsWith(staging.name() + " "))
                .anyMatch(line -> StagingTable.Receipt.parse(line).rows() > 0);
        return wrote && hasRows() ? (lastReplaced() + " " + String.join(" ", server.identity(table))).strip() : "";
    }

    public Fate since(String mark) throws SQLException {
        if (!server.exists(table)) {
            return Fate.REMOVED;
        } else if (mark.isEmpty()) {
            return Fate.INTACT;
        } else if (!hasRows()) {
            return Fate.EMPTIED;
        }
        List<String> then = List.of(mark.split(" "));
        List<String> now = server.identity(table);
        boolean createdAnew = then.size() > 2
                && !now.isEmpty()
                && then.get(1).equals(now.get(0))
                && !then.get(2).equals(now.get(1));
        return createdAnew || lastReplaced() > Long.parseLong(then.get(0)) ? Fate.REPLACED : Fate.INTACT;
    }

    private boolean hasRows() throws SQLException {
        return !server.rows("SELECT 1 FROM " + table + " LIMIT 1").isEmpty();
    }

    private long lastReplaced() throws SQLException {
        return new Replacements(server, List.of()).lastOfAllRows(table);
    }
}
