package io.rondo.formats;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.formats.file.RowOutput;
import io.rondo.formats.parquet.ParquetEncoding;
import io.rondo.formats.parquet.ParquetInput;
import io.rondo.formats.parquet.Where;

/** Parquet files. Only the columns that the record names are read. */
public final class Parquet {
    private Parquet() {}

    /**
     * Reads each row as a record whose components are named as the columns, keyed by its position in its file. A row
     * that does not fit fails the job.
     *
     * @param path a file, a directory or a pattern
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type) {
        return rows(path, type, Where.ALL);
    }

    /**
     * Reads only the rows that meet a condition, and skips row groups that cannot have any.
     *
     * @throws io.rondo.api.IllegalPlan if the condition does not fit the record
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type, Where condition) {
        return new ParquetInput<>(type, condition).at(path);
    }

    /**
     * Writes the values, which must be records, to a directory; their components are the columns. The compression is
     * snappy unless {@link Output#compressed} chooses another.
     */
    public static Output<Object, Record> rows(String path) {
        return new Output<>(path, new RowOutput(ParquetEncoding.DEFAULT));
    }
}
