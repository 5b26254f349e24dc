package io.rondo.formats;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.formats.avro.AvroEncoding;
import io.rondo.formats.avro.AvroInput;
import io.rondo.formats.file.RowOutput;

/** Avro container files. */
public final class Avro {
    private Avro() {}

    /**
     * Reads each row as a record whose components are named as the columns, keyed by its position in its file. A row
     * that does not fit fails the job.
     *
     * @param path a file, a directory or a pattern
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type) {
        return new AvroInput<>(type).at(path);
    }

    /**
     * Writes the values, which must be records, to a directory; their components are the columns. The compression is
     * snappy unless {@link Output#compressed} chooses another.
     */
    public static Output<Object, Record> rows(String path) {
        return new Output<>(path, new RowOutput(new AvroEncoding("snappy")));
    }
}
