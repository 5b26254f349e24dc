package io.rondo.tests.faults;

import io.rondo.base.fault.FaultPoint;
import io.rondo.base.rpc.RpcMethod;
import io.rondo.dfs.protocol.NamespaceProtocol;
import io.rondo.jobmaster.client.JobClient;
import io.rondo.jobmaster.client.protocol.ClientProtocol;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.testing.fault.Faults;
import io.rondo.tests.faults.Daemon.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs a job with one fault, and a second fault during the recovery; then checks the result. */
final class FaultRun {
    private static final long REACHED_MILLIS = 30_000;
    private static final long SECOND_MILLIS = 20_000;
    private static final long TOLD_MILLIS = 90_000;

    private final FaultCluster cluster;
    private final FaultCase what;
    private final TrialDirectories directories;
    private final String name;
    private final List<String> violations = new ArrayList<>();
    private final List<Daemon> dead = new ArrayList<>();
    private volatile Daemon victim;
    private volatile boolean resumed;
    private boolean workersDied;

    /** The result of a case. */
    record Result(FaultCase what, List<String> violations, long millis, long looks) {
        boolean right() {
            return violations.isEmpty();
        }
    }

    FaultRun(FaultCluster cluster, FaultCase what, TrialDirectories directories, String name) {
        this.cluster = cluster;
        this.what = what;
        this.directories = directories;
        this.name = name;
    }

    Result run() throws Exception {
        long start = System.nanoTime();
        Daemon submitter = new Daemon("submitter", Kind.CLIENT, cluster::reached);
        long looks;
        try (Trial trial = new Trial(cluster, directories, name, what.outputs(), what.failing(), what.staged())) {
            FaultTrap first = cluster.set(new FaultTrap(what.point(), what.at(), what.which(), this::applyFault));
            watchForWritesOfTheDeposed();
            CompletableFuture<String> told = submit(submitter, trial.submission);
            if (!first.await(REACHED_MILLIS)) {
                violations.add("the point was not reached");
            } else {
                aftermath();
            }
            // Another client submits the same job, which must not start twice.
            String job = cluster.jobs.submit(trial.submission);
            submitter.resume();
            if (!submitter.dead()
                    && !told.get(TOLD_MILLIS, TimeUnit.MILLISECONDS).equals(job)) {
                violations.add("one submission became two jobs");
            }
            JobStatus end = trial.end(job);
            JobState expected = what.failing() ? JobState.FAILED : JobState.SUCCEEDED;
            if (end.state() != expected) {
                violations.add("ended as " + end.state() + ": " + end.failure());
            }
            violations.addAll(trial.violations(job, end, workersDied));
            looks = trial.looks();
        } finally {
            submitter.release();
            cluster.heal();
        }
        return new Result(what, violations, (System.nanoTime() - start) / 1_000_000, looks);
    }

    /** Checks that a leader that was stopped during a write and replaced in the meantime cannot complete the write. */
    private void watchForWritesOfTheDeposed() {
        boolean entry = what.point() == FaultPoint.ENTRY_WRITING;
        if (what.fault() == FaultCase.Fault.PAUSE && (entry || what.point() == FaultPoint.DECISION_WRITING)) {
            FaultPoint written = entry ? FaultPoint.ENTRY_WRITTEN : FaultPoint.DECISION_WRITTEN;
            cluster.onEach(written, writer -> {
                if (resumed && writer == victim && !cluster.leads(writer)) {
                    violations.add("a write of a deposed leader was accepted");
                }
            });
        }
    }

