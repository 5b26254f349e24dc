package io.rondo.engine.executed.io;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.SkippingReader;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.reject.TappedInput;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;

/** Reads slices of files one after the other. */
final class SlicesReader implements SplitReader {
    private final InputFormat<?, ?> format;
    private final Optional<TappedInput> tapped;
    private final Iterator<FileSlice> slices;
    private final long length;
    private final Opener files;
    private Ranges ranges = Ranges.ALL;
    private long skippedRows;
    private long bytesBefore;
    private FileSlice slice;
    private InputFile file;
    /** Null before the first slice and after the last. */
    private RecordReader<?, ?> reader;

    SlicesReader(InputFormat<?, ?> format, Optional<TappedInput> tapped, InputSplit split, Opener files) {
        this.format = format;
        this.tapped = tapped;
        this.slices = split.slices().iterator();
        this.length = split.length();
        this.files = files;
    }

    @Override
    public boolean next() throws Exception {
        return reader != null && reader.next() || nextInLaterSlice();
    }

    private boolean nextInLaterSlice() throws Exception {
        while (openNextSlice()) {
            if (reader.next()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public BatchReader nextInBatches(Class<?> rowClass) throws IOException {
        return openNextSlice() && reader instanceof BatchReader batches && batches.rowClass() == rowClass
                ? batches
                : null;
    }

    private boolean openNextSlice() throws IOException {
        if (reader != null) {
            bytesBefore += slice.length();
            skippedRows += reader instanceof SkippingReader skipping ? skipping.skippedRows() : 0;
            if (tapped.isPresent()) {
                tapped.get().end();
            }
        }
        do {
            close();
            if (!slices.hasNext()) {
                return false;
            }
            slice = slices.next();
            file = files.open(slice);
        } while (isSetAside());
        reader = format.open(file, slice);
        if (reader instanceof SkippingReader skipping) {
            skipping.skipOutside(ranges);
        }
        if (tapped.isPresent()) {
            reader = tapped.get().begin(slice, reader);
        }
        return true;
    }

    private boolean isSetAside() throws IOException {
        if (tapped.isEmpty() || !tapped.get().setsFilesAside()) {
            return false;
        }
        Optional<String> problem = TrialRead.problem(format, file, slice);
        if (problem.isPresent()) {
            tapped.get().setAside(slice, problem.get());
            bytesBefore += slice.length();
        }
        return problem.isPresent();
    }

    @Override
    public void skipOutside(Ranges accepted) {
        ranges = accepted;
    }

    @Override
    public long skippedRows() {
        return skippedRows;
    }

    @Override
    public Object key() {
        return reader.key();
    }

    @Override
    public Object value() {
        return reader.value();
    }

    @Override
    public long offset() {
        return reader.offset();
    }

    @Override
    public String input() {
        return slice == null ? "" : slice.uri();
    }

    @Override
    public long bytesRead() {
        return bytesBefore + (reader == null ? 0 : Math.max(0, reader.offset() - slice.start()));
    }

    @Override
    public double fraction() {
        return (double) bytesRead() / Math.max(1, length);
    }

    @Override
    public void close() throws IOException {
        InputFile lastFile = file;
        RecordReader<?, ?> lastReader = reader;
        try (lastFile;
                lastReader) {
            file = null;
            reader = null;
        }
    }
}
