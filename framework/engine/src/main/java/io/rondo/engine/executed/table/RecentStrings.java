package io.rondo.engine.executed.table;

import io.rondo.engine.data.batch.Column;
import java.util.Arrays;

/**
 * Remembers the numbers that a table has given to some strings, by the objects themselves. Readers give a repeated text
 * as one object, so a column with few values needs no search by bytes. For one thread.
 */
final class RecentStrings {
    private static final int BITS = 12;
    private static final int GOLDEN_RATIO = 0x9E3779B9;
    private static final int MAX_LENGTH = 128;

    /** After this many batches in a row that mostly had other objects, it is left out for {@link #PAUSE} batches. */
    private static final int MAX_FAILURES = 4;

    private static final int PAUSE = 256;

    /** Puts the number of each listed row into {@code found}. */
    interface Search {
        void run(int[] rows, int count, int[] found);
    }

    private final Object[] strings = new Object[1 << BITS];
    private final int[] numbers = new int[1 << BITS];

    // Of the rows that it does not know: the rows, their places in the batch's list, and their numbers.
    private final int[] otherRows = new int[Column.BATCH_ROWS];
    private final int[] otherPlaces = new int[Column.BATCH_ROWS];
    private final int[] otherNumbers = new int[Column.BATCH_ROWS];

    private int failures;
    private int paused;

    /** To be asked once for each batch. */
    boolean isWorthAsking() {
        paused = Math.max(0, paused - 1);
        return paused == 0;
    }

    /** Like {@link Search#run}. The search gets the rows that are not remembered, in their order. */
    void find(Object[] batch, int[] rows, int count, int[] found, Search search) {
        int others = 0;
        for (int i = 0; i < count; i++) {
            Object text = batch[rows[i]];
            int slot = slotOf((String) text);
            if (text != null && strings[slot] == text) {
                found[i] = numbers[slot];
            } else {
                otherRows[others] = rows[i];
                otherPlaces[others++] = i;
            }
        }
        search.run(otherRows, others, otherNumbers);
        for (int i = 0; i < others; i++) {
            found[otherPlaces[i]] = otherNumbers[i];
            if (batch[otherRows[i]] instanceof String text && text.length() <= MAX_LENGTH) {
                strings[slotOf(text)] = text;
                numbers[slotOf(text)] = otherNumbers[i];
            }
        }
        failures = others > count / 2 ? failures + 1 : 0;
        if (failures == MAX_FAILURES) {
            failures = 0;
            paused = PAUSE;
        }
    }

    private static int slotOf(String text) {
        return text == null ? 0 : text.hashCode() * GOLDEN_RATIO >>> (Integer.SIZE - BITS);
    }

    void clear() {
        Arrays.fill(strings, null);
    }
}
