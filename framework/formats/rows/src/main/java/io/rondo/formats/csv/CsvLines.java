package io.rondo.formats.csv;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.file.ValueText;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.NumberStyle;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Writes the lines of one file. A field is written as it is, and then put in quotes if it needs them. */
final class CsvLines implements RowEncoding.RowByRow {
    private static final int FLUSH_BYTES = 1 << 14;

    /** A spreadsheet takes a cell that begins so for a formula. The last four are the same signs in full width. */
    private static final String FORMULA_STARTS = "=+-@\t\r\n\uFF1D\uFF0B\uFF0D\uFF20";

    private final RowType<?> type;
    private final ScalarType[] types;
    private final CsvSyntax syntax;
    private final byte delimiter;

    /** What is written for the delimiter, which may be longer. */
    private final byte[] delimiterBytes;

    private final byte[] nullText;
    private final byte[][] nullTexts;
    /** By field. */
    private final boolean[] decimalComma;

    /** By field; null for one that is not written in a pattern. */
    private final List<Function<Object, String>> printers = new ArrayList<>();

    private final boolean forSpreadsheets;
    /** Whether the dialect is one in which even a number or a time may need quotes. */
    private final boolean quotesNumbers;
    /** By byte: whether a field that contains it needs quotes. */
    private final boolean[] reserved = new boolean[256];

    private final OutputStream out;
    /** These two are null for UTF-8. */
    private final Writer recoded;

    private final CharsetEncoder encoder;
    private final ByteOutput lines = new ByteOutput(1024);

    /** Empty unless a reader would skip a row that equals it. */
    private byte[] headerLine = {};

    private boolean quotesAll;

    CsvLines(RowType<?> type, CsvOptions options, OutputStream out) {
        this.type = type;
        this.out = out;
        types = type.scalars("CSV").toArray(new ScalarType[0]);
        syntax = CsvSyntax.of(options);
        delimiter = (byte) options.delimiter();
        delimiterBytes = options.delimiterText().getBytes(StandardCharsets.UTF_8);
        nullTexts = options.nullBytes();
        nullText = nullTexts[0].length == 0 && needsQuotedNull()
                ? new byte[] {(byte) syntax.quote(), (byte) syntax.quote()}
                : nullTexts[0];
        NumberStyle numbers = ",".equals(options.text(CsvOption.DECIMAL)) ? NumberStyle.COMMA : NumberStyle.POINT;
        decimalComma = new boolean[types.length];
        for (int i = 0; i < types.length; i++) {
            printers.add(options.isOn(CsvOption.PATTERNS) ? types[i].printer().orElse(null) : null);
            decimalComma[i] = printers.get(i) == null && types[i].numberStyle(numbers) == NumberStyle.COMMA;
        }
        forSpreadsheets = options.isOn(CsvOption.SPREADSHEETS);
        quotesNumbers = nullText.length > 0
                || !options.others().isEmpty()
                || Character.isLetterOrDigit(delimiter)
                || ".-:+".indexOf(delimiter) >= 0;
        // A spreadsheet may cut a line at another delimiter than the file's.
        String special = forSpreadsheets ? "\r\n,;\t" : "\r\n";
        for (int i = 0; i < special.length(); i++) {
            reserved[special.charAt(i)] = true;
        }
        reserved['\\'] = syntax.escapes();
        reserved[delimiter] = true;
        for (byte each : delimiterBytes) {
            reserved[each & 0xFF] = true;
        }
        if (syntax.quote() != CsvSyntax.NONE) {
            reserved[syntax.quote()] = true;
        }
        String name = options.text(CsvOption.CHARSET);
        Charset charset = name == null ? StandardCharsets.UTF_8 : Charset.forName(name);
        encoder = charset.equals(StandardCharsets.UTF_8) ? null : charset.newEncoder();
        recoded = encoder == null ? null : new OutputStreamWriter(out, charset.newEncoder());
        if (forSpreadsheets && encoder == null) {
            lines.write(CsvHead.BYTE_ORDER_MARK, 0, CsvHead.BYTE_ORDER_MARK.length);
        }
        if (options.header()) {
            int start = lines.position;
            for (int i = 0; i < types.length; i++) {
                writeObject(type.fields().get(i).name(), i);
                endField(i);
            }
            headerLine = types.length > 1 ? Arrays.copyOfRange(lines.bytes, start, lines.position) : headerLine;
        }
    }

    /** Leaves out what precedes the rows. To be called before the first. */
    CsvLines withoutHead() {
        lines.position = 0;
        return this;
    }

    /** Most readers drop a blank line. In a column of text, the quotes would stand for the empty text. */
    private boolean needsQuotedNull() {
        return types.length == 1
                && syntax.quote() != CsvSyntax.NONE
                && types[0].kind() != ScalarType.Kind.STRING
                && types[0].kind() != ScalarType.Kind.BYTES;
    }

    @Override
    public void write(Column[] components, int row) throws IOException {
        int start = lines.position;
        writeFields(components, row);
        if (wrote(start, headerLine)) {
            lines.position = start;
            quotesAll = true;
            writeFields(components, row);
            quotesAll = false;
        }
        if (lines.position >= FLUSH_BYTES) {
            flush();
        }
    }

    @Override
    public boolean takesCompact() {
        return true;
    }

