package io.rondo.worker;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.Wire;
import io.rondo.jobmaster.client.JobMasterClient;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Reports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the reports of attempts to the master, in order, and repeats each until it is acknowledged. If a message fails,
 * the next one has half as many reports. A report that fails alone goes to the end of the queue. If the master keeps
 * refusing it, the attempt is reported as failed instead, so that the job does not wait for it and other reports get
 * through.
 */
final class ReportQueue {
    private static final Logger LOG = LoggerFactory.getLogger(ReportQueue.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String REFUSED = "report-refused";
    /** Largest number of reports in a message. */
    private static final int MAX_REPORTS = 100;
    /** Largest size of a message with more than one report; well below the limit of a connection. */
    private static final int MAX_BYTES = 1 << 20;
    /** How often a report that is sent alone may be refused before it is dropped. */
    private static final int MAX_TRIES = 10;

    private static final long PAUSE_MILLIS = 200;
    private static final int MAX_BACKLOG_OF_JOB = 200;

    private final String worker;
    private final JobMasterClient master;
    private final Set<AttemptId> running;
    private final LinkedBlockingQueue<Report> queue = new LinkedBlockingQueue<>();
    /** The reports that the sending thread has taken and not yet delivered. */
    private volatile List<Report> backlog = List.of();

    // The fields below belong to the sending thread.

    /** Reports that are not acknowledged, in the order of sending. */
    private final List<Report> waiting = new ArrayList<>();

    private final Map<AttemptId, Integer> refusals = new HashMap<>();
    private int batchLimit = MAX_REPORTS;

    /** @param running the attempts that count as running; one is removed when its end is acknowledged */
    ReportQueue(String worker, JobMasterClient master, Set<AttemptId> running) {
        this.worker = worker;
        this.master = master;
        this.running = running;
    }

    /**
     * Drops progress, failed fetches and further warnings while many reports of their job wait: attempts repeat them, and a job can send
     * any number.
     */
    void add(Report report) {
        boolean repeated = report instanceof Report.Progress
                || report instanceof Report.FetchFailed
                || (report instanceof Report.LateRecord
                        && waitingOf(report.attempt().job()).anyMatch(Report.LateRecord.class::isInstance));
        if (!repeated || waitingOf(report.attempt().job()).count() < MAX_BACKLOG_OF_JOB) {
            queue.add(report);
        }
    }

    private Stream<Report> waitingOf(String job) {
        return Stream.concat(queue.stream(), backlog.stream())
                .filter(report -> report.attempt().job().equals(job));
    }

    /** Sends until the thread is interrupted. */
    void send() {
        try {
            while (true) {
                backlog = List.copyOf(waiting);
                if (waiting.isEmpty()) {
                    waiting.add(queue.take());
                }
                queue.drainTo(waiting);
                backlog = List.copyOf(waiting);
                // The master ignores reports of cancelled attempts.
                waiting.removeIf(report -> !report.outlivesAttempt() && !running.contains(report.attempt()));
                refusals.keySet()
                        .removeIf(id -> waiting.stream()
                                .noneMatch(report -> report.attempt().equals(id)));
                if (!waiting.isEmpty()) {
                    send(List.copyOf(waiting.subList(0, nextBatchSize())));
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("reporting ends");
        }
    }

    /** Number of waiting reports that fit into the next message: at least one, whatever its size. */
    private int nextBatchSize() {
        int count = 0;
        long bytes = 0;
        while (count < Math.min(batchLimit, waiting.size())) {
            Reports alone = new Reports(worker, List.of(waiting.get(count)));
            bytes += Wire.of(Reports.class).encode(alone).length;
            if (count > 0 && bytes > MAX_BYTES) {
                break;
            }
            count++;
        }
        return count;
    }

    private void send(List<Report> batch) throws InterruptedException {
        try {
            master.call(WorkerProtocol.REPORT, new Reports(worker, batch), TIMEOUT);
        } catch (RondoException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LOG.debug("{} reports are repeated: {}", batch.size(), e.getMessage());
            if (batch.size() > 1) {
                batchLimit = batch.size() / 2;
            } else {
                postpone(batch.get(0), e);
            }
            waiting.removeIf(Report.Progress.class::isInstance); // newer ones follow
            return;
        }
        waiting.subList(0, batch.size()).clear();
        batchLimit = Math.min(MAX_REPORTS, 2 * batchLimit);
        batch.stream().filter(Report::isEnd).forEach(report -> running.remove(report.attempt()));
    }

    /** Moves all reports of this attempt to the end of the queue, in their order. */
    private void postpone(Report report, RondoException failure) throws InterruptedException {
        AttemptId id = report.attempt();
        if (failure.kind() != ErrorKind.RETRYABLE && refusals.merge(id, 1, Integer::sum) >= MAX_TRIES) {
            refusals.remove(id);
            giveUp(report, failure);
        }
        List<Report> ofAttempt =
                waiting.stream().filter(one -> one.attempt().equals(id)).toList();
        waiting.removeAll(ofAttempt);
        waiting.addAll(ofAttempt);
        Report next = queue.poll(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        if (next != null) {
            waiting.add(next);
        }
    }

    /** Replaces the end of an attempt by a failure; drops a report that is not an end. */
    private void giveUp(Report report, RondoException failure) {
        if (report instanceof Report.Failed failed && failed.code().equals(REFUSED)) {
            return; // there is no simpler report to send instead
        }
        LOG.warn("The master refuses a report of {}: {}", report.attempt(), failure.getMessage());
        waiting.remove(report);
        if (report.isEnd()) {
            String message = "The master refuses what the attempt reported: " + failure.getMessage();
            waiting.add(new Report.Failed(report.attempt(), ErrorKind.INTERNAL, REFUSED, message, "", ""));
        }
    }
}
