package io.rondo.formats.file;

import io.rondo.api.io.FileSlice;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.recorded.reject.RowText;
import io.rondo.plan.compress.UnreadableInput;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Words the failure of a slice at a row, with the row's text and its line in the file.
 *
 * @param readers opens another slice of the same file
 */
record BadRowReport(WatchedFile file, FileSlice slice, Function<FileSlice, BatchedRows<?>> readers) {
    private static final String ADVICE = "\n  To set bad rows aside and go on, submit the job with --rejects PATH,"
            + " and limit them with --max-rejects.";

    /** In a file that takes longer to read up to the slice, the row's byte is named. */
    private static final Duration MAX_COUNTING = Duration.ofMinutes(1);

    /** @param advise whether the job could set the row aside */
    IOException of(BadRow bad, SliceBatches batches, boolean advise) throws IOException {
        String text = bad.extent() == BadRow.Extent.UNKNOWN ? null : batches.text(bad.row());
        OptionalLong before = text == null ? OptionalLong.empty() : linesBefore();
        String place = before.isPresent()
                ? batches.nameOfLine(before.getAsLong() + batches.line(bad.row()))
                : batches.place(bad.row());
        UnreadableInput failure = file.unreadable(bad.getCause(), place);
        String more = RowText.line(text) + (advise && bad.extent() == BadRow.Extent.ROW ? ADVICE : "");
        if (more.isEmpty()) {
            return failure;
        }
        var longer = new UnreadableInput(failure.getMessage() + more);
        longer.initCause(bad.getCause());
        return longer;
    }

    /**
     * Reads the file up to the slice, since only its format knows what a line is. A failure on the way is thrown: it
     * comes first in the file, and may be the cause of this one.
     */
    private OptionalLong linesBefore() throws IOException {
        if (slice.start() == 0) {
            return OptionalLong.of(0);
        }
        long start = System.nanoTime();
        try (BatchedRows<?> earlier = readers.apply(new FileSlice(
                slice.uri(),
                slice.identity(),
                0,
                slice.start(),
                slice.fileLength(),
                slice.hosts(),
                slice.compression()))) {
            earlier.select(new BitSet());
            for (int[] rows = new int[Column.BATCH_ROWS]; earlier.nextBatch(rows) >= 0; ) {
                if (System.nanoTime() - start > MAX_COUNTING.toNanos()) {
                    return OptionalLong.empty();
                }
            }
            return OptionalLong.of(earlier.lines());
        }
    }
}
