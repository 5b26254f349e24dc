package io.rondo.tests.pages;

import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Workers that report each map as done without running it, so that a real master gets a huge job within seconds. */
final class InstantWorkers {
    private static final int WORKERS = 6;
    private static final int SLOTS = 250;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private InstantWorkers() {}

    static void finishMaps(JobMasterClient master, int maps) {
        Map<String, List<Report>> running = new HashMap<>();
        for (int poll = 0, assigned = 0; assigned < maps; poll++) {
            String worker = "worker-" + poll % WORKERS;
            report(master, worker, running.getOrDefault(worker, List.of()));
            WorkerProtocol.Work work = master.call(
                    WorkerProtocol.POLL,
                    new WorkerProtocol.Poll(
                            worker,
                            "host",
                            "host:" + (1 + poll % WORKERS),
                            poll + 1L,
                            poll < WORKERS,
                            SLOTS,
                            List.of(),
                            List.of(),
                            List.of(),
                            false,
                            false),
                    TIMEOUT);
            running.put(
                    worker,
                    work.start().stream().map(map -> done(map.attempt())).toList());
            assigned += work.start().size();
        }
        running.forEach((worker, reports) -> report(master, worker, reports));
    }

    private static void report(JobMasterClient master, String worker, List<Report> reports) {
        master.call(WorkerProtocol.REPORT, new WorkerProtocol.Reports(worker, reports), TIMEOUT);
    }

    private static Report done(AttemptId map) {
        long records = 1_000 + map.task() / 100L;
        return new Report.MapDone(
                map,
                0,
                Map.of(
                        "rondo.map-input-records",
                        records,
                        "rondo.map-input-bytes",
                        80 * records,
                        "rondo.map-user-code-ms",
                        2L));
    }
}
