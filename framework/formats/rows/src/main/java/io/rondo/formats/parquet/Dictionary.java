package io.rondo.formats.parquet;

import java.io.IOException;
import org.apache.parquet.format.Encoding;

/** The dictionary of a chunk. An entry is converted once, when a row first uses it. */
final class Dictionary {
    /**
     * The strings of a dictionary up to this size are interned. They are then the same objects in all row groups, and
     * the same as the program's literals, so that comparing equal ones is free.
     */
    private static final int MAX_INTERNED = 64;

    private static final int ROWS_PER_SHARED_TEXT = 8;

    /** More strings do not stay in the processor's cache, so that each use of one waits for memory. */
    private static final int MAX_EAGER_TEXTS = 1024;

    /** A batch is sized by the bytes of its pages, so a longer entry must not be copied for each of its rows. */
    private static final int MAX_COPIED_BYTES = 4096;

    final byte[] bytes;
    private final boolean hasLongEntry;
    private final long[] raw;
    private Object[] objects;
    private String[] strings;

    /** Reads the current page. */
    @SuppressWarnings("deprecation") // writers of the format's first version go on using PLAIN_DICTIONARY
    Dictionary(SchemaNode column, Pages page, byte[] spare) throws IOException {
        if (page.encoding != Encoding.PLAIN && page.encoding != Encoding.PLAIN_DICTIONARY) {
            throw new IOException("a dictionary has the encoding " + page.encoding);
        }
        bytes = page.body(spare);
        if (page.values / Byte.SIZE > page.length) {
            throw Values.tooFew();
        }
        raw = new long[page.values];
        PlainValues.of(column, bytes, 0, page.length).range(0, raw.length, raw, 0);
        int longest = 0;
        for (int i = 0; column.holdsBytes() && i < raw.length; i++) {
            longest = Math.max(longest, Values.length(raw[i]));
        }
        hasLongEntry = longest > MAX_COPIED_BYTES;
    }

    @SuppressWarnings("deprecation") // writers of the format's first version go on using PLAIN_DICTIONARY
    static boolean isUsedBy(Encoding encoding) {
        return encoding == Encoding.RLE_DICTIONARY || encoding == Encoding.PLAIN_DICTIONARY;
    }

    int size() {
        return raw.length;
    }

    /** Whether the rows of a chunk should share the strings of these texts: they repeat often, or one is long. */
    boolean isWorthObjects(long rows) {
        return raw.length <= rows / ROWS_PER_SHARED_TEXT || hasLongEntry;
    }

    /** Whether shared texts pass as bytes, and get their {@link #strings} only for a function that reads them. */
    boolean sharesLazily() {
        return raw.length > MAX_EAGER_TEXTS && !hasLongEntry;
    }

    String[] strings() {
        strings = strings != null ? strings : new String[raw.length];
        return strings;
    }

    long raw(int index) {
        return raw[index];
    }

    /** The raw values of the entries that a page's indexes name. */
    Values entries(RunValues indexes) {
        return new Values(bytes) {
            @Override
            void range(int index, int count, long[] out, int to) throws IOException {
                indexes.range(index, count, out, to);
                long[] entries = raw;
                for (int i = to; i < to + count; i++) {
                    out[i] = entries[(int) out[i]];
                }
            }

            @Override
            boolean pick(int[] picks, int from, int to, int shift, long[] out) throws IOException {
                indexes.pick(picks, from, to, shift, out);
                long[] entries = raw;
                for (int i = from; i < to; i++) {
                    out[picks[i]] = entries[(int) out[picks[i]]];
                }
                return true;
            }
        };
    }

    /** Gives each of the rows from {@code from} up to {@code to} the object of the entry that its index names. */
    void share(Conversion conversion, long[] indexes, int[] rows, int from, int to, Object[] out) {
        if (objects == null) {
            objects = new Object[raw.length];
        }
        boolean dense = rows[to - 1] - rows[from] == to - from - 1;
        if (dense
                ? copy(objects, indexes, rows[from], rows[to - 1] + 1, out)
                : copy(objects, indexes, rows, from, to, out)) {
            return;
        }
        for (int i = from; i < to; i++) {
            int row = rows[i];
            if (out[row] == null) {
                out[row] = entry(conversion, (int) indexes[row], row);
            }
        }
    }

    /** Returns whether all entries had been converted. */
    private static boolean copy(Object[] entries, long[] indexes, int from, int to, Object[] out) {
        boolean complete = true;
        for (int row = from; row < to; row++) {
            Object entry = entries[(int) indexes[row]];
            out[row] = entry;
            complete &= entry != null;
        }
        return complete;
    }

    private static boolean copy(Object[] entries, long[] indexes, int[] rows, int from, int to, Object[] out) {
        boolean complete = true;
        for (int i = from; i < to; i++) {
            int row = rows[i];
            Object entry = entries[(int) indexes[row]];
            out[row] = entry;
            complete &= entry != null;
        }
        return complete;
    }

    private Object entry(Conversion conversion, int index, int row) {
        if (objects[index] == null) {
            objects[index] = convert(conversion, index, row);
        }
        return objects[index];
    }

    Object convert(Conversion conversion, int index, int row) {
        Object value = conversion.value(row, raw[index], bytes);
        return raw.length <= MAX_INTERNED && value instanceof String text ? text.intern() : value;
    }
}
