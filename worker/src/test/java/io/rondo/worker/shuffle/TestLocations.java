package io.rondo.worker.shuffle;

import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import java.util.ArrayList;
import java.util.List;

/** Answers for tests that stand in for a master. */
public final class TestLocations {
    private TestLocations() {}

    /** A whole log with these maps. Each version is another log, so its reader forgets the earlier ones. */
    public static MapLocations of(long version, List<MapLocation> maps) {
        List<LocationLog.Page> pages = new ArrayList<>();
        for (MapLocation map : maps) {
            LocationLog.PageWriter page = new LocationLog.PageWriter();
            page.name(new LocationLog.Holder(map.worker(), map.host(), map.bulk()));
            page.add(map.attempt().task(), map.attempt().attempt(), pages.size() + 1);
            pages.add(page.page());
        }
        return new MapLocations(version, new LocationLog(version, pages));
    }
}
