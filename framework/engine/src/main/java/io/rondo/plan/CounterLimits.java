package io.rondo.plan;

import java.nio.charset.StandardCharsets;
import java.util.Collection;

/** Limits a task's counters. The master keeps them for each task, and writes them to its journal and snapshots. */
public final class CounterLimits {
    /** The maximum number of a program's counters. */
    public static final int MAX = 200;

    /** The engine has some twenty. */
    private static final int MAX_OF_ENGINE = 50;
    /** In bytes, with the group and the dot. */
    private static final int MAX_NAME = 128;

    private CounterLimits() {}

    /** Whether a task may have counters with these names, among them the engine's. */
    public static boolean allow(Collection<String> names) {
        long own = names.stream().filter(CounterNames::isProgram).count();
        return own <= MAX
                && names.size() - own <= MAX_OF_ENGINE
                && names.stream().allMatch(CounterLimits::isShort);
    }

    static boolean isShort(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME;
    }

    /**
     * Throws an IllegalStateException if a program may not add this counter.
     *
     * @param others the number of counters that the task has already
     */
    public static void check(String name, int others) {
        if (others >= MAX || !isShort(name)) {
            throw new IllegalStateException("An attempt may have " + MAX + " counters with names of " + MAX_NAME
                    + " bytes. The counter " + name + (others >= MAX ? " is one too many." : " has too long a name.")
                    + " Write data about single records to an output.");
        }
    }
}
