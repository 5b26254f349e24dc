package io.rondo.jdbc.write;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.engine.planned.io.RunLedger;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The zone in which a table's copies take times without one. A note has the zone that a person has named, or says that it is the
 * database's. Releases before 0.8.0 took UTC and left no note. A marker without {@link Marker#CURRENT} shows that one of them
 * has written here, so the newest such marker is never removed.
 */
public record TableZones(Server server) {
    /** The note of a table that follows its database. */
    public static final String OF_DATABASE = "database";

    /**
     * The zones of those tables that are bound to one; empty for a table whose zone is in doubt.
     *
     * @param tables the SQL that names them
     * @param own the database's zone
     */
    public Map<String, Optional<ZoneId>> of(List<String> tables, Optional<ZoneId> own) throws SQLException {
        Map<String, Optional<ZoneId>> zones = new LinkedHashMap<>();
        Boolean mayDiffer = null;
        for (String table : tables) {
            if (!hasZones(table)) {
                continue;
            }
            String noted = note(table).get(Marker.Field.RECEIPTS);
            if (noted != null && !noted.equals(OF_DATABASE)) {
                zones.put(table, Optional.of(ZoneId.of(noted)));
            } else if (mayHaveRows(table)) {
                if (noted == null && mayDiffer == null) {
                    mayDiffer = !own.equals(Loading.USUAL.zone()) && server.hasEarlierMarker(tables);
                }
                zones.put(table, noted == null && mayDiffer ? Optional.empty() : own);
            }
        }
        return zones;
    }

    /** For a table that a job has published. A copy whose zone is not in doubt has found the table empty or noted, or was told. */
    void settle(StagingTable table) throws SQLException {
        Loading loading = table.mode().loading();
        if (loading.note().isEmpty()) {
            return;
        }
        try {
            if (hasZones(table.table())) {
                Marker note = note(table.table());
                if (changes(note.get(Marker.Field.RECEIPTS), loading, table.mode())) {
                    note.createStore();
                    server.transaction(() -> {
                        note.lockNote();
                        note.setReceipts(List.of(loading.note()));
                    });
                }
            }
        } catch (ConnectorRefusal ofAnotherUser) {
            // The rows are published, and the job must end.
        }
    }

    private static boolean changes(String noted, Loading loading, LoadRules mode) {
        if (loading.zone().isEmpty()) {
            return noted == null && mode.replaced().equals(LoadRules.ALL_ROWS);
        }
        boolean asAllReleases =
                loading.note().equals(OF_DATABASE) && loading.zone().equals(Loading.USUAL.zone());
        return noted == null ? !asAllReleases : !noted.equals(loading.note());
    }

    private boolean hasZones(String table) throws SQLException {
        return Writing.of(server.session.dialect()).timeQuery().isPresent()
                && server.exists(table)
                && server.columns(table).values().stream()
                        .anyMatch(type -> ExactTimes.isZoned(type) || ExactTimes.isZonedRange(type));
    }

    private boolean mayHaveRows(String table) {
        try {
            return !server.rows("SELECT 1 FROM " + table + " LIMIT 1").isEmpty();
        } catch (SQLException | ConnectorRefusal unreadable) {
            return true;
        }
    }

    private Marker note(String table) throws SQLException {
        return server.sharedNote(
                "zone." + RunLedger.digest(server.resolve(table).text()), List.of(table));
    }
}
