package io.rondo.engine.planned.job;

import io.rondo.base.config.SettingKey;
import io.rondo.base.config.Settings;
import io.rondo.engine.recorded.InputSplit;
import java.util.List;

/**
 * Decides how many reduces a job gets if its program does not say.
 *
 * @param given the number if the submitter sets one, else 0
 * @param slots tasks that run at once, as far as the submitter knows
 */
public record ReducerCount(int given, int slots) {
    /** For less input than this, a second reduce costs more than it saves. */
    private static final long MIN_BYTES = 32 << 20;

    /** A reduce with more input than this would take too long to repeat. */
    private static final long MAX_BYTES = 640 << 20;

    private static final int MAX = 10_000;

    /** As {@code rondo.reducers} says, and for as many slots as one worker has that has this machine to itself. */
    public static ReducerCount of(Settings settings) {
        int slots = settings.number(SettingKey.SLOTS);
        return new ReducerCount(
                settings.number(SettingKey.REDUCERS),
                slots > 0 ? slots : Runtime.getRuntime().availableProcessors());
    }

    /** The number for an input. It is always the same for the same input and settings. */
    int orFor(long bytes) {
        return given > 0 ? given : forBytes(bytes);
    }

    /** The size of an input. */
    static long bytes(List<InputSplit> input) {
        return input.stream().mapToLong(InputSplit::length).sum();
    }

    /** One for little input; one for each slot if each has enough input; for much input a multiple of the slots. */
    int forBytes(long bytes) {
        long worthwhile = Math.min(slots, pieces(bytes, MIN_BYTES));
        long rounds = pieces(pieces(bytes, MAX_BYTES), slots);
        return (int) Math.min(MAX, rounds > 1 ? rounds * slots : Math.max(worthwhile, pieces(bytes, MAX_BYTES)));
    }

    private static long pieces(long whole, long each) {
        return whole == 0 ? 1 : (whole - 1) / each + 1;
    }
}
