package io.rondo.engine.recorded;

import io.rondo.api.IllegalPlan;
import java.util.List;
import java.util.Map;

/** Refuses repeated and empty steps. */
final class Refusals {
    private Refusals() {}

    /** Refuses what no process can be started with. */
    static void requireCommand(List<String> words, Map<String, String> environment) {
        requireArgument(words, "pipe");
        requireArgument(environment, "pipe");
        words.forEach(word -> requireArgument(word, "pipe"));
        if (words.isEmpty() || words.get(0).isBlank() || String.join("", words).contains("\0")) {
            throw new IllegalPlan("pipe needs a command that is not empty and has no NUL, such as \"sort -u\".");
        }
        environment.forEach((name, value) -> {
            if (name == null || value == null || !name.matches("[^=\0]+") || value.contains("\0")) {
                throw new IllegalPlan("pipe cannot set the environment variable " + name
                        + ". It needs a name without = and a value, and neither may have a NUL.");
            }
        });
    }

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
