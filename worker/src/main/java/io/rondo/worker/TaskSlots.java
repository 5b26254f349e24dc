package io.rondo.worker;

import io.rondo.jobmaster.client.protocol.AttemptId;
import io.rondo.jobmaster.client.protocol.StageKind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Starts the attempts that a worker is assigned. If tasks are very short, a worker gets more maps than it has slots, so
 * that a slot does not wait for the master; these maps wait here, in their order. All other attempts start at once,
 * since the master counts slots for them.
 *
 * <p>A map waits while maps and reduces of other jobs take all slots. Reduces of the same job do not count, since they
 * may be waiting for this map.
 */
final class TaskSlots {
    private final int count;
    private final Executor threads;
    private final List<Waiting> waiting = new ArrayList<>();
    private final List<AttemptId> running = new ArrayList<>();

    private record Waiting(AttemptId map, Runnable work) {}

    TaskSlots(int count, Executor threads) {
        this.count = count;
        this.threads = threads;
    }

    /** Runs the attempt on its own thread, now or as soon as there is a slot. */
    synchronized void run(AttemptId id, Runnable work) {
        if (id.kind() == StageKind.MAP) {
            waiting.add(new Waiting(id, work));
            beginMaps();
        } else {
            begin(id, work);
        }
    }

    private void beginMaps() {
        for (Iterator<Waiting> next = waiting.iterator(); next.hasNext() && maps() < count; ) {
            Waiting map = next.next();
            if (takenSlots(map.map().job()) < count) {
                next.remove();
                begin(map.map(), map.work());
            }
        }
    }

    private void begin(AttemptId id, Runnable work) {
        running.add(id);
        threads.execute(() -> {
            try {
                work.run();
            } finally {
                free(id);
            }
        });
    }

    /**
     * Frees the slot of an attempt that has ended or was cancelled. A cancelled attempt may still run, if its code
     * ignores the interrupt.
     */
    synchronized void free(AttemptId id) {
        waiting.removeIf(map -> map.map().equals(id));
        running.remove(id);
        beginMaps();
    }

    private long maps() {
        return running.stream().filter(id -> id.kind() == StageKind.MAP).count();
    }

    /** Number of slots that are taken from the view of a map of this job. */
    private long takenSlots(String job) {
        return maps()
                + running.stream()
                        .filter(id -> (id.kind() == StageKind.REDUCE || id.kind() == StageKind.PLAN)
                                && !id.job().equals(job))
                        .count();
    }
}
