package io.rondo.tests.simulation;

import static io.rondo.tests.simulation.SimulatedFailures.watched;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.dfs.model.ChunkRef;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.Choice;
import io.rondo.jobmaster.client.protocol.HeldOutputs;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Work;
import io.rondo.jobmaster.server.core.JobCommand;
import io.rondo.worker.shuffle.StageLocations;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A worker. It models {@code Worker} and {@code ReportQueue} without threads: one poll and one report are outstanding
 * at a time, reports are repeated until they are acknowledged, map outputs exist as long as the process lives, and
 * tasks fetch them from the workers.
 */
final class WorkerDaemon extends SimulatedDaemon {
    private static final int SLOTS = 2;
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int PAUSE_MILLIS = 50;
    private static final int FETCH_MILLIS = 2_000;
    private static final int FETCH_AGAIN_MILLIS = 500;
    private static final int SHORT_TASK = 1_500;
    private static final int LONG_TASK = 12_000;

    /** Attempts that run or whose end is not acknowledged. */
    private final Set<AttemptId> running = new LinkedHashSet<>();
    /** Finished maps whose outputs are on this worker. */
    private final Set<AttemptId> held = new LinkedHashSet<>();

    private final List<Report> reports = new ArrayList<>();
    private SimulatedLeaderClient<MasterDaemon> polls;
    private SimulatedLeaderClient<MasterDaemon> calls;
    private StoreClient store;
    private String id = "";
    private boolean registering;
    private boolean reporting;
    private long sequence;
    private long epoch;

    WorkerDaemon(SimulatedCluster world, String name) {
        super(world, name);
    }

    @Override
    void begin() {
        id = name + "-" + starts();
        world.started(id, this);
        running.clear();
        held.clear();
        reports.clear();
        registering = true;
        reporting = false;
        sequence = 0;
        epoch = 0;
        store = new StoreClient(this);
        polls = new SimulatedLeaderClient<>(this, world.masters);
        calls = new SimulatedLeaderClient<>(this, world.masters);
        poll();
    }

    @Override
    void ended() {
        // its map outputs are lost
    }

    /** Whether the start with this id is up. */
    boolean is(String start) {
        return up() && id.equals(start);
    }

    boolean runs(AttemptId attempt) {
        return running.contains(attempt);
    }

    private void poll() {
        WorkerProtocol.Poll poll = new WorkerProtocol.Poll(
                id,
                name,
                "b",
                ++sequence,
                registering,
                SLOTS,
                List.copyOf(running),
                jobsHere(),
                registering && !world.plants(PlantedMistake.HELD_OUTPUTS_ARE_NOT_TOLD)
                        ? HeldOutputs.of(held)
                        : List.of(),
                false,
                false);
        polls.call(TIMEOUT_MILLIS, master -> master.ask(new JobCommand.Poll(poll)))
                .whenComplete(watched((answer, failure) -> {
                    if (failure == null && ((Work) answer).epoch() >= epoch) {
                        follow((Work) answer);
                    }
                    after(failure == null ? 0 : PAUSE_MILLIS, this::poll);
                }));
    }

    private List<String> jobsHere() {
        return Stream.concat(running.stream(), held.stream())
                .map(AttemptId::job)
                .distinct()
                .toList();
    }

    private void follow(Work work) {
        epoch = work.epoch();
        registering = work.register();
        for (AttemptId attempt : work.cancel()) {
            if (running.remove(attempt)) {
                held.remove(attempt);
            }
        }
        for (String job : work.forget()) {
            running.removeIf(attempt -> attempt.job().equals(job));
            held.removeIf(attempt -> attempt.job().equals(job));
        }
        work.start().forEach(this::start);
    }

    private void start(Assignment assignment) {
        AttemptId attempt = assignment.attempt();
        if (running.add(attempt)) {
            world.invariants.started(attempt);
            after(10 + simulation.below(simulation.onceIn(8) ? LONG_TASK : SHORT_TASK), () -> work(attempt));
        }
    }

    private void work(AttemptId attempt) {
        if (!running.contains(attempt)) {
            return;
        }
        JobSubmission submission = world.invariants.submission(attempt.job());
        if (SimulatedCluster.isPoisoned(submission) && attempt.task() == 0) {
            fail(attempt, ErrorKind.USER, "user-code-failed", "boom");
        } else if (world.faulty() && simulation.onceIn(25)) {
            fail(attempt, ErrorKind.RETRYABLE, "io-failed", "passing " + attempt);
        } else {
            fetch(attempt, inputs(stage(attempt.job(), attempt.stage())));
        }
    }

    private Stream<StageSpec> stages(String job) {
        return world.invariants.submission(job).stages().stream();
    }

    private StageSpec stage(String job, int number) {
        return stages(job).filter(stage -> stage.number() == number).findFirst().orElseThrow();
    }

    private static List<Integer> inputs(StageSpec stage) {
        return Stream.concat(stage.awaits().stream(), stage.reads().stream()).toList();
    }

