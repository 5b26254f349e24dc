package io.rondo.formats.file;

import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** What a format adds to {@link RowOutput}. Its {@code toString} names its parameters. */
public interface RowEncoding {
    /** Writes the rows of one file. */
    interface Rows {
        /** Appends a record, or throws {@link io.rondo.formats.row.BadValue}. */
        void write(Object row) throws IOException;

        /** Completes the file. It is not called after a failure. */
        void finish() throws IOException;
    }

    /** The format's name in messages; in lower case it is the suffix of files. */
    String format();

    /** Throws {@link io.rondo.api.IllegalPlan} if the format cannot hold such rows. */
    default void check(RowType<?> type) {}

    /** Begins a file. The stream is buffered, and the caller flushes it. */
    Rows open(RowType<?> type, OutputStream out) throws IOException;

    /** The compressions that the format applies within its files; none if it is text. */
    default List<String> compressions() {
        return List.of();
    }

    /** The same with one of {@link #compressions}. */
    default RowEncoding compressed(String compression) {
        return this;
    }
}
