package io.rondo.formats.csv;

import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.row.RowType;
import java.io.OutputStream;

/** Writes records as CSV. */
public record CsvEncoding(CsvOptions options) implements RowEncoding {
    @Override
    public String format() {
        return "CSV";
    }

    @Override
    public void check(RowType<?> type) {
        type.scalars(format());
    }

    @Override
    public RowEncoding.Rows open(RowType<?> type, OutputStream out) {
        return new CsvLines(type, options, out);
    }
}
