package io.rondo.worker;

import io.rondo.worker.attempt.RunningAttempt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lends the cores of a worker's free slots to its running tasks, in equal parts, and takes them back when further tasks
 * begin. A task that waits for its input needs no core. This object's monitor guards its state.
 */
final class CoreLoans {
    private final int cores;

    /** Whether each running task may borrow, in the order in which the tasks began. */
    private final Map<RunningAttempt, Boolean> running = new LinkedHashMap<>();

    CoreLoans(int cores) {
        this.cores = cores;
    }

    synchronized void begin(RunningAttempt task, boolean mayBorrow) {
        running.put(task, mayBorrow);
        task.whenWaitingChanges(this::share);
        share();
    }

    /** Repeatable. */
    synchronized void end(RunningAttempt task) {
        running.remove(task);
        task.lend(0);
        share();
    }

    private synchronized void share() {
        List<RunningAttempt> borrowers = new ArrayList<>();
        int idle = cores;
        for (RunningAttempt task : running.keySet()) {
            boolean works = !task.cancelled() && !task.isWaiting();
            idle -= works ? 1 : 0;
            if (works && running.get(task)) {
                borrowers.add(task);
            } else {
                task.lend(0);
            }
        }
        for (int i = 0; i < borrowers.size(); i++) { // the youngest get the remainder, since they have most work left
            borrowers.get(i).lend((Math.max(0, idle) + i) / borrowers.size());
        }
    }
}
