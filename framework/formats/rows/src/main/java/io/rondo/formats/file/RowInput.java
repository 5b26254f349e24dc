package io.rondo.formats.file;

import io.rondo.api.Input;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.List;

/**
 * A format whose values are records and whose keys are positions. It reports bad data as {@link WatchedFile} does.
 */
public abstract class RowInput<R> implements InputFormat<Long, R> {
    protected final RowType<R> type;
    private final String format;

    /** @param format the format's name in messages */
    protected RowInput(String format, Class<R> type) {
        this.format = format;
        this.type = RowType.of(type);
    }

    /** Opens a slice of a file that is not empty. Closing {@code file} does nothing. */
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        throw new UnsupportedOperationException();
    }

    /** Whether the format implements {@link #batches}, and not {@link #reader}. */
    protected boolean readsBatches() {
        return false;
    }

    /** Like {@link #batches}, for a format that reads single records. */
    protected SliceReader<Long, R> reader(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        throw new UnsupportedOperationException();
    }

    /** The files of a path in this format. */
    public final Input<Long, R> at(String path) {
        return new Input<>(List.of(path), this, Long.class, type.javaClass());
    }

    @Override
    public final RecordReader<Long, R> open(InputFile file, FileSlice slice) {
        if (readsBatches()) {
            return new BatchedRows<>(this, format, file, slice);
        }
        return new CheckedReader<>(
                format,
                file,
                slice,
                (watched, part) -> reader(watched, part, type.withDefaults(DirectoryColumns.of(part.uri()))));
    }

    @Override
    public boolean splittable() {
        return true;
    }

    @Override
    public final boolean keysArePositions() {
        return true;
    }

    @Override
    public String name() {
        return format + " of " + type.javaClass().getName();
    }
}
