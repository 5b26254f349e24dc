package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.rondo.api.codec.ByteView;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.file.LineRows;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads a slice of JSON lines. Members that the record does not name are skipped, and missing ones are null. */
final class JsonRows<R> extends LineRows<R> {
    private static final String ONE_A_LINE = "Each line must be one whole object; jq -c converts other JSON";
    private static final Object MISSING = new Object();

    // Python writes NaN without quotes. Strings need no limit, since the line is in memory already.
    private final JsonFactory parsers = new JsonFactoryBuilder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();
    private final RowType<R> rows;

    JsonRows(InputFile file, FileSlice slice, RowType<R> rows) throws IOException {
        super(file, slice);
        this.rows = rows;
    }

    @Override
    protected R parse(ByteView line) throws IOException {
        try (JsonParser parser = parsers.createParser(line.bytes, line.offset, line.length)) {
            if (parser.nextToken() == null) {
                return null;
            }
            if (!parser.isExpectedStartObjectToken()) {
                throw new BadValue("the line is no object. " + ONE_A_LINE);
            }
            R row = record(parser, rows);
            if (parser.nextToken() != null) {
                throw new BadValue("the line goes on after its object. " + ONE_A_LINE);
            }
            return row;
        } catch (JsonProcessingException e) {
            throw new BadValue(
                    e.getOriginalMessage().replaceFirst(" \\([^(]*\\[Source: .*", "") + ". " + ONE_A_LINE, e);
        }
    }

    private static <T> T record(JsonParser parser, RowType<T> type) throws IOException {
        Object[] values = new Object[type.fields().size()];
        Arrays.fill(values, MISSING);
        boolean[] exact = new boolean[values.length];
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            int index = type.fieldOf(name);
            boolean equalName = index >= 0 && type.fields().get(index).name().equals(name);
            if (index < 0 || (exact[index] && !equalName)) {
                parser.skipChildren();
                continue;
            }
            exact[index] = equalName;
            int depth = parser.getParsingContext().getNestingDepth()
                    - (parser.currentToken().isStructStart() ? 1 : 0);
            try {
                values[index] = value(parser, type.fields().get(index).type());
            } catch (BadValue e) {
                // A later member may replace this one, as id does ID.
                values[index] = e.in(name);
                while (parser.getParsingContext().getNestingDepth() > depth) {
                    parser.nextToken();
                }
            }
        }
        for (int i = 0; i < values.length; i++) {
            if (values[i] == MISSING) {
                values[i] = type.absent(i);
            } else if (values[i] instanceof BadValue bad) {
                throw bad;
            }
        }
        return type.create(values);
    }

    private static Object value(JsonParser parser, ColumnType type) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return null;
        } else if (token.isScalarValue() && type instanceof ScalarType scalar) {
            return token == JsonToken.VALUE_NUMBER_INT && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER
                    ? scalar.fromLong(parser.getLongValue())
                    : scalar.parse(parser.getText());
        } else if (token == JsonToken.START_OBJECT && type instanceof RowType<?> nested) {
            return record(parser, nested);
        } else if (token == JsonToken.START_OBJECT && type instanceof MapType map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                parser.nextToken();
                entries.put(map.key().parse(key), value(parser, map.value()));
            }
            return entries;
        } else if (token == JsonToken.START_ARRAY && type instanceof ListType list) {
            List<Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(parser, list.element()));
            }
            return list.create(elements);
        }
        throw BadValue.mismatch(
                token.isScalarValue() ? "a single value" : token == JsonToken.START_ARRAY ? "an array" : "an object",
                type);
    }
}
