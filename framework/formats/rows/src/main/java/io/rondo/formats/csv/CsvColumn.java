package io.rondo.formats.csv;

import io.rondo.formats.file.BadRow;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.text.TextColumn;
import io.rondo.plan.batch.Column;
import io.rondo.plan.bytes.ByteScan;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Parses the fields of one column of a file. It knows nulls and quotes, and leaves the rest to a TextColumn. */
final class CsvColumn {
    private final CsvScanner scanner;
    private final int position;
    private final boolean last;
    private final byte[] nullText;
    private final boolean hasEmptyValue;
    private final Column column;
    private final TextColumn values;
    private byte[] unescaped = {};

    /** @param position the number of the column among the {@code width} of the file */
    CsvColumn(CsvScanner scanner, int position, int width, CsvOptions options, ScalarType type, Column column) {
        this.scanner = scanner;
        this.position = position;
        this.column = column;
        last = position == width - 1;
        nullText = options.nullText().getBytes(StandardCharsets.UTF_8);
        hasEmptyValue = type.kind() == ScalarType.Kind.STRING || type.kind() == ScalarType.Kind.BYTES;
        values = new TextColumn(type, column, width);
    }

    /** Fills the column for some rows of the scanner's batch, up to the first that is a {@link BadRow}. */
    void parse(byte[] bytes, int[] rows, int count) {
        column.nulls = null;
        for (int i = 0; i < count; i++) {
            try {
                parse(bytes, rows[i]);
            } catch (BadValue e) {
                throw new BadRow(rows[i], e);
            }
        }
    }

    private void parse(byte[] text, int row) {
        byte[] bytes = text;
        int start = scanner.start(row, position);
        int end = last ? scanner.end(row) : scanner.end(row, position);
        if (bytes[start] == CsvScanner.QUOTE) {
            start++;
            end--;
            if (scanner.hasDoubledQuotes() && ByteScan.indexOf((char) CsvScanner.QUOTE, bytes, start, end) >= 0) {
                if (unescaped.length < end - start + TextColumn.PADDING) {
                    unescaped = new byte[end - start + TextColumn.PADDING];
                }
                end = unescape(bytes, start, end, unescaped);
                start = 0;
                bytes = unescaped;
            }
        } else if (end - start == nullText.length && Arrays.equals(bytes, start, end, nullText, 0, nullText.length)) {
            column.set(row, null);
            return;
        }
        if (start == end && !hasEmptyValue) {
            column.set(row, null);
        } else {
            values.set(row, bytes, start, end);
        }
    }

    /** Copies what is between a field's quotes, with one quote for each pair. Returns the length of the copy. */
    static int unescape(byte[] bytes, int start, int end, byte[] target) {
        int length = 0;
        for (int at = start; at < end; at += bytes[at] == CsvScanner.QUOTE ? 2 : 1) {
            target[length++] = bytes[at];
        }
        return length;
    }
}
