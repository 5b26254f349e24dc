package io.rondo.formats.csv;

import io.rondo.api.IllegalPlan;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Writes records as CSV. */
public record CsvEncoding(CsvOptions options) implements RowEncoding {
    /** Throws {@link IllegalPlan} for options that only inputs can have. */
    public static CsvEncoding ofOutput(CsvOptions options) {
        if (options.gives(CsvOption.WIDTHS) || options.isOn(CsvOption.SPACES)) {
            throw new IllegalPlan(
                    "Fields of fixed widths or between runs of spaces can be read, but not written. Give the output a delimiter.");
        } else if (options.gives(CsvOption.LONG_DELIMITER)
                && CsvSyntax.of(options).quote() == CsvSyntax.NONE) {
            throw new IllegalPlan(
                    "An output with the delimiter " + options.delimiterText() + " needs quotes. Drop withoutQuotes().");
        }
        return new CsvEncoding(options);
    }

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

    /** Another character set may have a state, or begin each piece with a byte order mark. */
    @Override
    public boolean hasPieces() {
        return !options.gives(CsvOption.CHARSET);
    }

    @Override
    public RowEncoding.Rows openPiece(RowType<?> type, OutputStream out, OutputStream notes) {
        return new CsvLines(type, options, out).withoutHead();
    }

    @Override
    public Columns columns(InputFile file, FileSlice whole) throws IOException {
        if (!options.header()) {
            return Columns.UNKNOWN;
        }
        CsvPreview head = CsvPreview.of(file, whole, "spaces=false", 1);
        List<String> first = head.header() || head.rows().isEmpty()
                ? head.names()
                : head.rows().get(0);
        return new Columns(first, String.join(String.valueOf(head.delimiter()), first));
    }

    /** A record's own text, which is part of each plan's fingerprint and takes the JVM milliseconds to link. */
    @Override
    public String toString() {
        return "CsvEncoding[options=" + options + "]";
    }
}
