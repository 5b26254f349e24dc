package io.rondo.worker.shuffle;

import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.LocationLog;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CancellationException;

/**
 * Where the map outputs of one stage are, for all reducers in this process. One of them at a time asks the master for what
 * is new, and the others wait for that answer. Thread-safe.
 */
public final class StageLocations {
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final String job;
    private final int stage;

    // This object's lock guards all below. An entry of the array counts only if its bit is set.
    private final MapLocation[] maps;
    private final BitSet located = new BitSet();
    private final List<LocationLog.Holder> holders = new ArrayList<>();
    private LocationLog.Cursor cursor = LocationLog.Cursor.START;
    private long version = -1;
    private long answers;
    private boolean asking;
    private boolean skipped;

    public StageLocations(String job, int stage, int tasks) {
        this.job = job;
        this.stage = stage;
        this.maps = new MapLocation[tasks];
    }

    /**
     * Waits for an answer of the master that the caller has not seen, which takes some seconds if there is no news.
     *
     * @param seen what the last call has returned, or 0 to get the present state without waiting for news
     */
    long await(JobMasterClient master, long seen) throws InterruptedException {
        WorkerProtocol.LocateMaps request;
        synchronized (this) {
            while (asking && answers == seen) {
                wait();
            }
            if (asking || (seen > 0 && answers > seen)) {
                return answers;
            }
            request = request(seen == 0 ? -1 : version);
            asking = true;
        }
        try {
            while (apply(master.call(WorkerProtocol.LOCATE_MAPS, request, TIMEOUT))) {
                request = request(-1);
            }
            synchronized (this) {
                return ++answers;
            }
        } finally {
            synchronized (this) {
                asking = false;
                notifyAll();
            }
        }
    }

    /** @param known the version after which the master answers; -1 for an answer at once */
    public synchronized WorkerProtocol.LocateMaps request(long known) {
        return new WorkerProtocol.LocateMaps(job, known, stage, cursor);
    }

    /** Takes the answer to the latest {@link #request}. Returns whether the master has more to tell. */
    public synchronized boolean apply(MapLocations reply) {
        if (reply.jobOver()) {
            throw new CancellationException("the job is over");
        }
        version = reply.version();
        skipped = reply.skipped();
        if (reply.log() != null) {
            follow(reply.log());
        }
        return reply.more();
    }

    private void follow(LocationLog log) {
        if (log.id() != cursor.log()) {
            cursor = LocationLog.Cursor.START;
            holders.clear();
            located.clear();
        }
        for (LocationLog.Page page : log.pages()) {
            holders.addAll(page.holders());
            page.read((map, attempt, number) -> {
                if (number == LocationLog.NO_HOLDER) {
                    located.clear(map);
                } else {
                    LocationLog.Holder holder = holders.get(number - 1);
                    put(new MapLocation(
                            new AttemptId(job, stage, map, attempt), holder.worker(), holder.host(), holder.bulk()));
                }
            });
        }
        cursor = new LocationLog.Cursor(log.id(), cursor.pages() + log.pages().size());
    }

    private void put(MapLocation location) {
        maps[location.attempt().task()] = location;
        located.set(location.attempt().task());
    }

    /** Whether the master's latest word is that an output is lost, or is elsewhere. */
    synchronized boolean hasMoved(MapLocation location) {
        int map = location.attempt().task();
        return !located.get(map) || !maps[map].equals(location);
    }

    /** Whether a choice has left the stage without tasks. */
    synchronized boolean skipped() {
        return skipped;
    }

    /** The known locations of some maps, in their order; none unless there are at least so many. */
    public synchronized List<MapLocation> find(BitSet wanted, int least) {
        BitSet found = (BitSet) wanted.clone();
        found.and(located);
        return found.cardinality() < least
                ? List.of()
                : found.stream().mapToObj(map -> maps[map]).toList();
    }
}
