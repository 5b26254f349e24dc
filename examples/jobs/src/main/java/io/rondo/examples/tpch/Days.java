package io.rondo.examples.tpch;

import java.time.LocalDate;

/** The days from the first, inclusive, to the end, exclusive. */
record Days(LocalDate first, LocalDate end) {
    static Days monthsFrom(int year, int month, int months) {
        LocalDate first = LocalDate.of(year, month, 1);
        return new Days(first, first.plusMonths(months));
    }

    boolean contains(LocalDate day) {
        return !day.isBefore(first) && day.isBefore(end);
    }
}
