package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.RowType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Reads a record, a list or a map from a text of JSON, such as a database's column. For one thread. */
public final class EmbeddedJson {
    private final JsonFactory parsers = JsonText.parsers();
    private final JsonObjects values = new JsonObjects(RowType.untyped(List.of()), new BitSet(), 1);

    /** Throws {@link BadValue} if the text is no JSON, or does not fit the type. */
    public Object read(String text, ColumnType type) {
        try (JsonParser parser = parsers.createParser(text)) {
            if (parser.nextToken() == null) {
                throw BadValue.mismatch("an empty text", type);
            }
            Object value = values.value(parser, type);
            if (parser.nextToken() != null) {
                throw BadValue.mismatch("more than one value of JSON", type);
            }
            return value;
        } catch (JsonProcessingException e) {
            throw JsonText.refusal(e, problem -> "the text is no JSON: " + problem);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A spelling that all equal documents share: members are sorted, and numbers go by value. Empty if the text is no JSON. */
    public Optional<String> canonical(String text) {
        try (JsonParser parser = parsers.createParser(text)) {
            String spelt = parser.nextToken() == null ? null : canonical(parser);
            return parser.nextToken() == null ? Optional.ofNullable(spelt) : Optional.empty();
        } catch (IOException noJson) {
            return Optional.empty();
        }
    }

    private static String canonical(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            Map<String, String> members = new TreeMap<>();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                members.put(name, Connectors.jsonString(name) + ":" + canonical(parser));
            }
            return "{" + String.join(",", members.values()) + "}";
        } else if (token == JsonToken.START_ARRAY) {
            StringJoiner elements = new StringJoiner(",", "[", "]");
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(canonical(parser));
            }
            return elements.toString();
        } else if (token.isNumeric() && JsonObjects.fraction(parser) instanceof BigDecimal number) {
            return number.stripTrailingZeros().toString();
        }
        return token == JsonToken.VALUE_STRING ? Connectors.jsonString(parser.getText()) : parser.getText();
    }
}
