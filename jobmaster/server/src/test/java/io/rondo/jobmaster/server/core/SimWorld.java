package io.rondo.jobmaster.server.core;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.wire.FeatureLevels;
import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.jobmaster.client.protocol.JobSubmission;
import io.rondo.jobmaster.client.protocol.JobSubmission.OutputTarget;
import io.rondo.testing.simulation.Simulation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A simulated cluster: at most one leading master, workers, clients, stores, and a network between them. */
final class SimWorld {
    static final long BEGINNING = 1_000_000;
    private static final int DEADLINE = 15_000;
    private static final int UNDRAIN_MILLIS = 20_000;
    private static final int FAULTY_MILLIS = 90_000;
    /**
     * Every job ends within this time after the last fault: the slowest worker takes 400 s for each of a commit's four
     * steps.
     */
    private static final int HEALING_MILLIS = 2_000_000;

    final Simulation simulation;
    final SimJournal journal = new SimJournal();
    final SimStores stores = new SimStores(journal);
    final JobInvariants invariants = new JobInvariants(this);
    final List<SimClient> clients = new ArrayList<>();
    final Map<String, SimWorker> workers = new TreeMap<>();
    boolean faults = true;

    /** The level of the workers that start from now on. In some histories, a cluster of the previous release is upgraded. */
    int workerLevel = JobLevel.CURRENT;

    int clusterLevel = JobLevel.CURRENT;
    SimMaster master;
    long events;
    private final Map<String, JobSubmission> submissions = new HashMap<>();
    private int recordsRead;
    private int incarnations;

    SimWorld(long seed) {
        simulation = new Simulation(seed, BEGINNING);
        boolean upgrading = seed % 4 == 0;
        if (upgrading) {
            workerLevel = FeatureLevels.PEERS.oldest();
            clusterLevel = workerLevel;
            simulation.between(1, 20_000, this::upgradeWorkers);
            simulation.between(1, 60_000, this::finalise);
        }
        takeOver();
        int slots = 1 + simulation.below(3);
        for (int i = 1 + simulation.below(3); i >= 0; i--) {
            startWorker(slots);
        }
        for (int i = simulation.below(4); i >= 0; i--) {
            JobSubmission job = submission("s" + i);
            clients.add(new SimClient(this, i, upgrading ? Graphs.atLevel(workerLevel, job) : job));
        }
        for (int i = simulation.below(4); i > 0; i--) {
            simulation.between(1, 30_000, this::changeQueue);
        }
        simulation.after(FAULTY_MILLIS, this::heal);
        simulation.between(500, 20_000, this::causeFault);
    }

    private JobSubmission submission(String id) {

        List<OutputTarget> outputs = new ArrayList<>();
        for (int i = simulation.below(2); i >= 0; i--) {
            outputs.add(
                    new OutputTarget("o" + i, simulation.onceIn(2) ? "rondo:/" + id + i : "file:/" + id + i, false));
        }
        int kind = simulation.below(12);
        String name = kind == 0 ? "poisoned" : kind == 1 ? "exists" : "good";
        return Graphs.of(
                person(), "", Graphs.submission(id, name, outputs, new RandomStages(simulation::below).graph()));
    }

    private String person() {
        return simulation.onceIn(2) ? "ann" : "bob";
    }

    /** The last limit stays, so jobs must end under it. */
    private void changeQueue() {
        String limit = simulation.onceIn(3) ? "none" : String.valueOf(1 + simulation.below(3));
        call(
                QueueCommands.set("user." + person() + " limit=" + limit + " share=" + (1 + simulation.below(3))
                        + " priority=" + simulation.below(2)),
                answer -> {});
    }

    boolean exists(String job) {
        return submissionOf(job).name().equals("exists");
    }

    /** With the stages that the journal has given the job so far. */
    JobSubmission submissionOf(String job) {
        while (recordsRead < journal.records.size()) {
            JobRecord record = journal.records.get(recordsRead++);
            submissions.compute(record.job(), (id, before) -> Graphs.after(before, record));
        }
        return submissions.get(job);
    }

    private void upgradeWorkers() {
        workerLevel = JobLevel.CURRENT;
        for (SimWorker old : workers.values()) {
            simulation.between(1, 20_000, () -> {
                if (simulation.onceIn(2)) {
                    old.leave();
                } else {
                    old.alive = false;
                }
                startWorker(old.slots);
            });
        }
    }

