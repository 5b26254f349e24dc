package io.rondo.plan;

import io.rondo.api.IllegalPlan;

/** Refuses repeated and empty steps. */
final class Refusals {
    private Refusals() {}

    /**
     * Refuses a choice that was made before.
     *
     * @param advice a sentence on what to do
     */
    static void refuseRepeated(boolean before, String step, String advice) {
        if (before) {
            throw new IllegalPlan(step + " repeats an earlier choice. " + advice);
        }
    }

    /** Refuses a step without its argument, which would do nothing. */
    static void requireArgument(Object argument, String step) {
        if (argument == null) {
            throw new IllegalPlan(step + " is given nothing. Say what it is to use, or leave it out.");
        }
    }
}
