package io.rondo.formats.json;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.batch.Compact;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.file.ValueText;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;

/** Writes the lines of one file. A string is written as it is, and then left to Jackson if it needs escapes. */
final class JsonLines implements RowEncoding.RowByRow {
    private static final int FLUSH_BYTES = 1 << 14;
    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

    private final RowType.Field[] fields;
    private final boolean[] documents;
    private final byte[][] starts;
    private final Map<RowType<?>, byte[][]> nestedStarts = new IdentityHashMap<>();
    private final EmbeddedJson embedded = new EmbeddedJson();
    private final boolean nullForNonFinite;
    private final OutputStream out;
    private final ByteOutput lines = new ByteOutput(1024);

    JsonLines(RowType<?> type, boolean nullForNonFinite, OutputStream out) {
        this.nullForNonFinite = nullForNonFinite;
        this.out = out;
        fields = type.fields().toArray(new RowType.Field[0]);
        starts = startsOfMembers(type);
        documents = new boolean[fields.length];
        for (int i = 0; i < fields.length; i++) {
            documents[i] = fields[i].type() instanceof ScalarType scalar && scalar.isDocument();
        }
    }

    /** What precedes the value of each field. */
    private static byte[][] startsOfMembers(RowType<?> type) {
        byte[][] all = new byte[type.fields().size()][];
        Arrays.setAll(all, field -> {
            char[] name = JsonStringEncoder.getInstance()
                    .quoteAsString(type.fields().get(field).name());
            return ((field == 0 ? "\"" : ",\"") + new String(name) + "\":").getBytes(StandardCharsets.UTF_8);
        });
        return all;
    }

    @Override
    public void write(Column[] components, int row) throws IOException {
        lines.writeByte('{');
        for (int i = 0; i < fields.length; i++) {
            lines.write(starts[i], 0, starts[i].length);
            try {
                writeField(components[i], row, i);
            } catch (BadValue e) {
                throw e.in(fields[i].name());
            }
        }
        lines.writeByte('}');
        lines.writeByte('\n');
        if (lines.position >= FLUSH_BYTES) {
            finish();
        }
    }

    private void writeField(Column column, int row, int field) {
        if (column.isNull(row)) {
            lines.write(NULL, 0, NULL.length);
        } else if (column.numbers == null || documents[field]) {
            value(fields[field].type(), column.get(row, Object.class));
        } else if (column.compact == null) {
            number((ScalarType) fields[field].type(), column.numbers[row]);
        } else if (column.compact == Compact.TEXT) {
            int start = beginString();
            lines.write(column.packed.bytes, column.start(row), column.length(row));
            endString(start);
        } else if (column.compact == Compact.DECIMAL) {
            ValueText.writeCompact(column, row, lines);
        } else {
            lines.writeByte('"');
            ValueText.writeCompact(column, row, lines);
            lines.writeByte('"');
        }
    }

    @Override
    public boolean takesCompact() {
        return true;
    }

    @Override
    public void finish() throws IOException {
        out.write(lines.bytes, 0, lines.position);
        lines.discard();
    }

    private int beginString() {
        lines.writeByte('"');
        return lines.position;
    }

    private void endString(int start) {
        byte[] bytes = lines.bytes;
        boolean escapes = false;
        int signs = 0;
        for (int at = start; at < lines.position; at++) {
            int each = bytes[at];
            escapes |= (each & 0xFF) < ' ' || each == '"' || each == '\\';
            signs |= each;
        }
        if (escapes || (signs < 0 && !Utf8.isValid(bytes, start, lines.position))) {
            String text = Utf8.decode(bytes, start, lines.position - start);
            StoredValues.requireUnicode(text);
            byte[] escaped = JsonStringEncoder.getInstance().quoteAsUTF8(text);
            lines.position = start;
            lines.write(escaped, 0, escaped.length);
        }
        lines.writeByte('"');
    }

    private void string(Object value) {
        int start = beginString();
        ValueText.writeUnicode(value, lines);
        endString(start);
    }

    private void value(ColumnType type, Object value) {
        if (value == null) {
            lines.write(NULL, 0, NULL.length);
        } else if (type instanceof ScalarType scalar && scalar.isDocument()) {
            // Reading checks the text, and drops its white space.
            ValueText.writeUnicode(String.valueOf(embedded.read((String) value, scalar)), lines);
        } else if (type instanceof ScalarType scalar) {
            switch (scalar.kind()) {
                case BOOLEAN, BYTE, SHORT, INT, LONG, FLOAT, DOUBLE -> number(scalar, Column.number(value));
                case DECIMAL -> ValueText.write(value, lines);
                default -> string(value);
            }
        } else if (type instanceof ListType list) {
            char sign = '[';
            for (Object element : list.elements(value)) {
                lines.writeByte(sign);
                value(list.element(), element);
                sign = ',';
            }
            end(sign, ']');
        } else if (type instanceof MapType map) {
            char sign = '{';
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                lines.writeByte(sign);
                string(MapType.keyOf(entry));
                lines.writeByte(':');
                value(map.value(), entry.getValue());
                sign = ',';
            }
            end(sign, '}');
        } else {
            record((RowType<?>) type, value);
        }
    }

    /** @param sign what would precede a further element, which is the opening bracket if there was none */
    private void end(char sign, char closing) {
        if (sign != ',') {
            lines.writeByte(sign);
        }
        lines.writeByte(closing);
    }

    private void record(RowType<?> type, Object row) {
        byte[][] members = nestedStarts.computeIfAbsent(type, JsonLines::startsOfMembers);
        lines.writeByte('{');
        for (int i = 0; i < members.length; i++) {
            RowType.Field field = type.fields().get(i);
            lines.write(members[i], 0, members[i].length);
            try {
                value(field.type(), type.get(row, i));
            } catch (BadValue e) {
                throw e.in(field.name());
            }
        }
        lines.writeByte('}');
    }

    /** Writes an element of {@link Column#numbers}. */
    private void number(ScalarType type, long number) {
        switch (type.kind()) {
            case BOOLEAN -> ValueText.writeBoolean(number != 0, lines);
            case BYTE, SHORT, INT, LONG -> ValueText.writeLong(number, lines);
            case FLOAT -> writeFloat(Float.intBitsToFloat((int) number));
            case DOUBLE -> writeDouble(Double.longBitsToDouble(number));
            default -> string(Column.box(number, type.javaClass()));
        }
    }

    private void writeFloat(float value) {
        if (Float.isFinite(value)) {
            ValueText.write(value, lines);
        } else {
            writeDouble(value);
        }
    }

    private void writeDouble(double value) {
        if (Double.isFinite(value)) {
            ValueText.writeDouble(value, lines);
        } else if (nullForNonFinite) {
            lines.write(NULL, 0, NULL.length);
        } else {
            string(value);
        }
    }
}
