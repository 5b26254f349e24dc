package io.rondo.engine.executed.io;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.planned.analysis.FilterRanges;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.graph.JobPlan;
import java.io.IOException;

/** The records of a map task. It opens nothing before the first call of {@link #next}. For one thread. */
public interface SplitReader extends RecordReader<Object, Object> {
    /** Opens files in the engine's storage. */
    @FunctionalInterface
    interface Opener {
        InputFile open(FileSlice slice) throws IOException;
    }

    /** Reads a split of one of a plan's inputs. What a source throws comes as a {@code ConnectorFailure}. */
    static SplitReader of(JobPlan plan, InputSplit split, Opener files) {
        SplitReader reader = of(plan.inputs().get(split.input()), split, files);
        reader.skipOutside(FilterRanges.of(plan, split.input()));
        return reader;
    }

    /** The same for an input that stands in for the plan's. */
    static SplitReader of(InputPlan<?, ?> input, InputSplit split, Opener files) {
        return input.files().isPresent()
                ? new SlicesReader(input.files().get().format(), input.tapped(), split, files)
                : new SourceReader(input.source().orElseThrow(), input.tapped(), split.ofSource());
    }

    /**
     * Opens the next slice, and returns its reader if that has batches of this class. After null, {@link #next} gives
     * the records that are left.
     */
    default BatchReader nextInBatches(Class<?> rowClass) throws Exception {
        return null;
    }

    /** As in {@link io.rondo.engine.data.batch.SkippingReader}, for the readers that are. */
    void skipOutside(Ranges ranges);

    /** The rows that were left out of the slices that have ended. */
    long skippedRows();

    /** The URI of the current file, or the names of source and split. */
    String input();

    /** Whether its offsets are bytes of files. */
    default boolean readsFiles() {
        return true;
    }

    /** The bytes of files that have been read. */
    long bytesRead();
}
