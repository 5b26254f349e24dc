package io.rondo.jobmaster.server.core;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells tasks where the map outputs of a stage are. */
final class LocationQueries {
    /** A location has a few hundred bytes at most, and a message may have megabytes. */
    private static final int MAX_LOCATIONS = 10_000;

    private static final long INCOMPLETE = -1;

    private final Workers workers;

    /** Versions and the ids of logs begin here, above those of all earlier terms. */
    private final long firstVersion;

    /** By job and stage. They are derived from the tasks when somebody asks, and neither journaled nor recovered. */
    private final Map<String, Map<Integer, LocationPages>> logs = new HashMap<>();

    private long lastLog;

    LocationQueries(long epoch, Workers workers) {
        this.workers = workers;
        this.firstVersion = epoch << 32;
        this.lastLog = firstVersion;
    }

    MapLocations answer(Job job, JobCommand.LocateMaps request) {
        Stage stage = job.graph().find(request.stage());
        if (stage == null) {
            throw RondoException.user("bad-request", job.id() + " has no stage " + request.stage() + ".");
        }
        boolean hasLog = job.state() == JobState.RUNNING
                && stage.leavesOutputs()
                && !job.stages().skipped(stage);
        return hasLog && request.cursor() != null
                ? pages(job, stage, request.cursor())
                : list(job, stage, BitSet.valueOf(request.located()));
    }

    void forget(String job) {
        logs.remove(job);
    }

    private MapLocations pages(Job job, Stage stage, LocationLog.Cursor cursor) {
        LocationPages log = logs.computeIfAbsent(job.id(), id -> new HashMap<>())
                .computeIfAbsent(stage.number(), number -> new LocationPages(++lastLog, workers));
        log.update(job.tasks(stage), job.mapsVersion());
        int first = cursor.log() == log.id() ? cursor.pages() : 0;
        List<LocationLog.Page> pages = log.from(first);
        long version = first + pages.size() < log.size() ? INCOMPLETE : firstVersion + job.mapsVersion();
        return new MapLocations(version, false, List.of(), false, null, new LocationLog(log.id(), pages));
    }

    /** The answer for workers up to 0.5.0, and for stages without a log. */
    private MapLocations list(Job job, Stage stage, BitSet located) {
        StageTasks tasks = job.tasks(stage);
        List<MapLocation> found = new ArrayList<>();
        long version = firstVersion + job.mapsVersion();
        int map = stage.leavesOutputs() ? nextDone(tasks, located, 0) : -1;
        while (map >= 0 && version != INCOMPLETE) {
            Attempt result = tasks.at(map).result();
            // Workers that have not registered with this leader yet are left out. The version does not tell of them,
            // since repeating the request at once would not help.
            Workers.Worker worker = workers.find(result.worker());
            if (worker != null && found.size() == MAX_LOCATIONS) {
                version = INCOMPLETE;
            } else if (worker != null) {
                found.add(new MapLocation(result.id(), worker.id(), worker.host(), worker.bulk()));
            }
            map = nextDone(tasks, located, map + 1);
        }
        return new MapLocations(
                version,
                job.state() != JobState.RUNNING,
                found,
                job.stages().skipped(stage),
                job.stages().choice(stage.number()));
    }

    private static int nextDone(StageTasks tasks, BitSet located, int from) {
        int map = from;
        do {
            map = tasks.next(Condition.DONE, located.nextClearBit(map));
        } while (map >= 0 && located.get(map));
        return map;
    }
}
