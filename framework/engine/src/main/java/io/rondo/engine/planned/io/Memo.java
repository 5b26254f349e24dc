package io.rondo.engine.planned.io;

import io.rondo.engine.planned.runs.Evidence.Fate;
import java.util.List;
import java.util.Optional;

/**
 * One thing that a load leaves with a target, under the decision that commits its rows: the contents of a file, its run id or its
 * position. Targets store memos as words, so none of the texts is empty, or has a space or a semicolon.
 *
 * @param key {@link #KEY_DIGITS} hexadecimal digits, by which it is found
 * @param reader stands for the program and its parameters, or is {@link #OF_ID}
 */
public record Memo(String key, String reader, String detail) {
    public static final int KEY_DIGITS = 16;

    /** The reader of a run id's memo. */
    public static final String OF_ID = "id";

    /** The key of something that has a name. */
    public static String keyOf(String name) {
        return RunLedger.digest(name).substring(0, KEY_DIGITS);
    }

    public static Memo parse(String[] words) {
        return new Memo(words[0], words[1], words[2]);
    }

    public String text() {
        return key + " " + reader + " " + detail;
    }

    /**
     * A memo of a committed load.
     *
     * @param broughtRows false if the load is known to have written no row to this target
     * @param millis orders the loads of a table; 0 in a directory
     */
    public record Recalled(Memo memo, Fate fate, boolean broughtRows, long millis) {
        public boolean isInTarget() {
            return broughtRows && fate == Fate.INTACT;
        }
    }

    /**
     * What a target shows under some keys.
     *
     * @param holder present while a run that has not ended has one of the keys; says so, and what to do
     * @param latest stands for all loads that the target had committed
     */
    public record Recollection(List<Recalled> found, Optional<String> holder, long latest) {
        public static final Recollection NONE = new Recollection(List.of(), Optional.empty(), 0);
    }

    /**
     * What a job leaves with one of its tables.
     *
     * @param output its place among the plan's outputs
     * @param exclusive those with which the job must fail if another load has got them since the submitter has looked
     * @param seen the {@link Recollection#latest} of that look
     */
    public record ForTable(int output, List<Memo> exclusive, List<Memo> others, long seen) {}
}
