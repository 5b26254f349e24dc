package io.rondo.formats.csv;

import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.file.ValueText;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.plan.batch.Column;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** Writes the lines of one file. A field is written as it is, and then put in quotes if it needs them. */
final class CsvLines implements RowEncoding.RowByRow {
    private static final int FLUSH_BYTES = 1 << 14;
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final ScalarType[] types;
    private final byte delimiter;
    private final byte[] nullText;
    /** Whether the dialect is one in which even a number may need quotes. */
    private final boolean quotesNumbers;
    /** By byte: whether a field that contains it needs quotes. */
    private final boolean[] reserved = new boolean[256];

    private final OutputStream out;
    private final ByteOutput lines = new ByteOutput(1024);

    CsvLines(RowType<?> type, CsvOptions options, OutputStream out) {
        this.types = type.scalars("CSV").toArray(new ScalarType[0]);
        this.delimiter = (byte) options.delimiter();
        this.nullText = StoredValues.bytes(options.nullText());
        this.quotesNumbers =
                nullText.length > 0 || Character.isLetterOrDigit(delimiter) || delimiter == '.' || delimiter == '-';
        this.out = out;
        for (int each : new int[] {delimiter, '"', '\r', '\n'}) {
            reserved[each] = true;
        }
        if (options.header()) {
            for (int i = 0; i < types.length; i++) {
                writeText(type.fields().get(i).name(), i);
                endField(i);
            }
        }
    }

    @Override
    public void write(Column[] components, int row) throws IOException {
        for (int i = 0; i < types.length; i++) {
            Column column = components[i];
            if (column.isNull(row)) {
                lines.write(nullText, 0, nullText.length);
            } else if (column.numbers == null) {
                writeText(column.objects[row], i);
            } else {
                writeNumber(column.numbers[row], i);
            }
            endField(i);
        }
        if (lines.position >= FLUSH_BYTES) {
            flush();
        }
    }

    private void endField(int field) {
        lines.writeByte(field == types.length - 1 ? '\n' : delimiter);
    }

    private void writeNumber(long number, int field) {
        int start = lines.position;
        switch (types[field].kind()) {
            case BYTE, SHORT, INT, LONG -> ValueText.writeLong(number, lines);
            case DOUBLE -> ValueText.writeDouble(Double.longBitsToDouble(number), lines);
            default -> {
                writeText(Column.box(number, types[field].javaClass()), field);
                return;
            }
        }
        if (quotesNumbers && needsQuotes(start, field)) {
            quote(start);
        }
    }

    private void writeText(Object value, int field) {
        int start = lines.position;
        ValueText.write(value, lines);
        if (needsQuotes(start, field)) {
            quote(start);
        }
    }

    /** Quotes also keep a text from being read as null, or its start as a byte order mark or as a binary file's. */
    private boolean needsQuotes(int start, int field) {
        byte[] bytes = lines.bytes;
        int length = lines.position - start;
        boolean found = false;
        for (int at = start; at < start + length; at++) {
            found |= reserved[bytes[at] & 0xFF];
        }
        return found
                || length == 0
                || (length == nullText.length && begins(start, nullText))
                || (length >= BYTE_ORDER_MARK.length && bytes[start] < 0 && begins(start, BYTE_ORDER_MARK))
                || (field == 0 && bytes[start] == 0);
    }

    private boolean begins(int start, byte[] prefix) {
        return Arrays.equals(lines.bytes, start, start + prefix.length, prefix, 0, prefix.length);
    }

    private void quote(int start) {
        byte[] text = Arrays.copyOfRange(lines.bytes, start, lines.position);
        lines.position = start;
        lines.writeByte('"');
        for (byte each : text) {
            if (each == '"') {
                lines.writeByte('"');
            }
            lines.writeByte(each);
        }
        lines.writeByte('"');
    }

    private void flush() throws IOException {
        out.write(lines.bytes, 0, lines.position);
        lines.position = 0;
    }

    @Override
    public void finish() throws IOException {
        flush();
    }
}
