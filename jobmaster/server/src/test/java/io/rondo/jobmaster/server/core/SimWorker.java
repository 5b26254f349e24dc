package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.base.wire.Release;
import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.HeldOutputs;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.StageKind;
import io.rondo.jobmaster.client.protocol.StageSpec;
import io.rondo.jobmaster.client.protocol.TaskMemory;
import io.rondo.jobmaster.client.protocol.WorkerProtocol;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Assignment;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocations;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.Report;
import io.rondo.testing.simulation.Simulation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A simulated worker. Like a real one, it has at most one poll and one report open. */
final class SimWorker {
    private static final int PAUSE = 50;
    private static final int PROGRESS = 4_000;

    final String id;
    final int slots;
    final int level;
    boolean alive = true;
    /** Attempts that run, or whose end the master has not acknowledged. */
    final Set<AttemptId> running = new LinkedHashSet<>();

    final Set<AttemptId> held = new LinkedHashSet<>();
    private final SimWorld world;
    private final Simulation simulation;
    private final List<Report> reports = new ArrayList<>();
    private final Map<AttemptId, Work> ends = new HashMap<>();
    /** The factor by which tasks take longer here. */
    private final int slowness;
    /** Whether half of the tasks fail here. */
    private final boolean failing;

    /** For how many jobs at once it has memory; 0 for any number. */
    private final int heaps;

    /** The submission that each attempt began with. A restart leaves those of a silent worker running. */
    private final Map<AttemptId, JobSubmission> submissions = new HashMap<>();

    private boolean reporting;
    private boolean registering = true;
    private boolean leaving;
    private long sequence;
    private long cutOffUntil;

    /** When an attempt began and when it will end. */
    private record Work(long began, long ends) {
        double fraction(long now) {
            return (double) (now - began) / Math.max(1, ends - began);
        }
    }

    SimWorker(SimWorld world, String id, int slots) {
        this.world = world;
        this.simulation = world.simulation;
        this.id = id;
        this.slots = slots;
        this.level = world.workerLevel;
        this.slowness = simulation.onceIn(5) ? 20 : 1;
        this.failing = simulation.onceIn(8);
        this.heaps = simulation.onceIn(3) ? (slots + 1) / 2 : 0;
    }

    /** Stops when the master allows it, as after SIGTERM. */
    void leave() {
        leaving = true;
    }

    void cutOff(int millis) {
        cutOffUntil = simulation.now() + millis;
    }

    boolean reachable() {
        return alive && simulation.now() >= cutOffUntil;
    }

    void poll() {
        if (!alive) {
            return;
        }
        if (!reachable()) {
            simulation.after(PAUSE, this::poll);
            return;
        }
        WorkerProtocol.Poll poll = new WorkerProtocol.Poll(
                id,
                "host of " + id,
                "b",
                ++sequence,
                registering,
                slots,
                List.copyOf(running),
                jobsHere(),
                registering ? HeldOutputs.of(held) : List.of(),
                leaving,
                false,
                null,
                Release.VERSION,
                new TaskMemory(heaps, 1, 1, 1));
        world.call(
                new JobCommand.Poll(poll, new FeatureLevels(level, level)),
                answer -> ((WorkerProtocol.Work) answer).worthwhile(),
                answer -> {
                    if (!alive) {
                        return;
                    }
                    if (answer instanceof WorkerProtocol.Work work && reachable()) {
                        registering = work.register();
                        work.cancel().forEach(attempt -> {
                            if (running.remove(attempt)) {
                                held.remove(attempt);
                            }
                        });
                        for (String job : work.forget()) {
                            running.removeIf(attempt -> attempt.job().equals(job));
                            held.removeIf(attempt -> attempt.job().equals(job));
                        }
                        work.start().forEach(this::start);
                        work.take().forEach(map -> simulation.between(10, 3_000, () -> take(map)));
                        if (work.left()) {
                            alive = false;
                            world.invariants.left(id);
                            return;
                        }
                        poll();
                    } else {
                        simulation.after(PAUSE, this::poll);
                    }
                });
    }

    private List<String> jobsHere() {
        return Stream.concat(running.stream(), held.stream())
                .map(AttemptId::job)
                .distinct()
                .toList();
    }

    private void start(Assignment assignment) {
        if (running.add(assignment.attempt())) {
            world.invariants.started(assignment.attempt());
            AttemptId attempt = assignment.attempt();
            submissions.put(attempt, world.submissionOf(attempt.job()));
            List<Integer> inputs =
                    attempt.kind() == StageKind.OUTPUT ? List.of() : Graphs.inputs(stage(attempt, attempt.stage()));
            fetch(assignment, inputs, new BitSet());
        }
    }

    private StageSpec stage(AttemptId attempt, int number) {
        return Graphs.find(submissions.get(attempt).stages(), number);
    }

    private void compute(Assignment assignment) {
        long millis = (long) slowness * (10 + simulation.below(simulation.onceIn(10) ? 20_000 : 2_000));
        ends.put(assignment.attempt(), new Work(simulation.now(), simulation.now() + millis));
        simulation.after(millis, () -> finish(assignment));
        tellProgress(assignment.attempt());
    }

    private void tellProgress(AttemptId attempt) {
        simulation.after(PROGRESS, () -> {
            double fraction = ends.get(attempt).fraction(simulation.now());
            if (alive && running.contains(attempt) && fraction < 1) {
                report(new Report.Progress(attempt, fraction, Map.of()));
                tellProgress(attempt);
            }
        });
    }

