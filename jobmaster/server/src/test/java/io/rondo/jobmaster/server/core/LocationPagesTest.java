package io.rondo.jobmaster.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerInfo;
import io.rondo.jobmaster.client.protocol.ClientProtocol.WorkerList;
import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Whoever follows a stage's log knows what the list of all locations says. */
class LocationPagesTest {
    private static final int MAPS = 70;

    private final CoreDriver driver = new CoreDriver();
    private final String job = driver.submit(MAPS, 1, "rondo:/out");
    private final List<LocationLog.Holder> holders = new ArrayList<>();
    private final Map<Integer, MapLocation> known = new TreeMap<>();
    private LocationLog.Cursor cursor = LocationLog.Cursor.START;
    private int entries;

    private List<String> registered() {
        WorkerList list = (WorkerList) driver.send(new JobCommand.ListWorkers());
        return list.workers().stream().map(WorkerInfo::worker).toList();
    }

    private MapLocations locate(LocationLog.Cursor from) {
        return (MapLocations) driver.send(new JobCommand.LocateMaps(job, StageKind.MAP.stage(), from));
    }

    private void follow() {
        LocationLog log = locate(cursor).log();
        if (log.id() != cursor.log()) {
            holders.clear();
            known.clear();
            cursor = LocationLog.Cursor.START;
        }
        for (LocationLog.Page page : log.pages()) {
            holders.addAll(page.holders());
            page.read(this::note);
        }
        cursor = new LocationLog.Cursor(log.id(), cursor.pages() + log.pages().size());
        List<MapLocation> held = new ArrayList<>();
        for (Task map : driver.core.job(job).tasks(StageKind.MAP.stage()).tasks(StageTasks.Condition.DONE)) {
            String worker = map.result().worker();
            if (registered().contains(worker)) {
                held.add(new MapLocation(map.result().id(), worker, worker, "b"));
            }
        }
        assertEquals(held, List.copyOf(known.values()));
    }

    private void note(int map, int attempt, int number) {
        entries++;
        known.remove(map);
        if (number != LocationLog.NO_HOLDER) {
            LocationLog.Holder holder = holders.get(number - 1);
            known.put(
                    map,
                    new MapLocation(
                            new AttemptId(job, StageKind.MAP.stage(), map, attempt),
                            holder.worker(),
                            holder.host(),
                            holder.bulk()));
        }
    }

    private void finishMaps(String worker, List<AttemptId> started) {
        started.stream()
                .filter(id -> id.kind() == StageKind.MAP)
                .forEach(map -> driver.report(worker, CoreDriver.done(map)));
        follow();
    }

    @Test
    void eachChangeIsSentOnceAndANewLeaderBeginsAgain() {
        finishMaps("a", driver.join("a"));
        for (int i = 0; i < MAPS && known.size() < MAPS; i++) {
            finishMaps("a", driver.poll("a"));
        }
        assertEquals(MAPS, entries);

        AttemptId reducer = new AttemptId(job, StageKind.REDUCE.stage(), 0, 0);
        driver.report("a", new Report.FetchFailed(reducer, known.get(40).attempt(), "damaged", true, "a"));
        follow();
        finishMaps("b", driver.join("b"));
        assertEquals(1, known.get(40).attempt().attempt());
        driver.report("b", new Report.MapOutputAccepted(known.get(69).attempt(), "a", 1));
        follow();
        assertEquals(MAPS + 3, entries);

        List<AttemptId> held = List.of(known.get(40).attempt(), known.get(69).attempt());
        driver.changeLeader();
        follow();
        assertEquals(Map.of(), known);
        driver.register("b", List.of(), held);
        follow();
        assertEquals(Set.of(40, 69), known.keySet());
    }
}
