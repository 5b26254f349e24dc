package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** Writes each record as a JSON object on a line. */
public record JsonEncoding() implements RowEncoding {
    @Override
    public String format() {
        return "JSON";
    }

    @Override
    public RowEncoding.Rows open(RowType<?> type, OutputStream out) throws IOException {
        JsonGenerator json = new JsonFactory().createGenerator(out).setRootValueSeparator(null);
        return new RowEncoding.Rows() {
            @Override
            public void write(Object row) throws IOException {
                value(json, type, row);
                json.writeRaw('\n');
            }

            @Override
            public void finish() throws IOException {
                json.close();
            }
        };
    }

    private static void value(JsonGenerator json, ColumnType type, Object value) throws IOException {
        if (value == null) {
            json.writeNull();
        } else if (type instanceof ScalarType scalar) {
            scalar(json, scalar, value);
        } else if (type instanceof ListType list) {
            json.writeStartArray();
            for (Object element : list.elements(value)) {
                value(json, list.element(), element);
            }
            json.writeEndArray();
        } else if (type instanceof MapType map) {
            json.writeStartObject();
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                json.writeFieldName(ScalarType.format(MapType.keyOf(entry)));
                value(json, map.value(), entry.getValue());
            }
            json.writeEndObject();
        } else {
            record(json, (RowType<?>) type, value);
        }
    }

    private static void record(JsonGenerator json, RowType<?> type, Object row) throws IOException {
        json.writeStartObject();
        for (int i = 0; i < type.fields().size(); i++) {
            RowType.Field field = type.fields().get(i);
            json.writeFieldName(field.name());
            try {
                value(json, field.type(), type.get(row, i));
            } catch (BadValue e) {
                throw e.in(field.name());
            }
        }
        json.writeEndObject();
    }

    private static void scalar(JsonGenerator json, ScalarType type, Object value) throws IOException {
        switch (type.kind()) {
            case BOOLEAN -> json.writeBoolean((Boolean) value);
            case BYTE, SHORT, INT, LONG -> json.writeNumber(((Number) value).longValue());
            case FLOAT -> json.writeNumber((Float) value);
            case DOUBLE -> json.writeNumber((Double) value);
            case DECIMAL -> json.writeNumber(ScalarType.format(value));
            default -> {
                byte[] text = StoredValues.utf8(value);
                json.writeUTF8String(text, 0, text.length);
            }
        }
    }
}