    /** A planning task skips any of the stages that await it. */
    private void finish(AttemptId attempt) {
        if (attempt.kind() == StageKind.PLAN) {
            List<Integer> skipped = users(attempt)
                    .filter(stage -> simulation.onceIn(3))
                    .map(StageSpec::number)
                    .toList();
            report(new Report.Planned(attempt, new Choice(new byte[0], skipped)));
        } else if (stage(attempt.job(), attempt.stage()).writes()) {
            write(attempt, world.invariants.submission(attempt.job()));
        } else {
            succeed(attempt, null);
        }
    }

    private Stream<StageSpec> users(AttemptId attempt) {
        return stages(attempt.job()).filter(stage -> inputs(stage).contains(attempt.stage()));
    }

    private void succeed(AttemptId attempt, ChunkRef manifest) {
        Map<String, Long> counters = Map.of("tasks", 1L);
        if (users(attempt).findAny().isPresent()) {
            held.add(attempt);
            report(new Report.MapDone(attempt, attempt.task() * 31, counters, manifest));
        } else {
            report(new Report.Prepared(attempt, manifest, counters));
        }
    }

    private void fail(AttemptId attempt, ErrorKind kind, String code, String message) {
        report(new Report.Failed(attempt, kind, code, message, "", ""));
    }

    /** Fetches one input after the other. */
    private void fetch(AttemptId attempt, List<Integer> inputs) {
        if (!running.contains(attempt)) {
            return;
        }
        if (inputs.isEmpty()) {
            finish(attempt);
            return;
        }
        StageSpec input = stage(attempt.job(), inputs.get(0));
        BitSet missing = new BitSet();
        missing.set(0, input.tasks());
        locate(
                attempt,
                new StageLocations(attempt.job(), input.number(), input.tasks()),
                missing,
                () -> fetch(attempt, inputs.subList(1, inputs.size())));
    }

    /** Follows the master's log with the product's reader. */
    private void locate(AttemptId attempt, StageLocations known, BitSet missing, Runnable next) {
        if (!running.contains(attempt)) {
            return;
        }
        Runnable again = () -> locate(attempt, known, missing, next);
        WorkerProtocol.LocateMaps request = known.request(-1);
        JobCommand locate = new JobCommand.LocateMaps(request.job(), request.stage(), request.cursor());
        calls.call(TIMEOUT_MILLIS, master -> master.ask(locate)).whenComplete(watched((answer, failure) -> {
            if (!(answer instanceof MapLocations located) || located.jobOver()) {
                after(FETCH_AGAIN_MILLIS, again);
            } else if (located.skipped() || located.choice() != null) {
                next.run();
            } else {
                known.apply(located);
                fetch(attempt, known.find(missing, 0), 0, missing).thenAccept(done -> {
                    after(FETCH_AGAIN_MILLIS, missing.isEmpty() ? next : again);
                });
            }
        }));
    }

    private CompletableFuture<Void> fetch(AttemptId attempt, List<MapLocation> maps, int from, BitSet missing) {
        if (from == maps.size()) {
            return CompletableFuture.completedFuture(null);
        }
        MapLocation map = maps.get(from);
        WorkerDaemon source = world.worker(map.worker());
        return world.network
                .call(this, source, FETCH_MILLIS, () -> source.serve(map))
                .handle((served, failure) -> {
                    if (failure == null) {
                        missing.clear(map.attempt().task());
                    } else {
                        world.invariants.fetchFailed(map.attempt());
                        report(new Report.FetchFailed(
                                attempt,
                                map.attempt(),
                                SimulatedFailures.of(failure).code(),
                                false,
                                map.worker()));
                    }
                    return fetch(attempt, maps, from + 1, missing);
                })
                .thenCompose(rest -> rest);
    }

    private CompletableFuture<Boolean> serve(MapLocation map) {
        return is(map.worker()) && held.contains(map.attempt())
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.failedFuture(RondoException.retryable("no-such-output", "" + map.attempt()));
    }

    private void write(AttemptId attempt, JobSubmission submission) {
        new AttemptFiles(this, store, attempt, submission).prepare().whenComplete(watched((manifest, failure) -> {
            if (failure == null) {
                succeed(attempt, manifest);
            } else {
                RondoException reason = SimulatedFailures.of(failure);
                fail(attempt, reason.kind(), reason.code(), reason.getMessage());
            }
        }));
    }

    private void report(Report report) {
        reports.add(report);
        if (!reporting) {
            sendReports();
        }
    }

    private void sendReports() {
        reports.removeIf(report -> !running.contains(report.attempt()));
        reporting = !reports.isEmpty();
        if (!reporting) {
            return;
        }
        List<Report> batch = List.copyOf(reports);
        JobCommand command = new JobCommand.Report(new WorkerProtocol.Reports(id, batch));
        calls.call(TIMEOUT_MILLIS, master -> master.ask(command)).whenComplete(watched((answer, failure) -> {
            if (failure == null) {
                reports.removeAll(batch);
                batch.stream().filter(Report::isEnd).forEach(report -> running.remove(report.attempt()));
            } else if (!SimulatedFailures.passing(failure)) {
                throw SimulationInvariants.violated("a report was refused", failure);
            }
            after(failure == null ? 0 : PAUSE_MILLIS, this::sendReports);
        }));
    }
}
