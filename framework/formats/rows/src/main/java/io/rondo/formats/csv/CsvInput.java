package io.rondo.formats.csv;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowInput;
import io.rondo.formats.file.SliceBatches;
import io.rondo.formats.row.RowType;
import java.io.IOException;

/** Reads CSV files as records. */
public final class CsvInput<R> extends RowInput<R> {
    private final CsvOptions options;

    public CsvInput(Class<R> rows, CsvOptions options) {
        super("CSV", rows);
        this.options = options;
        new CsvEncoding(options).check(type);
    }

    @Override
    protected SliceBatches batches(InputFile file, FileSlice slice, RowType<R> columns) throws IOException {
        return new CsvBatches(file, slice, columns, options);
    }

    @Override
    public boolean splittable() {
        return !options.multiline();
    }

    @Override
    public boolean decompresses() {
        return true;
    }

    @Override
    public String name() {
        return super.name() + " " + options;
    }
}
