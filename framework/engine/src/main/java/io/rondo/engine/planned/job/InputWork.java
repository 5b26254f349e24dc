package io.rondo.engine.planned.job;

import io.rondo.api.io.InputFormat;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.reject.RejectingFormat;
import java.util.List;

/** Measures inputs by the work that they make: in the bytes that their rows would have as text. */
final class InputWork {
    /** Formats such as Parquet and ORC hold about this many times their size. */
    private static final int GROWTH_OF_COLUMNS = 3;

    private InputWork() {}

    static int growth(InputFormat<?, ?> format) {
        return format instanceof RejectingFormat rows && !rows.hasRowsAtOffsets() ? GROWTH_OF_COLUMNS : 1;
    }

    static long of(InputPlan<?, ?> input, List<InputSplit> splits) {
        return ReducerCount.bytes(splits)
                * input.files().map(files -> growth(files.format())).orElse(1);
    }
}
