package io.rondo.engine.recorded;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;

/** Limits a task's counters. The master keeps them for each task, and writes them to its journal and snapshots. */
public final class CounterLimits {
    /** The maximum number of a program's counters. */
    public static final int MAX = 200;

    /** The engine has some twenty. */
    private static final int MAX_OF_ENGINE = 50;

    /** For an integration whose framework has a limit of its own: with the engine's, as many as a whole job may have. */
    public static final int MAX_FOREIGN = 1_000 - MAX_OF_ENGINE;

    /** Of all the program's counters. A report of progress has 64 KiB, with the engine's. */
    private static final int MAX_BYTES = 56_000;
    /** In bytes, with the group and the dot. */
    private static final int MAX_NAME = 128;

    /** Hadoop allows 128 characters for a group and 64 for a name, and both may have a display name. */
    private static final int MAX_FOREIGN_NAME = 2048;
    /** The bytes that a counter's value and framing take at most. */
    private static final int BESIDE_NAME = 20;

    private CounterLimits() {}

    /** Whether a task may have counters with these names, among them the engine's. */
    public static boolean allow(Collection<String> names) {
        List<String> engines = ofEngine(names);
        return engines.size() <= MAX_OF_ENGINE && engines.stream().allMatch(CounterLimits::isShort) && fit(names);
    }

    /** How many more counters of the engine a task with these may have. */
    public static long roomOfEngine(Collection<String> names) {
        return Math.max(0, MAX_OF_ENGINE - ofEngine(names).size());
    }

    private static List<String> ofEngine(Collection<String> names) {
        return names.stream().filter(name -> !CounterNames.isProgram(name)).toList();
    }

    /** Whether the program's counters are at most {@link #MAX_FOREIGN}, and their names short enough on average. */
    private static boolean fit(Collection<String> names) {
        IntSummaryStatistics lengths = names.stream()
                .filter(CounterNames::isProgram)
                .mapToInt(CounterLimits::bytes)
                .summaryStatistics();
        return lengths.getCount() <= MAX_FOREIGN
                && lengths.getMax() <= MAX_FOREIGN_NAME
                && lengths.getSum() + lengths.getCount() * BESIDE_NAME <= MAX_BYTES;
    }

    /** Throws an IllegalStateException if the counters that an integration brings do not fit. */
    public static void checkAll(Collection<String> names) {
        if (!fit(names)) {
            throw new IllegalStateException("The attempt's " + names.size() + " counters are too many, or their names"
                    + " too long. There is room for " + MAX_FOREIGN + " with names of "
                    + (MAX_BYTES / MAX_FOREIGN - BESIDE_NAME)
                    + " bytes on average, or fewer with longer ones."
                    + " Write data about single records to an output.");
        }
    }

    private static int bytes(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length;
    }

    static boolean isShort(String name) {
        return bytes(name) <= MAX_NAME;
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
