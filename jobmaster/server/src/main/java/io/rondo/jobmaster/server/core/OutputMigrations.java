package io.rondo.jobmaster.server.core;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.WorkerProtocol.MapLocation;
import io.rondo.jobmaster.server.core.StageTasks.Condition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;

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
    private final Map<AttemptId, Order> orders = new HashMap<>();

    private record Order(String target, String from, long since) {}

    OutputMigrations(JobMasterState state, Workers workers) {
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
            if (waiting(stage) > 0) {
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

    /** Whether the job needs an output there, or a running task may still know this worker as the holder of one. */
    private boolean needs(Job job, String worker) {
        Long taken = job.takenFrom().get(worker);
        boolean toCopy = taken != null
                && job.graph().all().stream()
                        .filter(stage -> !stage.inputs().isEmpty())
                        .flatMap(stage -> Job.running(job.tasks(stage)).stream())
                        .anyMatch(reader -> reader.started() <= taken);
        return toCopy || state.atWorkers().outputs(worker, job) > 0;
    }
}
