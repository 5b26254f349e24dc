package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rondo.formats.row.BadValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The first rows of a JSON file, read without a record class.
 *
 * @param shape in words, such as "an array"
 * @param rows their values are null, Boolean, Long, BigInteger, BigDecimal, a Double that is not finite, String, List
 *     and Map
 * @param badRows how many rows among them were left out
 */
public record JsonSample(String shape, List<Map<String, Object>> rows, int badRows) {
    private static final int MAX_BAD_ROWS = 1000;

    /** Leaves bad rows out. Throws {@link BadValue} if there are only such rows. */
    public static JsonSample of(JsonFile file, RowPlace place, int maxRows) throws IOException {
        JsonFactory parsers = JsonText.parsers();
        JsonHead head = new JsonHead(file, parsers);
        boolean lines = place.equals(RowPlace.TOP) && head.hasLines();
        String shape = switch (place.shape()) {
            case MEMBERS -> "an object with a row for each member";
            case ARRAYS -> "an array for each row";
            case OBJECTS ->
                !place.members().isEmpty()
                        ? "an array below " + place.path()
                        : lines ? "one object a line" : head.isArray() ? "an array" : "objects one after the other";
        };
        try (JsonRows source = lines
                ? new LineRows(file.whole(), parsers)
                : new DocumentRows(file, place.members(), place.shape(), List.of(), parsers)) {
            List<BadValue> problems = new ArrayList<>();
            List<Map<String, Object>> rows = firstRows(source, maxRows, problems);
            return new JsonSample(shape, rows, problems.size());
        }
    }

    private static List<Map<String, Object>> firstRows(JsonRows source, int maxRows, List<BadValue> problems)
            throws IOException {
        List<Map<String, Object>> rows = new ArrayList<>();
        Map<String, Object> current = new LinkedHashMap<>();
        while (rows.size() < maxRows && problems.size() < MAX_BAD_ROWS && source.nextBatch()) {
            for (boolean more = true; more && rows.size() < maxRows && problems.size() < MAX_BAD_ROWS; ) {
                try {
                    more = source.next(0, (parser, row) -> readInto(current, parser));
                    if (more) {
                        rows.add(new LinkedHashMap<>(current));
                    }
                } catch (BadValue e) {
                    problems.add(e);
                }
            }
        }
        if (rows.isEmpty() && !problems.isEmpty()) {
            throw problems.get(0);
        }
        return rows;
    }

    private static void readInto(Map<String, Object> object, JsonParser parser) throws IOException {
        object.clear();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            object.put(name, value(parser));
        }
    }

    private static Object value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> object = new LinkedHashMap<>();
                readInto(object, parser);
                yield object;
            }
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(value(parser));
                }
                yield elements;
            }
            case VALUE_NUMBER_INT ->
                parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? parser.getBigIntegerValue()
                        : (Object) parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> JsonObjects.fraction(parser);
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> parser.getText();
        };
    }
}
