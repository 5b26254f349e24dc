package io.rondo.formats.avro;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.util.List;

/** Reads Avro container files as records. */
public final class AvroInput<R> extends RowInput<R> {
    public AvroInput(Class<R> rows) {
        this(RowType.of(rows));
    }

    public AvroInput(RowType<R> rows) {
        super("Avro", rows);
    }

    @Override
    protected List<String> names(InputFile file, FileSlice whole, RowType<R> columns) throws IOException {
        return AvroShape.of(file, whole).names();
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new AvroBatches(file, slice, columns);
    }

    @Override
    public boolean allowsNullRows() {
        return true;
    }
}
