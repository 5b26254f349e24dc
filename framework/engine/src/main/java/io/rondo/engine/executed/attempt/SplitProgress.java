package io.rondo.engine.executed.attempt;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Cursor;
import java.util.Objects;
import java.util.Optional;

/**
 * Tells how many of a split's records the steps have reached. That is fewer than were read, since steps take their
 * records in batches, and a batch of slow records may take an hour.
 *
 * <p>The attempt's thread writes the fields, and the thread that watches it reads them without a lock. An old value
 * only makes one estimate a little off. That thread never calls the reader, which may be the program's.
 */
final class SplitProgress {
    static final String RECORDS = "rondo.map-input-records";

    /** A power of two. */
    private static final int REMEMBERED = Column.BATCH_ROWS;

    private final Cursor cursor;

    /** Where the last single records came from, each at its number. */
    private final String[] places = new String[REMEMBERED];

    private final long[] offsets = new long[REMEMBERED];

    /** The number of the last single record that was read, or of the first one of the reader's present batch. */
    private long record;

    /** The rows of the reader's present batch; 0 for single records. */
    private int batchRows;

    private double fractionOfRecord;

    SplitProgress(Cursor cursor) {
        this.cursor = cursor;
    }

    void read(long number, String place, long offset) {
        places[slot(number)] = place;
        offsets[slot(number)] = offset;
        record = number;
        batchRows = 0;
    }

    void readBatch(long first, int rows) {
        record = first;
        batchRows = rows;
    }

    /** Notes which part of the split so many records are. A reader's fraction ends where its present record begins. */
    void measure(long records, double fraction) {
        fractionOfRecord = Math.min(1, fraction) / Math.max(1, records);
    }

    /** For any thread. */
    Optional<AttemptState.Estimate> estimate() {
        long done = cursor.isInBatch() ? recordAtCursor() : record;
        return Optional.of(new AttemptState.Estimate(done * fractionOfRecord, RECORDS, done));
    }

    private long recordAtCursor() {
        long last = record;
        if (batchRows > 0) {
            return last + Math.min(cursor.row, batchRows);
        }
        Object place = cursor.place();
        long offset = cursor.offset();
        long first = Math.max(0, last - REMEMBERED + 1);
        for (long number = first; number <= last; number++) {
            if (offsets[slot(number)] == offset && Objects.equals(places[slot(number)], place)) {
                return number;
            }
        }
        return first;
    }

    private static int slot(long number) {
        return (int) number & (REMEMBERED - 1);
    }
}