    private CompletableFuture<String> submit(Daemon submitter, JobSubmission submission) {
        CompletableFuture<String> told = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> Faults.under(submitter, () -> {
                    try {
                        JobClient jobs = JobClient.connect(cluster.masters(), cluster.network(submitter));
                        told.complete(jobs.submit(submission));
                    } catch (RuntimeException | Daemon.Released e) {
                        told.completeExceptionally(e);
                    }
                    return null;
                }),
                "submitter");
        thread.setDaemon(true);
        thread.start();
        return told;
    }

    /** Applies the fault; called on the thread that reached the point. */
    private void applyFault(Daemon arriving) {
        Daemon target = switch (what.victim()) {
            case ITSELF -> arriving;
            case LEADING_MASTER -> cluster.leader(Kind.MASTER);
            case NAMESPACE_LEADER -> cluster.leader(Kind.NODE);
        };
        victim = target;
        switch (what.fault()) {
            case KILL -> cluster.kill(target);
            case PAUSE -> target.stop();
            case LOST_REPLY -> loseReply(target);
        }
    }

    private void loseReply(Daemon target) {
        if (what.point() == FaultPoint.ENTRY_WRITING || what.point() == FaultPoint.DECISION_WRITING) {
            cluster.link(target).loseNextReply();
        } else {
            cluster.fabric().loseReply(target, methodAt(what.point()).orElseThrow());
        }
    }

    /** The method that a daemon calls right after a point, if any. */
    static Optional<RpcMethod<?, ?>> methodAt(FaultPoint point) {
        return switch (point) {
            case CLIENT_SUBMITTING -> Optional.of(ClientProtocol.SUBMIT);
            case ATTEMPT_DESCRIBED,
                    OUTPUT_READY,
                    OUTPUT_PUBLISHED,
                    OUTPUT_CLEANED,
                    SINK_RESERVED,
                    SINK_PREPARED,
                    SINK_PUBLISHED,
                    SINK_CLEANED -> Optional.of(WorkerProtocol.REPORT);
            case STORE_RESERVING, STORE_OUTPUT_PREPARED, STORE_PUBLISHING, STORE_FINISHING ->
                Optional.of(NamespaceProtocol.CALL);
            default -> Optional.empty();
        };
    }

    private void aftermath() throws Exception {
        boolean led = cluster.leads(victim);
        switch (what.fault()) {
            case KILL -> {
                dead.add(victim);
                workersDied |= victim.kind == Kind.WORKER;
                if (led) {
                    successorDiesInItsRecovery();
                } else if (victim.kind != Kind.CLIENT) {
                    killNextAtPoint();
                }
            }
            case PAUSE -> {
                workersDied |= victim.kind == Kind.WORKER;
                if (led) {
                    successorDiesInItsRecovery();
                    awaitAnotherLeader();
                } else {
                    awaitLost();
                }
                resumed = true;
                victim.resume();
            }
            case LOST_REPLY -> {
                FaultTrap again = cluster.set(new FaultTrap(what.point(), what.at(), 1, this::loseReply));
                again.await(1_000); // the retry may use another method
            }
        }
    }

    /** The next leader dies after its recovery, before it does any work. */
    private void successorDiesInItsRecovery() throws Exception {
        FaultTrap second = cluster.set(new FaultTrap(FaultPoint.STATE_RECOVERED, victim.kind, 1, successor -> {
            cluster.kill(successor);
            dead.add(successor);
        }));
        cluster.expire(victim);
        if (!second.await(SECOND_MILLIS)) {
            violations.add("no successor took over");
            return;
        }
        cluster.expire(second.caught());
        for (Daemon one : List.copyOf(dead)) {
            cluster.revive(one);
        }
    }

    private void awaitAnotherLeader() {
        FaultCluster.WAIT.until("another leads", () -> {
            Daemon leader = cluster.leader(victim.kind);
            return leader != victim && !leader.dead();
        });
    }

    /** The next daemon that reaches the same point with the same work dies too. */
    private void killNextAtPoint() throws Exception {
        cluster.expire(victim);
        cluster.revive(victim);
        FaultTrap second = cluster.set(new FaultTrap(what.point(), what.at(), 1, arriving -> {
            cluster.kill(arriving);
            dead.add(arriving);
        }));
        if (second.await(SECOND_MILLIS)) {
            cluster.expire(second.caught());
            cluster.revive(second.caught());
        }
        cluster.remove(second);
    }

    /** Waits until a stopped worker counts as lost. Storage nodes and clients do not time out here. */
    private void awaitLost() {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(victim.kind == Kind.WORKER ? 15 : 2);
        while (System.nanoTime() < end && !countsAsLost()) {
            LockSupport.parkNanos(50_000_000);
        }
    }

    private boolean countsAsLost() {
        return victim.kind == Kind.WORKER
                && cluster.jobs.list(1).stream()
                        .flatMap(status -> cluster.jobs.show(status.job()).attempts().stream())
                        .anyMatch(attempt -> attempt.worker().equals(victim.name)
                                && attempt.state().equals("LOST"));
    }
}
