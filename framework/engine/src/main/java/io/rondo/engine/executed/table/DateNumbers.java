package io.rondo.engine.executed.table;

import java.time.LocalDate;

/** Dates as numbers: year, month and day side by side. Equal dates come back as one object. For one thread. */
final class DateNumbers {
    private static final int DAY_BITS = 5;
    private static final int MONTH_BITS = 4;

    /** No date has day 0. */
    private static final long NULL = 0;

    /** The dates of this many numbers, 128 years, are kept to be shared between rows. */
    private static final int KEPT = 1 << 16;

    private LocalDate[] kept;

    static long of(LocalDate date) {
        return date == null
                ? NULL
                : ((long) date.getYear() << MONTH_BITS | date.getMonthValue()) << DAY_BITS | date.getDayOfMonth();
    }

    LocalDate date(long number) {
        if (number == NULL) {
            return null;
        } else if (kept == null) {
            kept = new LocalDate[KEPT];
        }
        int slot = (int) number & (KEPT - 1);
        if (of(kept[slot]) != number) {
            kept[slot] = LocalDate.of(
                    (int) (number >> (MONTH_BITS + DAY_BITS)),
                    (int) (number >> DAY_BITS) & ((1 << MONTH_BITS) - 1),
                    (int) number & ((1 << DAY_BITS) - 1));
        }
        return kept[slot];
    }
}
