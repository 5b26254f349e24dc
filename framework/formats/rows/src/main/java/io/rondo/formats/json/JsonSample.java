package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.rondo.formats.row.BadValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The first rows of a JSON file, read without a record class.
 *
 * @param shape in words, such as "an array"
 * @param rowShape what its rows are
 * @param members the path to the rows, if the file is one object around an array of objects; otherwise empty
 * @param rows their values are null, Boolean, Long, BigInteger, BigDecimal, a Double that is not finite, String, List
 *     and Map
 * @param badRows how many rows among them were left out
 */
public record JsonSample(
        String shape, RowShape rowShape, List<String> members, List<Map<String, Object>> rows, int badRows) {
    /** An object that is longer than this is taken for the only one of its file. */
    private static final long ENVELOPE_BYTES = 1 << 22;

    private static final int MAX_DEPTH = 4;
    private static final int MAX_BAD_ROWS = 1000;

    /** Of rows that are objects. */
    public JsonSample(String shape, List<String> members, List<Map<String, Object>> rows, int badRows) {
        this(shape, RowShape.OBJECTS, members, rows, badRows);
    }

    /** Leaves bad rows out. Throws {@link BadValue} if there are only such rows. */
    public static JsonSample of(JsonFile file, int maxRows) throws IOException {
        JsonFactory parsers = JsonText.parsers();
        RowShape rowShape;
        try (JsonParser parser = parsers.createParser(new RecordedText(new JsonText(file)))) {
            rowShape = rowShape(parser);
        }
        List<String> members;
        boolean array;
        try (JsonParser parser = parsers.createParser(new RecordedText(new JsonText(file)))) {
            array = begins(parser, JsonToken.START_ARRAY);
            members = rowShape == RowShape.OBJECTS && parser.currentToken() == JsonToken.START_OBJECT
                    ? envelope(parser)
                    : List.of();
        }
        boolean lines = rowShape == RowShape.OBJECTS && members.isEmpty() && new JsonHead(file, parsers).hasLines();
        String shape =
                switch (rowShape) {
                    case MEMBERS -> "an object with a row for each member";
                    case ARRAYS -> "an array for each row";
                    case OBJECTS ->
                        !members.isEmpty()
                                ? "an array below " + String.join(".", members)
                                : lines ? "one object a line" : array ? "an array" : "objects one after the other";
                };
        try (JsonRows source = lines
                ? new LineRows(file.whole(), parsers)
                : new DocumentRows(file, members, rowShape, List.of(), parsers)) {
            List<BadValue> problems = new ArrayList<>();
            List<Map<String, Object>> rows = firstRows(source, maxRows, problems);
            return new JsonSample(shape, rowShape, members, rows, problems.size());
        }
    }

    private static RowShape rowShape(JsonParser parser) throws IOException {
        try {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                return hasLikeMembers(parser) ? RowShape.MEMBERS : RowShape.OBJECTS;
            } else if (parser.currentToken() != JsonToken.START_ARRAY || parser.nextToken() == JsonToken.START_OBJECT) {
                return RowShape.OBJECTS;
            }
            boolean nested = parser.currentToken() == JsonToken.START_ARRAY;
            while (!nested && isNearStart(parser) && !parser.getParsingContext().inRoot()) {
                parser.nextToken();
            }
            return nested || parser.nextToken() == JsonToken.START_ARRAY ? RowShape.ARRAYS : RowShape.OBJECTS;
        } catch (JsonProcessingException e) {
            return RowShape.OBJECTS; // the reader of the rows says what is wrong
        }
    }

    /**
     * Whether the object that has just begun is the file's only one, and has several members that are all objects with
     * much the same names. Those of pandas, which are numbers from 0, stand for columns.
     */
    private static boolean hasLikeMembers(JsonParser parser) throws IOException {
        Set<String> known = new HashSet<>();
        int count = 0;
        for (; isNearStart(parser) && parser.nextFieldName() != null; count++) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return false;
            }
            List<String> names = new ArrayList<>();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                names.add(name);
                parser.nextToken();
                parser.skipChildren();
            }
            if (names.indexOf("0") == 0
                    || (count > 0 && 2 * names.stream().filter(known::contains).count() < names.size())) {
                return false;
            }
            known.addAll(names);
        }
        return count > 1 && !known.isEmpty() && (!isNearStart(parser) || parser.nextToken() == null);
    }

    private static boolean begins(JsonParser parser, JsonToken token) throws IOException {
        try {
            return parser.nextToken() == token;
        } catch (JsonProcessingException e) {
            return false; // the reader of the rows says what is wrong
        }
    }

    /** The path of the array with the most objects, if the object that has just begun is the file's only one. */
    private static List<String> envelope(JsonParser parser) throws IOException {
        Map<List<String>, Integer> counts = new LinkedHashMap<>();
        try {
            if (countObjects(parser, List.of(), counts) && parser.nextToken() != null) {
                return List.of();
            }
        } catch (JsonProcessingException e) {
            return List.of();
        }
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(List.of());
    }

    /** Returns false if it has stopped before the object's end. */
    private static boolean countObjects(JsonParser parser, List<String> path, Map<List<String>, Integer> counts)
            throws IOException {
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            List<String> inner = new ArrayList<>(path);
            inner.add(name);
            JsonToken token = parser.nextToken();
            if (token == JsonToken.START_ARRAY) {
                while (isNearStart(parser) && parser.nextToken() != JsonToken.END_ARRAY) {
                    if (parser.currentToken() == JsonToken.START_OBJECT) {
                        counts.merge(inner, 1, Integer::sum);
                    }
                    parser.skipChildren();
                }
            } else if (token == JsonToken.START_OBJECT && inner.size() < MAX_DEPTH) {
                var unused = countObjects(parser, inner, counts);
            } else {
                parser.skipChildren();
            }
            if (!isNearStart(parser)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNearStart(JsonParser parser) {
        return parser.currentLocation().getByteOffset() < ENVELOPE_BYTES;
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
