package io.rondo.formats.csv;

import io.rondo.api.codec.ByteView;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.bytes.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The fields of one row, as ranges of bytes. Only those that the record names become objects. */
final class CsvFields {
    /** A long with so many digits is exact as a double, and so its quotient by a power of ten is rounded correctly. */
    private static final int EXACT_DIGITS = 15;

    private static final double[] POWERS_OF_TEN = {
        1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15
    };

    private final byte delimiter;
    private final byte[] nullText;
    private byte[] bytes;
    private int[] starts = new int[16];
    private int[] ends = new int[16];
    private boolean[] quoted = new boolean[16];
    private int count;

    CsvFields(CsvOptions options) {
        delimiter = (byte) options.delimiter();
        nullText = options.nullText().getBytes(StandardCharsets.UTF_8);
    }

    /** Cuts a line at its delimiters, without a copy. Returns false, and has no fields, if the line has a quote. */
    boolean cut(ByteView line) {
        byte[] source = line.bytes;
        int start = line.offset;
        int end = start + line.length;
        count = 0;
        for (int i = start; i < end; i++) {
            if (source[i] == delimiter) {
                add(start, i, false);
                start = i + 1;
            } else if (source[i] == '"') {
                count = 0;
                return false;
            }
        }
        add(start, end, false);
        within(source);
        return true;
    }

    void add(int start, int end, boolean inQuotes) {
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, 2 * count);
            ends = Arrays.copyOf(ends, 2 * count);
            quoted = Arrays.copyOf(quoted, 2 * count);
        }
        starts[count] = start;
        ends[count] = end;
        quoted[count++] = inQuotes;
    }

    /** Sets the array that the ranges refer to. */
    void within(byte[] source) {
        bytes = source;
    }

    int count() {
        return count;
    }

    String text(int field) {
        return Utf8.decode(bytes, starts[field], ends[field] - starts[field]);
    }

    Object value(int field, ScalarType type) {
        int start = starts[field];
        int end = ends[field];
        if (end - start == nullText.length
                && !quoted[field]
                && Arrays.equals(bytes, start, end, nullText, 0, nullText.length)) {
            return null;
        }
        ScalarType.Kind kind = type.kind();
        if (kind == ScalarType.Kind.STRING) {
            return text(field);
        } else if (start == end && kind != ScalarType.Kind.BYTES) {
            return null;
        }
        boolean numeric = kind == ScalarType.Kind.LONG || kind == ScalarType.Kind.INT || kind == ScalarType.Kind.DOUBLE;
        Object number = numeric ? plainNumber(start, end, type) : null;
        return number != null ? number : type.parse(text(field));
    }

    /** Reads a number such as -12.5 without making a String; null if it has another form. */
    private Object plainNumber(int start, int end, ScalarType type) {
        boolean negative = bytes[start] == '-';
        int first = negative ? start + 1 : start;
        if (first == end || end - first > EXACT_DIGITS) {
            return null;
        }
        long digits = 0;
        int decimals = -1;
        for (int i = first; i < end; i++) {
            int digit = bytes[i] - '0';
            if (digit >= 0 && digit <= 9) {
                digits = digits * 10 + digit;
            } else if (bytes[i] == '.' && decimals < 0 && i > first) {
                decimals = end - i - 1;
            } else {
                return null;
            }
        }
        if (type.kind() == ScalarType.Kind.DOUBLE) {
            double magnitude = digits / POWERS_OF_TEN[Math.max(0, decimals)];
            return negative ? -magnitude : magnitude;
        }
        return decimals < 0 ? type.fromLong(negative ? -digits : digits) : null;
    }
}
