package io.rondo.examples;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;

/** Checks that the workflows among the examples make before their first job. */
final class WorkflowArguments {
    private WorkflowArguments() {}

    /** Refuses surplus arguments: a shell that expands a wildcard moves an input to the place of the output. */
    static void requireAtMost(int count, Args args) {
        if (args.size() > count) {
            throw new IllegalPlan("The argument " + args.get(count) + " is one too many. Put wildcards in quotes.");
        }
    }

    static int positive(Args args, int index) {
        long number = args.number(index);
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw new IllegalPlan(
                    "Argument " + (index + 1) + " must be from 1 to " + Integer.MAX_VALUE + ", not " + number + ".");
        }
        return (int) number;
    }
}
