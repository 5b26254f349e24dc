package io.rondo.formats;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.formats.csv.CsvEncoding;
import io.rondo.formats.csv.CsvInput;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.file.RowOutput;

/** Comma-separated values. They are written as in RFC 4180, in UTF-8, with a header; a reader finds the dialect. */
public final class Csv {
    private Csv() {}

    /**
     * Reads each row as a record whose components are named as the columns, keyed by its position in its file. A row
     * that does not fit fails the job.
     *
     * @param path a file, a directory or a pattern
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type) {
        return rows(path, type, CsvOptions.DEFAULT);
    }

    /** Reads CSV files with options, which override the dialect that is detected. */
    public static <R> Input<Long, R> rows(String path, Class<R> type, CsvOptions options) {
        return new CsvInput<>(type, options).at(path);
    }

    /**
     * Writes the values, which must be records, to a directory; their components are the columns. Each part file has
     * the header.
     */
    public static Output<Object, Record> rows(String path) {
        return rows(path, CsvOptions.DEFAULT);
    }

    /** Writes the values as CSV, in the dialect of the options. */
    public static Output<Object, Record> rows(String path, CsvOptions options) {
        return new Output<>(path, new RowOutput(CsvEncoding.ofOutput(options)));
    }
}
