package io.rondo.formats.file;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.batch.Column;
import io.rondo.formats.row.RowType;
import io.rondo.formats.shape.Shape;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** What a format adds to {@link RowOutput}. Its {@code toString} names its parameters. */
public interface RowEncoding {
    /** Writes the rows of one file. */
    interface Rows {
        /**
         * Appends rows, or throws {@link RefusedRow}. It keeps none of the arrays, and no value that can change.
         *
         * @param components a column for each field
         * @param rows begins with the {@code count} rows to write
         */
        void write(Column[] components, int[] rows, int count) throws IOException;

        /** Whether the columns may be {@linkplain Column#compact compact}. */
        default boolean takesCompact() {
            return false;
        }

        /** Completes the file. It is not called after a failure. */
        void finish() throws IOException;
    }

    /** For a format that stores one row after the other. */
    interface RowByRow extends Rows {
        /** Appends a row, or throws {@link io.rondo.formats.row.BadValue}. */
        void write(Column[] components, int row) throws IOException;

        @Override
        default void write(Column[] components, int[] rows, int count) throws IOException {
            for (int i = 0; i < count; i++) {
                try {
                    write(components, rows[i]);
                } catch (RuntimeException e) {
                    throw new RefusedRow(i, e);
                }
            }
        }
    }

    /** The format's name in messages; in lower case it is the suffix of files. */
    String format();

    /** Throws {@link io.rondo.api.IllegalPlan} if the format cannot hold such rows. */
    default void check(RowType<?> type) {}

    /** Begins a file. The stream is buffered, and the caller flushes it. */
    Rows open(RowType<?> type, OutputStream out) throws IOException;

    /** Whether {@link #openPiece} works. */
    default boolean hasPieces() {
        return false;
    }

    /** Begins a {@linkplain io.rondo.plan.pieces.FilePieces piece} of a file: rows without the file's head and tail. */
    default Rows openPiece(RowType<?> type, OutputStream out, OutputStream notes) throws IOException {
        return open(type, out);
    }

    /** Writes what precedes the pieces. */
    default void writeHead(RowType<?> type, OutputStream out) throws IOException {
        open(type, out).finish();
    }

    /** Writes what follows the pieces that have left these notes. */
    default void writeTail(RowType<?> type, byte[] notes, OutputStream out) throws IOException {}

    /**
     * @param words equal for files that fit together
     * @param shape empty if the file declares no types
     */
    record Columns(List<String> names, String words, Optional<Shape.Struct> shape) {
        public static final Columns UNKNOWN = new Columns(List.of(), "");

        public Columns(List<String> names, String words) {
            this(names, words, Optional.empty());
        }

        public static Columns of(Shape.Struct shape) {
            return new Columns(shape.names(), shape.inWords(), Optional.of(shape));
        }
    }

    /** The columns of a file of this format. */
    default Columns columns(InputFile file, FileSlice whole) throws IOException {
        return Columns.UNKNOWN;
    }

    /** The compressions that the format applies within its files; none if it is text. */
    default List<String> compressions() {
        return List.of();
    }

    /** The same with one of {@link #compressions}. */
    default RowEncoding compressed(String compression) {
        return this;
    }
}
