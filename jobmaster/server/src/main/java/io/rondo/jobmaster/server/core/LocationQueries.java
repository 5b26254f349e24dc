package io.rondo.jobmaster.server.core;

import io.rondo.base.error.RondoException;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.server.core.JobGraph.Stage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells tasks where the map outputs of a stage are. */
final class LocationQueries {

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
                : new MapLocations(
                        firstVersion + job.mapsVersion(),
                        job.state() != JobState.RUNNING,
                        job.stages().skipped(stage),
                        job.stages().choice(stage.number()));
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
        return new MapLocations(version, new LocationLog(log.id(), pages));
    }
}