    private void writeFields(Column[] components, int row) {
        for (int i = 0; i < types.length; i++) {
            Column column = components[i];
            if (column.isNull(row)) {
                lines.write(nullText, 0, nullText.length);
            } else if (printers.get(i) != null) {
                writeInPattern(column.get(row, types[i].javaClass()), i);
            } else if (column.compact == Compact.TEXT && !forSpreadsheets && encoder == null) {
                int start = lines.position;
                lines.write(column.packed.bytes, column.start(row), column.length(row));
                endValue(start, i, false);
            } else if (column.compact != null && column.compact != Compact.TEXT && !quotesNumbers && !quotesAll) {
                ValueText.writeCompact(column, row, lines);
            } else if (column.numbers == null || column.compact != null) {
                writeObject(column.get(row, types[i].javaClass()), i);
            } else {
                writeNumber(column.numbers[row], i);
            }
            endField(i);
        }
    }

    private void endField(int field) {
        if (field == types.length - 1) {
            lines.writeByte('\n');
        } else if (delimiterBytes.length == 1) {
            lines.writeByte(delimiter);
        } else {
            lines.write(delimiterBytes, 0, delimiterBytes.length);
        }
    }

    private void writeNumber(long number, int field) {
        int start = lines.position;
        switch (types[field].kind()) {
            case BYTE, SHORT, INT, LONG -> ValueText.writeLong(number, lines);
            case DOUBLE -> ValueText.writeDouble(Double.longBitsToDouble(number), lines);
            case BOOLEAN -> ValueText.writeBoolean(number != 0, lines);
            default -> {
                writeObject(Column.box(number, types[field].javaClass()), field);
                return;
            }
        }
        if (quotesAll || quotesNumbers || decimalComma[field]) {
            endValue(start, field, true);
        }
    }

    private void writeInPattern(Object value, int field) {
        String text;
        try {
            text = printers.get(field).apply(value);
        } catch (BadValue e) {
            throw refusal(field, e.problem());
        }
        writeObject(text, field, value instanceof Number);
    }

    private void writeObject(Object value, int field) {
        writeObject(value, field, value instanceof Number);
    }

    private void writeObject(Object value, int field, boolean isNumber) {
        int start = lines.position;
        boolean formula = forSpreadsheets && !isNumber && isFormula(ScalarType.format(value));
        if (formula) {
            lines.writeByte('\'');
        }
        ValueText.write(value, lines);
        if (encoder != null && !encoder.canEncode(ScalarType.format(value))) {
            throw refusal(field, "the text has a character that " + encoder.charset() + " lacks");
        }
        if (formula) {
            quote(start, field);
        } else {
            endValue(start, field, isNumber);
        }
    }

    private static boolean isFormula(String text) {
        int first = 0;
        while (first < text.length() && text.charAt(first) == ' ') {
            first++;
        }
        return first < text.length() && FORMULA_STARTS.indexOf(text.charAt(first)) >= 0;
    }

    private void endValue(int start, int field, boolean isNumber) {
        for (int at = start; decimalComma[field] && isNumber && at < lines.position; at++) {
            lines.bytes[at] = lines.bytes[at] == '.' ? (byte) ',' : lines.bytes[at];
        }
        if (quotesAll || needsQuotes(start, field)) {
            quote(start, field);
        }
    }

    /**
     * Quotes also keep a text from being read as null, as padded or as a comment, and its start as a byte order mark
     * or as a binary file's.
     */
    private boolean needsQuotes(int start, int field) {
        byte[] bytes = lines.bytes;
        int end = lines.position;
        boolean found = start == end;
        for (int at = start; at < end; at++) {
            found |= reserved[bytes[at] & 0xFF];
        }
        for (byte[] text : nullTexts) {
            found |= wrote(start, text);
        }
        if (found) {
            return true;
        }
        byte first = bytes[start];
        return (first < 0 && end - start >= CsvHead.BYTE_ORDER_MARK.length && CsvHead.afterMark(bytes, start) > start)
                || (field == 0 && (first == 0 || first == syntax.comment()))
                || (syntax.trims() && (first == ' ' || bytes[end - 1] == ' '));
    }

    /** Whether the bytes from an index on are these. */
    private boolean wrote(int start, byte[] other) {
        return lines.position - start == other.length
                && Arrays.equals(lines.bytes, start, lines.position, other, 0, other.length);
    }

    private void quote(int start, int field) {
        byte[] text = Arrays.copyOfRange(lines.bytes, start, lines.position);
        lines.position = start;
        if (syntax.quote() == CsvSyntax.NONE) {
            writeBare(text, field);
            return;
        }
        lines.writeByte(syntax.quote());
        for (byte each : text) {
            if (each == syntax.quote() || (each == '\\' && syntax.escapes())) {
                lines.writeByte(syntax.escapes() ? '\\' : each);
            }
            lines.writeByte(each);
        }
        lines.writeByte(syntax.quote());
    }

    private void writeBare(byte[] text, int field) {
        for (byte each : text) {
            if (each != delimiter && each != '\n' && each != '\r' && (each != '\\' || !syntax.escapes())) {
                lines.writeByte(each);
            } else if (syntax.escapes()) {
                int control = "\t\n\r".indexOf(each);
                lines.writeByte('\\');
                lines.writeByte(control < 0 ? each : "tnr".charAt(control));
            } else {
                throw refusal(field, "the text has a delimiter or a line end, which needs quotes or backslash escapes");
            }
        }
    }

    private BadValue refusal(int field, String problem) {
        return new BadValue(problem).in(type.fields().get(field).name());
    }

    private void flush() throws IOException {
        if (recoded == null) {
            out.write(lines.bytes, 0, lines.position);
        } else {
            recoded.write(new String(lines.bytes, 0, lines.position, StandardCharsets.UTF_8));
        }
        lines.position = 0;
    }

    @Override
    public void finish() throws IOException {
        flush();
        if (recoded != null) {
            recoded.flush();
        }
    }
}
