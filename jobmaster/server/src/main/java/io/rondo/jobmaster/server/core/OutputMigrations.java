package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Has the outputs of workers that are being drained copied to other workers. Only finished copies are journaled. An
 * order to copy is not journaled, and is given to another worker if no copy is reported in time.
 */
final class OutputMigrations {
    /** After this time, a copy is no longer expected. */
    private static final long TIMEOUT_MILLIS = 30_000;

    /** Copies that one worker makes at a time. */
    private static final int MAX_CONCURRENT_COPIES = 8;

    private final JobMasterState state;
    private final Workers workers;
    private final LiveProgress live;
    private final Map<AttemptId, Order> orders = new HashMap<>();

    private record Order(String target, String from, long since) {}

    OutputMigrations(JobMasterState state, Workers workers, LiveProgress live) {
        this.live = live;
        this.state = state;
        this.workers = workers;
    }

    /**
     * The outputs that this worker is to copy now. Each order is returned once, and only for outputs that jobs still
     * need.
     */
    List<MapLocation> orders(Workers.Worker target, long now) {
        List<MapLocation> toCopy = new ArrayList<>();
        if (state.draining().isEmpty() || state.draining().contains(target.id())) {
            return toCopy;
        }
        orders.entrySet().removeIf(order -> over(order.getKey(), order.getValue(), now));
        long busy = orders.values().stream()
                .filter(order -> order.target().equals(target.id()))
                .count();
        for (StageId stage : state.neededStages().toList()) {
            if (waiting(stage) > 0 && workers.canRun(target, state.job(stage.job()))) {
                PrimitiveIterator.OfInt done = state.tasks(stage).all(Condition.DONE);
                while (done.hasNext() && busy + toCopy.size() < MAX_CONCURRENT_COPIES) {
                    Attempt map = state.tasks(stage).at(done.nextInt()).result();
                    Workers.Worker from = state.draining().contains(map.worker()) ? workers.find(map.worker()) : null;
                    if (from != null && !orders.containsKey(map.id())) {
                        toCopy.add(order(target, from, map.id(), now));
                    }
                }
            }
        }
        return toCopy;
    }

    /** The number of a stage's outputs that must be copied and for which there is no order. */
    private long waiting(StageId stage) {
        int held = 0;
        for (String worker : state.draining()) {
            held += workers.find(worker) == null ? 0 : state.atWorkers().outputs(worker, stage);
        }
        return held == 0
                ? 0
                : held
                        - orders.keySet().stream()
                                .filter(map -> StageId.of(map).equals(stage))
                                .count();
    }

    private MapLocation order(Workers.Worker target, Workers.Worker from, AttemptId map, long now) {
        orders.put(map, new Order(target.id(), from.id(), now));
        return new MapLocation(map, from.id(), from.host(), from.bulk());
    }

    private boolean over(AttemptId map, Order order, long now) {
        Job job = state.job(map.job());
        Task task = job == null ? null : job.task(map);
        boolean needed = task != null
                && job.needs(map.stage())
                && task.done()
                && task.result().id().equals(map)
                && task.result().worker().equals(order.from());
        return !needed || workers.find(order.target()) == null || now - order.since() > TIMEOUT_MILLIS;
    }

    /** Whether a worker that is being drained can stop: nothing runs there, and no job needs its outputs. */
    boolean drained(String worker) {
        return state.draining().contains(worker)
                && state.atWorkers().running(worker).isEmpty()
                && state.active().stream().noneMatch(job -> needs(job, worker));
    }

    private boolean needs(Job job, String worker) {
        return state.atWorkers().outputs(worker, job) > 0
                || earlierReaders(job, worker).anyMatch(reader -> isBeside(reader, worker) || fetchesNow(job, reader));
    }

    /** The running tasks that may still know this worker as the holder of an output that has moved. */
    private static Stream<Attempt> earlierReaders(Job job, String worker) {
        Long taken = job.takenFrom().get(worker);
        return taken == null ? Stream.of() : readers(job).filter(reader -> reader.started() <= taken);
    }

    private static Stream<Attempt> readers(Job job) {
        return job.graph().all().stream()
                .filter(stage -> !stage.inputs().isEmpty())
                .flatMap(stage -> Job.running(job.tasks(stage)).stream());
    }

    /** A task on the same host reads the worker's files in place, until it ends. Others have copies. */
    private boolean isBeside(Attempt reader, String worker) {
        Workers.Worker own = workers.find(reader.worker());
        Workers.Worker holder = workers.find(worker);
        return own == null
                || holder == null
                || own.host().equals(holder.host())
                || shareHost(own.bulk(), holder.bulk());
    }

    private static boolean shareHost(String address, String other) {
        int colon = address.lastIndexOf(':');
        return colon > 0 && other.regionMatches(0, address, 0, colon + 1);
    }

    /** A task that waits for its input has time to ask for an output's new place. */
    private boolean fetchesNow(Job job, Attempt reader) {
        return Preemption.fetches(reader.id(), live) && !Preemption.waitsForInput(job, reader.id(), live);
    }

    /**
     * Cancels the reduces that only wait for their input and would hold up a drain until it is there: those on the
     * worker, and those beside it once its outputs have moved. Called at each tick.
     */
    List<JobRecord> cancelWaiting(long now) {
        Set<Attempt> inTheWay = new LinkedHashSet<>();
        for (String worker : state.draining()) {
            inTheWay.addAll(state.atWorkers().running(worker));
            for (Job job : state.active()) {
                if (state.atWorkers().outputs(worker, job) == 0) {
                    earlierReaders(job, worker)
                            .filter(reader -> isBeside(reader, worker))
                            .forEach(inTheWay::add);
                }
            }
        }
        return inTheWay.stream()
                .filter(attempt ->
                        Preemption.waitsForInput(state.job(attempt.id().job()), attempt.id(), live))
                .limit(Results.MAX_LOST)
                .map(attempt -> Preemption.cancelled(attempt, "it only waited, and a worker is being drained", now))
                .toList();
    }
}
