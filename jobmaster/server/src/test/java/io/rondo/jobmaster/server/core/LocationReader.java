package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the log of a stage's locations from its start. */
final class LocationReader {
    private LocationReader() {}

    static JobCommand request(String job, int stage) {
        return new JobCommand.LocateMaps(job, stage, LocationLog.Cursor.START);
    }

    /** The outputs that the answer to such a request leaves, in the order of their maps. */
    static List<MapLocation> maps(String job, int stage, MapLocations answer) {
        List<LocationLog.Holder> holders = new ArrayList<>();
        Map<Integer, MapLocation> maps = new TreeMap<>();
        for (LocationLog.Page page : answer.log() == null
                ? List.<LocationLog.Page>of()
                : answer.log().pages()) {
            holders.addAll(page.holders());
            page.read((map, attempt, number) -> {
                if (number == LocationLog.NO_HOLDER) {
                    maps.remove(map);
                } else {
                    LocationLog.Holder at = holders.get(number - 1);
                    maps.put(
                            map,
                            new MapLocation(
                                    new AttemptId(job, stage, map, attempt), at.worker(), at.host(), at.bulk()));
                }
            });
        }
        return List.copyOf(maps.values());
    }
}
