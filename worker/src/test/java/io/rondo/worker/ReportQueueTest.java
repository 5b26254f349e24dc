package io.rondo.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.InProcessNetwork;
import io.rondo.base.rpc.RpcServices;
import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Acknowledged;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Reports;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each report reaches the master, even if the master refuses others. */
@Timeout(60)
class ReportQueueTest {
    private final InProcessNetwork rpc = new InProcessNetwork();
    private final Set<AttemptId> running = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Report> heard = new LinkedBlockingQueue<>();
    private Thread sender;

    private static AttemptId id(int task) {
        return new AttemptId("j1-1", StageKind.MAP.stage(), task, 0);
    }

    /** A queue whose master refuses some messages, as if their records were too large for the journal. */
    private ReportQueue queue(Predicate<Reports> refused) {
        RpcServices services = new RpcServices();
        services.on(WorkerProtocol.REPORT, (reports, caller) -> {
            if (refused.test(reports)) {
                throw new RondoException(ErrorKind.INTERNAL, "decision-too-large", "it does not fit");
            }
            heard.addAll(reports.reports());
            return CompletableFuture.completedFuture(new Acknowledged());
        });
        Address master = rpc.serve(new Address("in-process", 0), services).address();
        return new ReportQueue("worker", new JobMasterClient(List.of(master), rpc), running);
    }

    private void send(ReportQueue queue, List<Report> reports) {
        reports.forEach(report -> running.add(report.attempt()));
        reports.forEach(queue::add);
        sender = new Thread(queue::send);
        sender.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        sender.interrupt();
        sender.join();
        rpc.close();
    }

    @Test
    void manyLargeReportsAreSplitIntoMessagesThatTheMasterAccepts() throws InterruptedException {
        ReportQueue queue = queue(reports -> Wire.of(Reports.class).encode(reports).length > 2 << 20);
        List<Report> reports = new ArrayList<>();
        for (int task = 0; task < 300; task++) {
            reports.add(new Report.Failed(id(task), ErrorKind.USER, "odd", "odd", "", "l".repeat(30_000)));
        }
        send(queue, reports);
        for (Report report : reports) {
            assertEquals(report, heard.take());
        }
    }

    @Test
    @Tag("full")
    void aReportThatIsAlwaysRefusedFailsItsAttemptAndDelaysNoOther() throws InterruptedException {
        AttemptId poison = id(3);
        ReportQueue queue = queue(reports -> reports.reports().stream()
                .anyMatch(report -> report.attempt().equals(poison) && report instanceof Report.MapDone));
        List<Report> reports = List.of(0, 1, 2, 3, 4, 5, 6, 7, 8, 9).stream()
                .<Report>map(task -> new Report.MapDone(id(task), task, Map.of()))
                .toList();
        send(queue, reports);
        for (int others = 0; others < 9; others++) {
            assertTrue(heard.take() instanceof Report.MapDone);
        }
        Report.Failed told = (Report.Failed) heard.take();
        assertEquals(poison, told.attempt());
        assertEquals("report-refused", told.code());
        assertTrue(told.message().endsWith("it does not fit"), told.message());
    }

    @Test
    void aJobThatFloodsTheWorkerWithReportsLosesOnlyItsOwn() throws InterruptedException {
        List<Report> reports = new ArrayList<>(Collections.nCopies(5_000, new Report.Progress(id(0), 0, Map.of())));
        Report ofOtherJob = new Report.Progress(new AttemptId("j1-2", StageKind.MAP.stage(), 0, 0), 0, Map.of());
        reports.addAll(List.of(ofOtherJob, new Report.MapDone(id(0), 0, Map.of())));

        send(queue(any -> false), reports);

        List<Report> interim = new ArrayList<>();
        for (Report report = heard.take(); !report.isEnd(); report = heard.take()) {
            interim.add(report);
        }
        assertTrue(interim.contains(ofOtherJob));
        assertTrue(interim.size() < 1_000);
    }
}
