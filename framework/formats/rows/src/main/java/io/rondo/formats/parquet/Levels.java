package io.rondo.formats.parquet;

import java.io.IOException;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageType;

/** The repetition and definition levels of one page. Damage is an IOException whose message is a clause. */
final class Levels {
    /** Where the page's values begin. */
    int valuesStart;

    private final int maxRepetition;
    private final int maxDefinition;

    /** Null if the highest level is 0, as the page then stores none. */
    private final Values repetitions;

    private final Values definitions;

    /** @param page the body of the current page */
    Levels(Pages pages, byte[] page, int maxRepetition, int maxDefinition) throws IOException {
        this.maxRepetition = maxRepetition;
        this.maxDefinition = maxDefinition;
        if (pages.type == PageType.DATA_PAGE_V2) {
            int middle = pages.length - pages.definitionBytes;
            repetitions = runs(page, pages.valuesEnd(), middle, maxRepetition);
            definitions = runs(page, middle, pages.length, maxDefinition);
        } else {
            repetitions = next(pages, page, pages.repetitionEncoding, maxRepetition);
            definitions = next(pages, page, pages.definitionEncoding, maxDefinition);
        }
    }

    private static Values runs(byte[] page, int at, int end, int max) throws IOException {
        return max == 0 ? null : new RunValues(page, at, end, width(max));
    }

    private static int width(int max) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(max);
    }

    /** In a page of version 1, the levels lie before the values. */
    @SuppressWarnings("deprecation") // old files have BIT_PACKED
    private Values next(Pages pages, byte[] page, Encoding encoding, int max) throws IOException {
        int at = valuesStart;
        if (max == 0) {
            return null;
        } else if (encoding == Encoding.RLE) {
            valuesStart = Values.endOfCounted(page, at, pages.length);
            return runs(page, at + Integer.BYTES, valuesStart, max);
        } else if (encoding != Encoding.BIT_PACKED) {
            throw new IOException("its levels have the encoding " + encoding);
        }
        int width = width(max);
        valuesStart = (int) Math.min(pages.length, at + ((long) pages.values * width + 7) / Byte.SIZE);
        // It has the highest bit first. So the bytes are mirrored, and then the values that come out.
        for (int i = at; i < valuesStart; i++) {
            page[i] = (byte) mirrored(page[i], Byte.SIZE);
        }
        RunValues packed = RunValues.packed(page, at, valuesStart, width);
        return new Values(page) {
            @Override
            void range(int index, int count, long[] out, int to) throws IOException {
                packed.range(index, count, out, to);
                for (int i = to; i < to + count; i++) {
                    out[i] = mirrored(out[i], width);
                }
            }
        };
    }

    private static long mirrored(long value, int bits) {
        return Long.reverse(value) >>> Long.SIZE - bits;
    }

    /**
     * Puts the levels of {@code count} entries, from {@code index} on, at the start of the arrays, and returns how many
     * of them have a value. An array stays as it is if its highest level is 0.
     */
    int read(int index, int count, long[] repetitionsOut, long[] definitionsOut) throws IOException {
        if (repetitions != null) {
            repetitions.range(index, count, repetitionsOut, 0);
            countHighest(repetitionsOut, count, maxRepetition);
        }
        if (definitions == null) {
            return count;
        }
        definitions.range(index, count, definitionsOut, 0);
        return countHighest(definitionsOut, count, maxDefinition);
    }

    private static int countHighest(long[] levels, int count, int max) throws IOException {
        long lower = 0;
        long higher = 0;
        for (int i = 0; i < count; i++) {
            lower += levels[i] - max >>> Long.SIZE - 1;
            higher |= max - levels[i];
        }
        if (higher < 0) {
            throw new IOException("it has a level that its column cannot have");
        }
        return count - (int) lower;
    }
}
