package io.rondo.base.undo;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects the steps that undo the changes since the last commit. Code that changes a value adds a step that restores
 * it. A rollback runs the steps backwards. For one thread.
 */
public final class UndoLog {
    /** A list with more steps is released at the next commit, to free its memory. */
    private static final int MAX_KEPT_STEPS = 10_000;

    private ArrayList<Runnable> steps = new ArrayList<>();
    /** Variables with a step that restores their value of the last commit. */
    private Set<Object> kept = new HashSet<>();

    /** Returns the number of steps that a rollback would run. */
    public int size() {
        return steps.size();
    }

    /** @param restore restores the value that is about to change; must not fail */
    public void add(Runnable restore) {
        steps.add(restore);
    }

    /**
     * Adds a step unless the variable already has one, however often it changes: values between two commits would only
     * take memory.
     *
     * @param variable identifies it among all variables of this log
     * @param restore restores the value that the variable has now, whatever other steps do; must not fail
     */
    void addOnce(Object variable, Runnable restore) {
        if (kept.add(variable)) {
            steps.add(restore);
        }
    }

    /** Keeps all changes. */
    public void commit() {
        clear();
    }

    /** Also releases the memory that many changes took. */
    private void clear() {
        if (kept.size() > MAX_KEPT_STEPS || steps.size() > MAX_KEPT_STEPS) {
            steps = new ArrayList<>();
            kept = new HashSet<>();
        } else {
            steps.clear();
            kept.clear();
        }
    }

    /** Undoes all changes since the last commit. */
    public void rollback() {
        while (!steps.isEmpty()) {
            steps.remove(steps.size() - 1).run();
        }
        clear();
    }

    /** Returns the result of a trial, and undoes its changes. Earlier changes stay as they are. */
    public <T> T tryOut(Supplier<T> trial) {
        ArrayList<Runnable> earlierSteps = steps;
        Set<Object> earlierKept = kept;
        steps = new ArrayList<>();
        kept = new HashSet<>();
        try {
            return trial.get();
        } finally {
            rollback();
            steps = earlierSteps;
            kept = earlierKept;
        }
    }
}
