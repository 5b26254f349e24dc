package io.rondo.engine.planned.job;

import io.rondo.api.io.InputFormat;
import io.rondo.engine.planned.io.RowGroups;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.reject.RejectingFormat;
import java.util.List;

/** Measures inputs by the work that they make: in the bytes that their rows would have as text. */
final class InputWork {
    /** Formats such as Parquet and ORC hold about this many times their size. */
    private static final int GROWTH_OF_COLUMNS = 3;

    /** For less work than this, another task costs more than it saves. */
    private static final long MIN_TASK = 16 << 20;

    /** With so many tasks for each slot, an uneven last round hardly matters. */
    private static final int MANY_ROUNDS = 8;

    private InputWork() {}

    private static int growth(InputFormat<?, ?> format) {
        return format instanceof RejectingFormat rows && !rows.hasRowsAtOffsets() ? GROWTH_OF_COLUMNS : 1;
    }

    static long of(InputPlan<?, ?> input, List<InputSplit> splits) {
        return ReducerCount.bytes(splits)
                * input.files().map(files -> growth(files.format())).orElse(1);
    }

    /** The size of splits that gives each slot equally many, as far as each is worth a task. */
    static long splitBytes(long inputBytes, InputFormat<?, ?> format, long largest, int slots) {
        if (growth(format) > 1 && !(format instanceof RowGroups)) {
            return largest; // smaller splits might have no rows
        }
        long least = (inputBytes - 1) / largest + 1;
        long rounds = (least - 1) / slots + 1;
        long tasks = Math.max(least, Math.min(rounds * slots, inputBytes * growth(format) / MIN_TASK));
        return tasks <= 1 || slots == 1 || rounds > MANY_ROUNDS ? largest : (inputBytes - 1) / tasks + 1;
    }
}
