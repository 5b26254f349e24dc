package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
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
import java.util.Map;

/** Writes the lines of one file. */
final class JsonLines implements RowEncoding.RowByRow {
    private static final int MAX_DOUBLE_CHARS = 32;

    private final RowType.Field[] fields;
    private final boolean[] documents;
    private final EmbeddedJson embedded = new EmbeddedJson();
    private final boolean nullForNonFinite;
    private final JsonGenerator json;
    private final ByteOutput text = new ByteOutput(64);
    private final char[] digits = new char[MAX_DOUBLE_CHARS];

    JsonLines(RowType<?> type, boolean nullForNonFinite, OutputStream out) throws IOException {
        this.nullForNonFinite = nullForNonFinite;
        fields = type.fields().toArray(new RowType.Field[0]);
        documents = new boolean[fields.length];
        for (int i = 0; i < fields.length; i++) {
            documents[i] = fields[i].type() instanceof ScalarType scalar && scalar.isDocument();
        }
        json = new JsonFactory().createGenerator(out).setRootValueSeparator(null);
    }

    @Override
    public void write(Column[] components, int row) throws IOException {
        json.writeStartObject();
        for (int i = 0; i < fields.length; i++) {
            Column column = components[i];
            json.writeFieldName(fields[i].name());
            try {
                if (!documents[i] && isUnicodeText(column, row)) {
                    json.writeUTF8String(column.packed.bytes, column.start(row), column.length(row));
                } else if (column.numbers == null || column.compact != null) {
                    value(fields[i].type(), column.get(row, Object.class));
                } else if (column.isNull(row)) {
                    json.writeNull();
                } else {
                    number((ScalarType) fields[i].type(), column.numbers[row]);
                }
            } catch (BadValue e) {
                throw e.in(fields[i].name());
            }
        }
        json.writeEndObject();
        json.writeRaw('\n');
    }

    private static boolean isUnicodeText(Column column, int row) {
        return column.compact == Compact.TEXT
                && !column.isNull(row)
                && Utf8.isValid(column.packed.bytes, column.start(row), column.start(row) + column.length(row));
    }

    @Override
    public boolean takesCompact() {
        return true;
    }

    @Override
    public void finish() throws IOException {
        json.close();
    }

    private void value(ColumnType type, Object value) throws IOException {
        if (value == null) {
            json.writeNull();
        } else if (type instanceof ScalarType scalar && scalar.isDocument()) {
            // Reading checks the text, and drops its white space.
            String line = String.valueOf(embedded.read((String) value, scalar));
            StoredValues.requireUnicode(line);
            json.writeRawValue(line);
        } else if (type instanceof ScalarType scalar) {
            scalar(scalar, value);
        } else if (type instanceof ListType list) {
            json.writeStartArray();
            for (Object element : list.elements(value)) {
                value(list.element(), element);
            }
            json.writeEndArray();
        } else if (type instanceof MapType map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                json.writeFieldName(ScalarType.format(MapType.keyOf(entry)));
                value(map.value(), entry.getValue());
            }
            json.writeEndObject();
        } else {
            record((RowType<?>) type, value);
        }
    }

    private void record(RowType<?> type, Object row) throws IOException {
        json.writeStartObject();
        for (int i = 0; i < type.fields().size(); i++) {
            RowType.Field field = type.fields().get(i);
            json.writeFieldName(field.name());
            try {
                value(field.type(), type.get(row, i));
            } catch (BadValue e) {
                throw e.in(field.name());
            }
        }
        json.writeEndObject();
    }

    /** Writes an element of {@link Column#numbers}. */
    private void number(ScalarType type, long number) throws IOException {
        switch (type.kind()) {
            case BYTE, SHORT, INT, LONG -> json.writeNumber(number);
            case DOUBLE -> writeDouble(Double.longBitsToDouble(number));
            default -> scalar(type, Column.box(number, type.javaClass()));
        }
    }

    private void scalar(ScalarType type, Object value) throws IOException {
        switch (type.kind()) {
            case BOOLEAN -> json.writeBoolean((Boolean) value);
            case BYTE, SHORT, INT, LONG -> json.writeNumber(((Number) value).longValue());
            case FLOAT -> writeFloat((Float) value);
            case DOUBLE -> writeDouble((Double) value);
            case DECIMAL -> json.writeNumber(ScalarType.format(value));
            default -> {
                text.position = 0;
                ValueText.writeUnicode(value, text);
                json.writeUTF8String(text.bytes, 0, text.position);
            }
        }
    }

    private void writeFloat(float value) throws IOException {
        if (Float.isFinite(value)) {
            json.writeNumber(value);
        } else {
            writeDouble(value);
        }
    }

    private void writeDouble(double value) throws IOException {
        if (!Double.isFinite(value)) {
            json.writeString(nullForNonFinite ? null : Double.toString(value));
            return;
        }
        text.position = 0;
        ValueText.writeDouble(value, text);
        for (int i = 0; i < text.position; i++) {
            digits[i] = (char) text.bytes[i];
        }
        json.writeNumber(digits, 0, text.position);
    }
}
