package io.rondo.worker;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.rpc.Address;
import io.rondo.base.rpc.RpcNetwork;
import io.rondo.base.rpc.RpcServer;
import io.rondo.base.rpc.RpcServices;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Acknowledged;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Manifests;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Poll;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Reports;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.testing.Conditions;
import io.rondo.worker.shuffle.TestLocations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A master that sends the answers a test gives it and stores the reports it gets. */
final class FakeMaster {
    private static final long SOON = 50;

    private final BlockingQueue<Work> work = new LinkedBlockingQueue<>();
    private final BlockingQueue<Report> reports = new LinkedBlockingQueue<>();
    private final List<MapLocation> located = new ArrayList<>();
    private final RpcServer server;
    private long version;
    private volatile Poll lastPoll;
    /** The manifests of the job's tasks, of which each page has one. */
    volatile List<ChunkRef> manifests = List.of();

    final AtomicInteger reportsToRefuse = new AtomicInteger();
    volatile boolean refusing;
    /** Number of polls that were refused. */
    final AtomicInteger refused = new AtomicInteger();

    FakeMaster(RpcNetwork rpc, JobSubmission submission) {
        RpcServices services = new RpcServices();
        services.on(WorkerProtocol.DESCRIBE_JOB, (asked, caller) -> CompletableFuture.completedFuture(submission));
        services.on(WorkerProtocol.LOCATE_MAPS, (asked, caller) -> CompletableFuture.completedFuture(locations()));
        services.on(
                WorkerProtocol.LIST_MANIFESTS,
                (asked, caller) -> CompletableFuture.completedFuture(manifest(asked.from())));
        services.on(WorkerProtocol.POLL, (poll, caller) -> CompletableFuture.completedFuture(answer(poll)));
        services.on(WorkerProtocol.REPORT, (reports, caller) -> CompletableFuture.completedFuture(accept(reports)));
        server = rpc.serve(new Address("in-process", 0), services);
    }

    Address address() {
        return server.address();
    }

    private Manifests manifest(int task) {
        int next = task + 1 < manifests.size() ? task + 1 : -1;
        return new Manifests(manifests.subList(task, task + 1), next, Map.of("count", 7L));
    }

    private Work answer(Poll poll) {
        if (refusing) {
            refused.incrementAndGet();
            throw RondoException.user(ErrorCode.WRONG_VERSION, "Use the same version on both sides.");
        }
        lastPoll = poll;
        try {
            Work next = work.poll(SOON, TimeUnit.MILLISECONDS);
            return next != null ? next : Work.none(0, false);
        } catch (InterruptedException e) {
            throw RondoException.retryable("stopped", "the master stops");
        }
    }

    synchronized void lose(AttemptId map) {
        located.removeIf(location -> location.attempt().equals(map));
    }

    private synchronized MapLocations locations() {
        return TestLocations.of(++version, located);
    }

    private Acknowledged accept(Reports message) {
        if (reportsToRefuse.getAndDecrement() > 0) {
            throw RondoException.retryable(ErrorCode.NOT_LEADER, "");
        }
        for (Report report : message.reports()) {
            if (report instanceof Report.MapDone done) {
                synchronized (this) {
                    located.add(new MapLocation(done.attempt(), lastPoll.worker(), lastPoll.host(), lastPoll.bulk()));
                }
            }
            if (!(report instanceof Report.Progress)) {
                reports.add(report);
            }
        }
        return new Acknowledged();
    }

    /** Adds an answer for one of the next polls. */
    void answerWith(Work next) {
        work.add(next);
    }

    void start(Assignment... assignments) {
        answerWith(new Work(0, false, List.of(assignments), List.of(), List.of(), List.of(), false));
    }

    void cancel(AttemptId attempt) {
        answerWith(new Work(0, false, List.of(), List.of(attempt), List.of(), List.of(), false));
    }

    /** Returns the next report, which must be of this type. */
    <R extends Report> R awaitReport(Class<R> type) throws InterruptedException {
        Report report = reports.take();
        if (!type.isInstance(report)) {
            throw new AssertionError("expected " + type.getSimpleName() + ", got " + report);
        }
        return type.cast(report);
    }

    boolean hasNoReports() {
        return reports.isEmpty();
    }

    /** Returns after two further polls, when the worker has carried out all earlier answers. */
    Poll afterNextPolls() {
        long from = lastPoll == null ? 0 : lastPoll.sequence();
        Conditions.until("the worker polls twice", () -> lastPoll != null && lastPoll.sequence() >= from + 2);
        return lastPoll;
    }

    void stop() {
        server.close();
    }
}
