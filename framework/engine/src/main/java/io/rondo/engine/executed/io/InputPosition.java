package io.rondo.engine.executed.io;

import io.rondo.base.text.Excerpt;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.InputPlan;
import io.rondo.engine.recorded.reject.RejectingFormat;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Where in its input an attempt is, for error messages. It is updated for every record, so the text is made only on
 * request.
 */
public final class InputPosition implements Cursor.Origins {
    private static final int MAX = 200;

    private final Cursor cursor = new Cursor(this);
    private String uri;
    private long offset;
    private Object key;
    private Object failedKey;
    private String kept;

    /** The key of the record that was read last. */
    private Object readKey;

    private Row keptRow;
    private String found = "";
    private boolean joinsOuter;
    private long changes;
    private BooleanSupplier inBytes = () -> true;
    private boolean hasOffsets = true;

    private volatile Supplier<String> foreign;

    /** Leaves the position to code that reads its input by itself, unless that is null. */
    public void describedBy(Supplier<String> position) {
        foreign = position;
    }

    /** Says what offsets mean. A source has bytes only if it turns out to read files. */
    public void reading(InputPlan<?, ?> input, SplitReader reader) {
        inBytes = reader::readsFiles;
        hasOffsets = input.files()
                .filter(files -> files.format() instanceof RejectingFormat rows && !rows.hasRowsAtOffsets())
                .isEmpty();
    }

    public void record(String inputUri, long byteOffset) {
        changes++;
        uri = inputUri;
        offset = byteOffset;
    }

    public void read(Object recordKey) {
        readKey = recordKey;
    }

    /** A record of a file, by its key. */
    private record Row(String uri, long offset, long position) {}

    /** The record at which the attempt has failed, if it is that of a file. */
    private Optional<Row> failedRow() {
        boolean atRecord = foreign == null && failedKey == null;
        return Optional.ofNullable(!atRecord ? null : kept != null ? keptRow : row(place(0), offset(0), position(0)));
    }

    private static Row row(Object place, long at, long position) {
        return place instanceof String file && at != Cursor.BY_KEY && position != Cursor.BY_KEY
                ? new Row(file, at, position)
                : null;
    }

    /**
     * Adds the line and the text of that record, for which it reads the file again.
     *
     * @param progress throws if the search is to end
     */
    public void findRow(InputPlan<?, ?> input, InputSplit split, SplitReader.Opener opener, Runnable progress) {
        failedRow()
                .flatMap(row -> input.files()
                        .flatMap(files -> new RowSearch(files.format(), opener, progress)
                                .describe(split.slices(), row.uri(), row.offset(), row.position())))
                .ifPresent(row -> found = ", " + row);
    }

    /** Says that a function of the attempt may be given null for the side of a join. */
    public void joinsOuter() {
        joinsOuter = true;
    }

    public boolean isInOuterJoin() {
        return joinsOuter && failedKey != null;
    }

    @Override
    public long position(int row) {
        return readKey instanceof Long position ? position : Cursor.BY_KEY;
    }

    public void group(Object groupKey) {
        changes++;
        key = groupKey;
    }

    /**
     * Names a key in place of the position, from now on. The first call counts, since it comes from the failed step.
     */
    public void failedAt(Object recordKey) {
        failedKey = failedKey == null ? recordKey : failedKey;
    }

    /** Stands at a row while steps work on a batch, and at this position otherwise. */
    public Cursor cursor() {
        return cursor;
    }

    @Override
    public Object place(int row) {
        return uri != null ? uri : key;
    }

    @Override
    public long offset(int row) {
        return uri != null ? offset : Cursor.BY_KEY;
    }

    /** Takes over the position of the cursor after a failure, while its batch can still tell it. */
    public void keepCursor() {
        if (cursor.isInBatch() && kept == null) {
            kept = describe(cursor.place(), cursor.offset());
            keptRow = row(cursor.place(), cursor.offset(), cursor.position());
        }
    }

    /** Forgets where a record has failed, since an earlier record has failed too. */
    public void forgetFailure() {
        kept = null;
        failedKey = null;
    }

    /** A number that changes with the position. */
    public long changes() {
        return changes * Column.BATCH_ROWS + cursor.row + cursor.origins.progress(cursor.row);
    }

    /** Clears the position, since the attempt is outside of a record or group. */
    public void clear() {
        uri = null;
        key = null;
    }

    @Override
    public String toString() {
        Supplier<String> told = foreign;
        if (told != null) {
            return told.get();
        }
        if (failedKey != null) {
            return "the join of key " + shortened(failedKey);
        }
        return (kept != null ? kept : describe(place(0), offset(0))) + found;
    }

    private String describe(Object place, long at) {
        if (at != Cursor.BY_KEY && !hasOffsets) {
            return "input " + place;
        } else if (at != Cursor.BY_KEY) {
            return "input " + place + (inBytes.getAsBoolean() ? ", record at byte offset " : ", record ") + at;
        }
        return place == null ? "" : "the group of key " + shortened(place);
    }

    /** A user's {@code toString} may fail too, and must not hide the original failure. */
    private static String shortened(Object key) {
        String text;
        try {
            text = String.valueOf(key);
        } catch (Throwable e) {
            text = "of class " + key.getClass().getName();
        }
        return Excerpt.shortened(text, MAX);
    }
}
