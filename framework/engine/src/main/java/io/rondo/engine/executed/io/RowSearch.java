package io.rondo.engine.executed.io;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.reject.RejectingFormat;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.engine.recorded.reject.RowText;
import io.rondo.plan.format.ByteLines;
import io.rondo.plan.format.TextLines;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;

/**
 * Finds the row at which a function has failed by reading its file again, so that a task that does not fail need not
 * count lines or keep texts.
 *
 * @param progress throws if the search is to end
 */
public record RowSearch(InputFormat<?, ?> format, SplitReader.Opener files, Runnable progress) {
    /** The report of the failure waits for the search. */
    private static final Duration MAX_TIME = Duration.ofSeconds(10);

    private static final int ROWS_BETWEEN_CHECKS = 1024;

    /**
     * @param line from 1 in its slice, or the number of a row in a binary file
     * @param text null if it has none that tells anything
     */
    private record Found(long line, LongFunction<String> naming, boolean isBinary, String text) {}

    /**
     * Such as {@code line 7: x,100}. Empty if the format is the user's, or if the search fails or takes too long.
     *
     * @param slices those of the task
     * @param position the row's key
     */
    public Optional<String> describe(List<FileSlice> slices, String uri, long offset, long position) {
        if (!(format instanceof RejectingFormat || format instanceof TextLines || format instanceof ByteLines)) {
            return Optional.empty();
        }
        long deadline = System.nanoTime() + MAX_TIME.toNanos();
        try {
            for (int i = slices.size() - 1; i >= 0; i--) {
                FileSlice slice = slices.get(i);
                Found row = slice.uri().equals(uri) && slice.start() <= offset ? find(slice, position, deadline) : null;
                if (row != null) {
                    String place = row.isBinary
                            ? "row " + row.line
                            : row.naming.apply(linesBefore(slice, deadline) + row.line);
                    return Optional.of(row.text == null ? place : place + ": " + RowText.excerpt(row.text));
                }
            }
            return Optional.empty();
        } catch (Exception | LinkageError | StackOverflowError notToHideTheFailure) {
            return Optional.empty();
        }
    }

    private Found find(FileSlice slice, long position, long deadline) throws Exception {
        try (InputFile file = files.open(slice);
                RecordReader<?, ?> reader = open(file, slice)) {
            for (long count = 1; reader.next(); count++) {
                if ((Long) reader.key() == position) {
                    return reader instanceof RejectingReader rows
                            ? found(rows, position, reader.value())
                            : new Found(count, line -> "line " + line, false, String.valueOf(reader.value()));
                }
                check(count, deadline);
            }
            return null;
        }
    }

    private static Found found(RejectingReader rows, long position, Object value) {
        String text = rows.textOf(position);
        return new Found(
                rows.lineOf(position),
                rows::nameOfLine,
                text == null,
                text == null && value != null ? RowText.of(value) : text);
    }

    private long linesBefore(FileSlice slice, long deadline) throws Exception {
        if (slice.start() == 0) {
            return 0;
        }
        FileSlice before = InputSplit.part(slice, 0, slice.start(), slice.compression());
        try (InputFile file = files.open(before);
                RecordReader<?, ?> reader = open(file, before)) {
            if (reader instanceof RejectingReader rows && reader instanceof BatchReader batches) {
                batches.select(new BitSet());
                for (int[] listed = new int[Column.BATCH_ROWS]; batches.nextBatch(listed) >= 0; ) {
                    check(0, deadline);
                }
                return rows.lines();
            }
            long lines = 0;
            while (reader.next()) {
                check(++lines, deadline);
            }
            return reader instanceof RejectingReader rows ? rows.lines() : lines;
        }
    }

    private RecordReader<?, ?> open(InputFile file, FileSlice slice) throws IOException {
        RecordReader<?, ?> reader = format.open(file, slice);
        if (reader instanceof RejectingReader rows) {
            rows.setAside((key, line, text, column, reason) -> {});
        }
        return reader;
    }

    private void check(long rows, long deadline) throws TimeoutException {
        if (rows % ROWS_BETWEEN_CHECKS == 0) {
            progress.run();
            if (System.nanoTime() - deadline > 0) {
                throw new TimeoutException();
            }
        }
    }
}