    private void finalise() {
        clusterLevel = JobLevel.CURRENT;
        if (master != null) {
            master.crash();
            takeOver();
        }
    }

    private void heal() {
        faults = false;
        undrain();
    }

    /** Ends the draining of all workers. This is repeated, since an earlier order may still be on its way. */
    private void undrain() {
        workers.values().stream().filter(worker -> worker.alive).forEach(worker -> drain(worker, false));
        simulation.after(UNDRAIN_MILLIS, this::undrain);
    }

    private void drain(SimWorker worker, boolean on) {
        call(new JobCommand.Drain(worker.id, on), answer -> {
            boolean again = answer instanceof RondoException failure && failure.kind() == ErrorKind.RETRYABLE;
            if (again && worker.alive && faults) {
                simulation.after(1_000, () -> drain(worker, on));
            }
        });
    }

    private void startWorker(int slots) {
        SimWorker worker = new SimWorker(this, "w" + ++incarnations, slots);
        workers.put(worker.id, worker);
        worker.poll();
    }

    private void takeOver() {
        master = new SimMaster(this, ++journal.epoch);
        invariants.newTerm(master);
    }

    /** Causes a random fault: a process dies, is paused or is cut off. */
    private void causeFault() {
        if (!faults) {
            return;
        }
        simulation.between(500, 20_000, this::causeFault);
        if (master == null) {
            return;
        }
        int what = simulation.below(10);
        if (what < 3) {
            master.crash();
            master = null;
            simulation.between(300, 20_000, this::takeOver);
        } else if (what == 3) {
            master.pause(simulation.below(25_000));
        } else {
            List<SimWorker> alive =
                    workers.values().stream().filter(worker -> worker.alive).toList();
            if (alive.isEmpty()) {
                return;
            }
            SimWorker victim = alive.get(simulation.below(alive.size()));
            if (what == 4) {
                victim.cutOff(simulation.below(30_000));
            } else if (what == 8) {
                drain(victim, true);
                simulation.between(10, 40_000, () -> drain(victim, false));
            } else if (what == 9) {
                victim.leave();
                simulation.between(10, 5_000, () -> startWorker(victim.slots));
            } else {
                victim.alive = false;
                simulation.between(10, 5_000, () -> startWorker(victim.slots));
            }
        }
    }

    /** Calls the leading master. The reply is an answer or a RondoException, and comes exactly once. */
    void call(JobCommand command, Consumer<Object> reply) {
        call(command, answer -> true, reply);
    }

    /** A long poll, which waits for a reply that fulfils {@code worthwhile}. */
    void call(JobCommand command, Predicate<Object> worthwhile, Consumer<Object> reply) {
        boolean[] answered = {false};
        Consumer<Object> once = answer -> {
            if (!answered[0]) {
                answered[0] = true;
                reply.accept(answer);
            }
        };
        RondoException unreachable = RondoException.retryable(ErrorCode.UNREACHABLE, "");
        simulation.after(DEADLINE, () -> once.accept(unreachable));
        if (faults && simulation.onceIn(15)) {
            simulation.between(1, 500, () -> once.accept(unreachable));
            if (simulation.onceIn(2)) {
                return;
            }
        }
        boolean replyLost = faults && simulation.onceIn(15);
        int copies = faults && simulation.onceIn(15) ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            simulation.between(1, i == 0 ? 40 : 3_000, () -> {
                if (master == null || master.isPaused()) {
                    simulation.between(1, 50, () -> once.accept(unreachable));
                } else {
                    master.ask(
                            command,
                            worthwhile,
                            answer -> simulation.between(1, 40, () -> once.accept(replyLost ? unreachable : answer)));
                }
            });
        }
    }

    /** Runs the simulation until all jobs have ended. */
    void run() {
        long deadline = simulation.now() + FAULTY_MILLIS + HEALING_MILLIS;
        if (!simulation.run(() -> clients.stream().allMatch(SimClient::served) && !faults, deadline, this::check)) {
            throw new AssertionError("not all jobs have ended in time: " + clients);
        }
        simulation.run(() -> master != null && master.quiet(), deadline, this::check);
        invariants.checkEnd();
    }

    private void check() {
        events++;
        invariants.check();
    }
}
