package io.rondo.formats.csv;

import java.io.IOException;
import java.io.InputStream;
import java.util.stream.Stream;

/**
 * A text with {@link #SEPARATOR} between fields of fixed widths. A short line gets the separators that it lacks. Text
 * after the last field becomes one more, and so makes a bad row.
 */
final class FixedWidths extends RewrittenText {
    private final int[] widths;
    private final boolean utf8;
    private int field;

    /** The characters that the field has so far. */
    private int taken;

    /** The bytes that remain of the current character. */
    private int pending;

    /** @param widths with commas between them */
    FixedWidths(InputStream in, String widths, boolean utf8) {
        super(in);
        this.widths =
                Stream.of(widths.split(",", -1)).mapToInt(Integer::parseInt).toArray();
        this.utf8 = utf8;
    }

    @Override
    public int read() throws IOException {
        passByteOrderMark();
        boolean full = pending == 0 && field < widths.length && taken == widths[field];
        while (full && field == widths.length - 1 && peek(0) == ' ') {
            pass(1);
        }
        int next = peek(0);
        boolean endsLine = next < 0 || next == '\n' || (next == '\r' && peek(1) == '\n');
        if (endsLine ? field + taken > 0 && field < widths.length - 1 : full) {
            field++;
            taken = 0;
            return SEPARATOR;
        } else if (next == '\n') {
            field = 0;
            taken = 0;
        } else if (pending > 0) {
            pending--;
        } else if (!endsLine) {
            taken++;
            pending = !utf8 || next < 0xC2 ? 0 : next < 0xE0 ? 1 : next < 0xF0 ? 2 : 3;
        }
        pass(next < 0 ? 0 : 1);
        return next;
    }
}
