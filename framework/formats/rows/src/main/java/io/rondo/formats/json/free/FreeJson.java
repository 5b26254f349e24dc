package io.rondo.formats.json.free;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Converts between a text of JSON and its values, and keeps the order of members and the spelling of numbers. */
public final class FreeJson {
    /** The texts are in memory already, so their strings need no limit. */
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private FreeJson() {}

    /** Returns null, a Boolean, a Number, a String, a List or a Map. Throws an IllegalArgumentException if it is no JSON. */
    public static Object parse(String text) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            if (parser.nextToken() != null) {
                Object value = read(parser);
                if (parser.nextToken() == null) {
                    return value;
                }
            }
            throw new IllegalArgumentException("the text is not one value of JSON");
        } catch (IOException e) {
            throw new IllegalArgumentException("the text is no JSON", e);
        }
    }

    private static Object read(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> object = new LinkedHashMap<>();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    parser.nextToken();
                    object.put(name, read(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(read(parser));
                }
                yield elements;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> parser.getText();
        };
    }

    private static Number number(String text) {
        if (text.chars().noneMatch(Character::isLetter)) {
            BigDecimal exact = new BigDecimal(text);
            if (exact.signum() != 0 || text.charAt(0) != '-') {
                BigInteger digits = exact.unscaledValue();
                return exact.scale() > 0
                        ? exact
                        : digits.bitLength() < Long.SIZE ? (Number) digits.longValue() : digits;
            }
        }
        var spelled = new SpelledNumber();
        spelled.setText(text);
        return spelled;
    }

    /**
     * The text of a value, without white space.
     *
     * @param others makes the string for a name, and for a value of a class that {@link #parse} does not return
     */
    public static String text(Object value, Function<Object, String> others) {
        var text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            write(value, others, out);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the value is nested too deeply, or contains itself", e);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return text.toString();
    }

    private static void write(Object value, Function<Object, String> others, JsonGenerator out) throws IOException {
        if (value instanceof Map<?, ?> object) {
            out.writeStartObject();
            for (Map.Entry<?, ?> member : object.entrySet()) {
                out.writeFieldName(others.apply(member.getKey()));
                write(member.getValue(), others, out);
            }
            out.writeEndObject();
        } else if (value instanceof Collection<?> elements) {
            out.writeStartArray();
            for (Object element : elements) {
                write(element, others, out);
            }
            out.writeEndArray();
        } else if (value instanceof BigDecimal exact
                && exact.scale() > 0
                && exact.scale() <= StreamReadConstraints.DEFAULT_MAX_NUM_LEN) {
            out.writeNumber(exact.toPlainString());
        } else if (value instanceof SpelledNumber number) {
            out.writeNumber(number.getText());
        } else if (value == null || value instanceof Boolean || value instanceof Number) {
            out.writeObject(value);
        } else {
            out.writeString(others.apply(value));
        }
    }
}
