package io.rondo.formats.json;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceReader;
import io.rondo.formats.row.RowType;
import java.io.IOException;

/** Reads files with one JSON object a line as records. */
public final class JsonInput<R> extends RowInput<R> {
    public JsonInput(Class<R> rows) {
        super("JSON", rows);
    }

    @Override
    protected SliceReader<Long, R> reader(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new JsonRows<>(file, slice, columns);
    }

    @Override
    public boolean decompresses() {
        return true;
    }
}
