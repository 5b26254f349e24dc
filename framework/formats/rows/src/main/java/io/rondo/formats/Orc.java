package io.rondo.formats;

import io.rondo.api.Input;
import io.rondo.formats.orc.OrcInput;
import io.rondo.formats.row.RowType;

/** ORC files, as Hive and Spark write them. */
public final class Orc {
    private Orc() {}

    /**
     * Reads each row as a record whose components are named as the columns, keyed by its position in its file. A row
     * that does not fit fails the job.
     *
     * @param path a file, a directory or a pattern
     * @throws io.rondo.api.IllegalPlan if a component cannot be a column
     */
    public static <R> Input<Long, R> rows(String path, Class<R> type) {
        return new OrcInput<>(RowType.of(type)).at(path);
    }
}
