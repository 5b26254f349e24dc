package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rondo.formats.row.BadValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** What the rows of a JSON file are. Those of an unusual shape are rewritten as objects, which the other classes read. */
public enum RowShape {
    OBJECTS,

    /** The objects that are the members of one object. Each gets its name as the member {@code _key}. */
    MEMBERS,

    /** Arrays, whose elements are the columns in their order. */
    ARRAYS;

    static final String KEY = "_key";
    private static final JsonFactory GENERATORS = new JsonFactory();

    /** The method of {@code Json} that reads such rows. */
    public String method() {
        return this == OBJECTS ? "rows" : name().toLowerCase(Locale.ROOT);
    }

    /** Reads the object whose start is the current token, and returns it with its key. */
    static byte[] withKey(JsonParser parser, String key) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonGenerator out = GENERATORS.createGenerator(text)) {
            out.writeStartObject();
            out.writeStringField(KEY, key);
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                out.writeFieldName(name);
                JsonObjects.copy(parser, out);
            }
            out.writeStringField(KEY, key); // again, since the object may have this name too, and the last counts
        }
        return text.toByteArray();
    }

    /**
     * Reads the array whose start is the current token, and returns it as an object. Throws {@link BadValue} after that,
     * if its length is wrong.
     *
     * @param names of its elements; empty to number as many as it has
     */
    static byte[] withNames(JsonParser parser, List<String> names) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        int count = 0;
        try (JsonGenerator out = GENERATORS.createGenerator(text)) {
            out.writeStartObject();
            for (; parser.nextToken() != JsonToken.END_ARRAY; count++) {
                out.writeFieldName(count < names.size() ? names.get(count) : "column" + (count + 1));
                JsonObjects.copy(parser, out);
            }
        }
        if (!names.isEmpty() && count != names.size()) {
            throw new BadValue(
                    "the array has " + count + " elements, and the record has " + names.size() + " components");
        }
        return text.toByteArray();
    }
}
