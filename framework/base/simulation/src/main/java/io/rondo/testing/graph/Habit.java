package io.rondo.testing.graph;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** What authors do that an engine easily gets wrong. */
public enum Habit {
    /** A step compares a record with a constant by {@code ==}. */
    CONSTANT_RECORD,
    /** The same with a step between the two that may shuffle the records. */
    SHUFFLED_CONSTANT,
    /** A step leaves something in an object that the next step has captured too. */
    CAPTURED_SCRATCH,
    /** The same with a static field. */
    STATIC_SCRATCH,
    /** A function numbers the records. */
    RUNNING_COUNT,
    /** A filter keeps a set of what it has seen. */
    SEEN_SET,
    /** A record's constructor changes a component each time that it runs. */
    DERIVING_CONSTRUCTOR,
    /** An accessor gives something other than its field. */
    OVERRIDDEN_ACCESSOR,
    /** A sort is followed by per-record steps and {@code reducers(1)}. */
    SORTED_INTO_ONE_FILE,
    /** A component is a map or a set with a comparator. */
    SORTED_COLLECTION,
    /** A step before a sort appends each record to a file. */
    EFFECT_BEFORE_SORT,
    /** A key has an {@code equals} of its own. */
    OWN_EQUALS,
    /** Components, values and keys are null. */
    NULLS,
    /** Doubles are NaN, 0.0 and -0.0. */
    ODD_DOUBLES,
    /** Equal decimals have different scales. */
    DECIMAL_SCALES,
    /** A function, a mapper or a reducer gives the same mutable object for each record. */
    REUSED_OBJECT,
    /** Filters on ranges directly follow the read of Parquet files, whose statistics may be absent, old or wrong. */
    RANGE_FILTER;

    /** Whether the engine may refuse a program that has it. Any other program must run. */
    boolean mayBeRefused() {
        return this == SHUFFLED_CONSTANT || this == OWN_EQUALS;
    }

    /** Those that {@code -Drondo.habits} names. */
    public static Set<Habit> chosen() {
        return parse(System.getProperty("rondo.habits", "default"));
    }

    /** @param names separated by commas, or {@code default}, {@code all} or {@code none} */
    public static Set<Habit> parse(String names) {
        return switch (names) {
            case "all", "default" -> EnumSet.allOf(Habit.class);
            case "none" -> EnumSet.noneOf(Habit.class);
            default ->
                EnumSet.copyOf(
                        Arrays.stream(names.split(",")).map(Habit::valueOf).toList());
        };
    }

    /** The opposite of {@link #parse}. */
    public static String names(Set<Habit> habits) {
        if (habits.size() == values().length) {
            return "all";
        }
        return habits.isEmpty()
                ? "none"
                : String.join(",", habits.stream().map(Habit::name).toList());
    }
}
