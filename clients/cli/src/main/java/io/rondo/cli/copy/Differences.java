package io.rondo.cli.copy;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * How some rows of a copy differ from those of its source.
 *
 * @param table the number of the table in its job
 * @param rows the number of the source's rows
 * @param missing the rows that only the source has
 * @param extra the rows that only the copy has
 * @param changed the rows whose key has other values in the copy
 */
public record Differences(int table, long rows, Sample missing, Sample extra, Sample changed) {
    /** A number of rows, and the first of their keys. */
    public record Sample(long rows, List<String> keys) {
        private static final int MAX_KEYS = 5;
        private static final Sample NONE = new Sample(0, List.of());

        private static Sample of(long rows, String key) {
            return rows > 0 ? new Sample(rows, List.of(key)) : NONE;
        }

        /** Shorter keys come first, which puts whole numbers in their order. */
        private Sample plus(Sample other) {
            return other.rows == 0
                    ? this
                    : new Sample(
                            rows + other.rows,
                            Stream.concat(keys.stream(), other.keys.stream())
                                    .sorted(Comparator.comparingInt(String::length)
                                            .thenComparing(Comparator.naturalOrder()))
                                    .limit(MAX_KEYS)
                                    .toList());
        }
    }

    static Differences ofEmpty(int table) {
        return new Differences(table, 0, Sample.NONE, Sample.NONE, Sample.NONE);
    }

    static Differences of(RowDigests.Key key, RowDigests.Balance balance) {
        long lacking = balance.inSource() - balance.inCopy();
        return new Differences(
                key.table(),
                balance.inSource(),
                Sample.of(lacking, key.shown()),
                Sample.of(-lacking, key.shown()),
                Sample.of(lacking == 0 && balance.digests() != 0 ? balance.inSource() : 0, key.shown()));
    }

    Differences plus(Differences other) {
        return new Differences(
                table,
                rows + other.rows,
                missing.plus(other.missing),
                extra.plus(other.extra),
                changed.plus(other.changed));
    }

    boolean isEmpty() {
        return missing.rows + extra.rows + changed.rows == 0;
    }
}
