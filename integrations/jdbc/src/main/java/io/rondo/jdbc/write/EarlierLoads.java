package io.rondo.jdbc.write;

import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.jdbc.connection.Database;
import io.rondo.jdbc.connection.UserZone;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The loads of releases before 0.8.0, whose copies took times without a zone as UTC. Their markers ended without
 * {@link Marker#END}, and have the name of the first table's staging table. They stay until that table has gone on in its database's zone.
 */
public record EarlierLoads(Server server, Database database) {
    /** @param table the SQL that names it */
    public List<Marker> of(String table) throws SQLException {
        List<Marker> found = new ArrayList<>();
        for (List<String> marker : server.earlierMarkers(List.of(table))) {
            if (marker.get(0).equals(StagingTable.nameOf(marker.get(1), database.nameOf(table)))) {
                found.add(server.marker(marker.get(0), marker.get(1), List.of(table)));
            }
        }
        return found;
    }

    /** For a table that a job has published. */
    void settle(StagingTable table) throws SQLException {
        Loading loading = table.mode().loading();
        if (loading.zone().isEmpty() || loading.zone().equals(Loading.USUAL.zone())) {
            return;
        }
        try {
            List<Marker> markers = of(table.table());
            if (!markers.isEmpty() && loading.zone().equals(UserZone.of(server.session))) {
                server.transaction(() -> {
                    for (Marker marker : markers) {
                        marker.setReceipts(List.of(Marker.END));
                    }
                });
            }
        } catch (ConnectorRefusal ofAnotherUser) {
            // The next copy asks for the zone again.
        }
    }
}
