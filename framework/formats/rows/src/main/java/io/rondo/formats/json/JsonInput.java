package io.rondo.formats.json;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import java.io.IOException;

/** Reads files with one JSON object a line as records. */
public final class JsonInput<R> extends RowInput<R> {
    public JsonInput(Class<R> rows) {
        super("JSON", rows);
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new JsonBatches(file, slice, columns);
    }

    @Override
    public boolean decompresses() {
        return true;
    }
}