    /** Copies an output from a worker that is being drained. */
    private void take(MapLocation map) {
        SimWorker from = world.workers.get(map.worker());
        if (alive && reachable() && from.reachable() && from.held.contains(map.attempt())) {
            held.add(map.attempt());
            report(new Report.MapOutputAccepted(map.attempt(), map.worker(), sequence));
        }
    }

    private void finish(Assignment assignment) {
        AttemptId attempt = assignment.attempt();
        if (!alive || !running.contains(attempt)) {
            return;
        }
        JobSubmission submission = submissions.get(attempt);
        boolean poisoned = submission.name().equals("poisoned") && attempt.kind() != StageKind.OUTPUT;
        if (world.faults && failing && attempt.kind() != StageKind.OUTPUT && simulation.onceIn(2)) {
            ErrorKind[] kinds = {ErrorKind.USER, ErrorKind.RETRYABLE, ErrorKind.RESOURCE, ErrorKind.INTERNAL};
            ErrorKind kind = kinds[simulation.below(kinds.length)];
            report(new Report.Failed(attempt, kind, "io-failed", kind + " on " + id, "", ""));
        } else if (poisoned && attempt.task() == 0) {
            report(new Report.Failed(attempt, ErrorKind.USER, "user-code-failed", "boom", "record 7", ""));
        } else if (world.faults && simulation.onceIn(20)) {
            report(new Report.Failed(attempt, ErrorKind.RETRYABLE, "io-failed", "passing " + attempt, "", ""));
        } else if (assignment instanceof Assignment.RunOutput output) {
            report(runOutput(submission, output));
        } else if (attempt.kind() == StageKind.PLAN) {
            report(new Report.Planned(
                    attempt, new RandomStages(simulation::below).choice(submission.stages(), attempt)));
        } else {
            Report success = Graphs.success(submission.stages(), attempt);
            if (success instanceof Report.MapDone) {
                held.add(attempt);
            }
            report(success);
        }
    }

    private Report runOutput(JobSubmission submission, Assignment.RunOutput work) {
        try {
            world.stores.work(
                    work.attempt().job(),
                    work.output(),
                    work.action(),
                    submission.name().equals("exists"));
            return new Report.OutputDone(work.attempt(), "");
        } catch (RondoException e) {
            return new Report.Failed(work.attempt(), e.kind(), e.code(), e.getMessage(), "", "");
        }
    }

    /** Fetches one input after the other, and then computes. {@code fetched} has the tasks of the first input. */
    private void fetch(Assignment assignment, List<Integer> inputs, BitSet fetched) {
        AttemptId attempt = assignment.attempt();
        if (!alive || !running.contains(attempt)) {
            return;
        }
        if (inputs.isEmpty()) {
            compute(assignment);
            return;
        }
        if (!reachable()) {
            simulation.after(PAUSE, () -> fetch(assignment, inputs, fetched));
            return;
        }
        StageSpec input = stage(attempt, inputs.get(0));
        world.call(LocationReader.request(attempt.job(), input.number()), answer -> {
            if (!alive || !running.contains(attempt)) {
                return;
            }
            if (answer instanceof MapLocations located
                    && !located.jobOver()
                    && fetchAll(attempt, input, located, fetched)) {
                fetch(assignment, inputs.subList(1, inputs.size()), new BitSet());
            } else {
                simulation.after(500, () -> fetch(assignment, inputs, fetched));
            }
        });
    }

    /** Returns whether the whole input is there. */
    private boolean fetchAll(AttemptId attempt, StageSpec input, MapLocations located, BitSet fetched) {
        if (input.kind() == StageKind.PLAN) {
            world.invariants.stagesOf(attempt.job()).toldChoice(input.number(), located);
            return true;
        }
        for (MapLocation map : LocationReader.maps(attempt.job(), input.number(), located)) {
            if (fetched.get(map.attempt().task())) {
                continue;
            }
            SimWorker source = world.workers.get(map.worker());
            if (source.reachable() && source.held.contains(map.attempt())) {
                fetched.set(map.attempt().task());
            } else {
                world.invariants.fetchFailed(map.attempt());
                report(new Report.FetchFailed(attempt, map.attempt(), "unreachable", false, map.worker()));
            }
        }
        return located.skipped() || fetched.cardinality() == input.tasks();
    }

    private void report(Report report) {
        reports.add(report);
        if (!reporting) {
            sendReports();
        }
    }

    private void sendReports() {
        reports.removeIf(
                report -> !(report instanceof Report.MapOutputAccepted) && !running.contains(report.attempt()));
        reporting = alive && !reports.isEmpty();
        if (!reporting) {
            return;
        }
        if (!reachable()) {
            simulation.after(PAUSE, this::sendReports);
            return;
        }
        List<Report> batch = List.copyOf(reports);
        world.call(new JobCommand.Report(new WorkerProtocol.Reports(id, batch)), answer -> {
            if (answer instanceof RondoException failure) {
                if (failure.kind() != ErrorKind.RETRYABLE) {
                    throw new AssertionError("a report was refused", failure);
                }
                simulation.after(PAUSE, this::sendReports);
            } else {
                reports.removeAll(batch);
                batch.stream().filter(Report::isEnd).forEach(report -> running.remove(report.attempt()));
                sendReports();
            }
        });
    }
}
