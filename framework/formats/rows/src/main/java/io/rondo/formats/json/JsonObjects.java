package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.bytecode.GeneratedClass;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.connector.Connectors;
import io.rondo.engine.recorded.Advice;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.shape.Sampled;
import io.rondo.formats.text.TextColumn;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads JSON objects into a column for each field of a record. Other members are skipped, and missing ones are null.
 */
final class JsonObjects {
    /** Longer texts are neither numbers nor times, and are not cached. */
    static final int SHORT_TEXT = 40;

    private static final int MAX_KNOWN_NAMES = 1024;

    private static final JsonFactory GENERATORS = new JsonFactory();

    static final byte MISSING = 0;
    private static final byte BY_SIMILAR_NAME = 1;
    private static final byte BY_EQUAL_NAME = 2;

    /** The field for a member's name, and how it was found. */
    record Match(int field, byte found) {}

    private static final Match SKIPPED = new Match(-1, MISSING);

    /** Shorter names are all much alike. */
    private static final int MIN_MISSPELT = 4;

    private static final Advice LARGER_SAMPLE = new Advice(
            "Take a larger sample, as with Rows.read(plan, path, \"\", 1_000_000), or read this file apart",
            "Take a larger sample with --sample, or read this file apart");

    private final RowType<?> type;
    private final Class<?>[] classes;
    private final boolean[] unusedStrings;
    private final Column[] columns;
    private final TextColumn[] texts;

    /** By field: a bit for each token whose text its {@link TextColumn} reads. */
    private final int[] textTokens;

    /** The fields for which some object has had a member. */
    private final BitSet present = new BitSet();

    private final Map<String, Match> matches = new HashMap<>();
    private final Map<RowType<?>, JsonObjects> nested = new HashMap<>();
    private final byte[] shortText = new byte[SHORT_TEXT + TextColumn.PADDING];

    /** For each field, how the current object has given its value, and the failure if that does not fit. */
    private final byte[] found;

    private final BadValue[] failures;

    /** Makes a nested record that is plain from these columns, without reflection. Both are null for any other. */
    private RowGetter builder;

    private Column[] withPresence;

    /** @param selected the fields whose values are needed; the others are only checked */
    JsonObjects(RowType<?> type, BitSet selected, int rows) {
        this.type = type;
        int width = type.fields().size();
        classes = new Class<?>[width];
        unusedStrings = new boolean[width];
        columns = new Column[width];
        texts = new TextColumn[width];
        textTokens = new int[width];
        found = new byte[width];
        failures = new BadValue[width];
        for (int field = 0; field < columns.length; field++) {
            classes[field] = type.classOf(field);
            unusedStrings[field] = !selected.get(field) && classes[field] == String.class;
            columns[field] = Column.of(classes[field], rows);
            if (type.fields().get(field).type() instanceof ScalarType scalar && !scalar.isDocument()) {
                texts[field] = new TextColumn(scalar, columns[field], width);
                for (JsonToken token : JsonToken.values()) {
                    textTokens[field] |=
                            isText(token, texts[field]) && !changesKind(token, scalar) ? 1 << token.ordinal() : 0;
                }
            }
        }
    }

    RowType<?> type() {
        return type;
    }

    Column column(int field) {
        return columns[field];
    }

    /** As {@link TextColumn#beginBatch}. */
    void beginBatch(long sliceBytes) {
        for (int field = 0; field < columns.length; field++) {
            if (texts[field] != null) {
                texts[field].beginBatch(sliceBytes);
            } else {
                columns[field].clear();
            }
        }
    }

    /** Reads the object whose start is the current token, to its end even if it throws {@link BadValue}. */
    void read(JsonParser parser, int row) throws IOException {
        Arrays.fill(found, MISSING);
        int depth = parser.getParsingContext().getNestingDepth();
        String unknown = null;
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            Match match = match(name);
            int field = match.field();
            if (field < 0 && refusesOthers() && parser.currentToken() != JsonToken.VALUE_NULL) {
                unknown = name;
            }
            if (field < 0 || match.found() < found[field]) {
                parser.skipChildren();
                continue;
            }
            found[field] = match.found();
            try {
                readField(parser, field, row);
                failures[field] = null;
            } catch (BadValue e) {
                // A later member may replace this one, as id does ID.
                failures[field] = e.in(name);
                while (parser.getParsingContext().getNestingDepth() > depth) {
                    parser.nextToken();
                }
            }
        }
        if (unknown != null) {
            throw unlikeSample("the sample from which the columns were found lacks it")
                    .in(unknown);
        }
        for (int field = 0; field < columns.length; field++) {
            if (found[field] == MISSING) {
                columns[field].set(row, type.absent(field));
            } else if (failures[field] != null) {
                throw failures[field];
            }
        }
    }

    private static BadValue unlikeSample(String problem) {
        return LARGER_SAMPLE.on(new BadValue(problem + ". " + LARGER_SAMPLE));
    }

    /** Whether a value is of another kind than those from which its type was guessed. */
    boolean changesKind(JsonToken token, ScalarType wanted) {
        if (!wanted.isGuess() || !refusesOthers()) {
            return false;
        } else if (Number.class.isAssignableFrom(wanted.javaClass())) {
            return !token.isNumeric();
        }
        return wanted.kind() == ScalarType.Kind.BOOLEAN ? !token.isBoolean() : token != JsonToken.VALUE_STRING;
    }

    /** The refusal of a component that no object so far has had, while one had an unread member of nearly its name. */
    Optional<BadValue> misspelling() {
        if (GeneratedClass.of(type.javaClass()).isPresent()) {
            return Optional.empty();
        }
        for (int field = present.nextClearBit(0); field < columns.length; field = present.nextClearBit(field + 1)) {
            RowType.Field absent = type.fields().get(field);
            for (Map.Entry<String, Match> member : matches.entrySet()) {
                if (!absent.optional()
                        && !type.hasDefault(field)
                        && member.getValue().field() < 0
                        && resemble(absent.name(), member.getKey())) {
                    return Optional.of(
                            new BadValue(
                                    "no object has a member " + absent.name() + " for " + type
                                            + ", but some have " + Connectors.jsonString(member.getKey())
                                            + ". Rename the component, or if a file may lack it, annotate it with @Column(optional = true)"));
                }
            }
        }
        return nested.values().stream()
                .flatMap(inner -> inner.misspelling().stream())
                .findFirst();
    }

    /** One letter differs, or two have changed places. Names such as address1 and address2 each have their own right. */
    private static boolean resemble(String component, String member) {
        String one = component.toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "");
        String other = member.toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "");
        boolean sameLetters = Arrays.equals(
                one.chars().sorted().toArray(), other.chars().sorted().toArray());
        return Math.max(one.length(), other.length()) >= MIN_MISSPELT
                && !one.equals(other)
                && Connectors.isNear(one, other, sameLetters ? 2 : 1);
    }

    /** Whether a member without a field makes a bad row. */
    boolean refusesOthers() {
        return Sampled.class.isAssignableFrom(type.javaClass());
    }

    Match match(String name) {
        Match match = matches.get(name);
        if (match == null) {
            int field = type.fieldOf(name);
            match = field < 0
                    ? SKIPPED
                    : new Match(field, type.fields().get(field).name().equals(name) ? BY_EQUAL_NAME : BY_SIMILAR_NAME);
            if (field >= 0) {
                present.set(field);
            }
            if (matches.size() < MAX_KNOWN_NAMES) {
                matches.put(name, match);
            }
        }
        return match;
    }

    private void readField(JsonParser parser, int field, int row) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_STRING && isUnusedString(field)) {
            parser.finishToken(); // which is stricter than skipping it
            return;
        }
        TextColumn text = textColumn(field, token);
        int length = text == null ? -1 : copyShortText(parser);
        if (length >= 0 && !isNegativeZero(token, shortText, 0)) {
            text.set(row, shortText, 0, length);
        } else {
            columns[field].set(row, value(parser, type.fields().get(field).type()));
        }
    }

    boolean isUnusedString(int field) {
        return unusedStrings[field];
    }

    /** What reads a field from the text of such a token, or null. */
    TextColumn textColumn(int field, JsonToken token) {
        return (textTokens[field] & 1 << token.ordinal()) != 0 ? texts[field] : null;
    }

    /** A number has no pattern, and a whole one is no Base64. */
    private static boolean isText(JsonToken token, TextColumn text) {
        return token.isScalarValue()
                && token != JsonToken.VALUE_NULL
                && !(token.isNumeric() && text.hasPattern())
                && !(token == JsonToken.VALUE_NUMBER_INT && text.holdsBytes());
    }

    /** Copies the token's text and returns its length; -1 if it is long or not ASCII. */
    private int copyShortText(JsonParser parser) throws IOException {
        int length = parser.getTextLength();
        if (length > SHORT_TEXT) {
            return -1;
        }
        char[] chars = parser.getTextCharacters();
        int offset = parser.getTextOffset();
        int all = 0;
        for (int i = 0; i < length; i++) {
            all |= chars[offset + i];
            shortText[i] = (byte) chars[offset + i];
        }
        return all <= Byte.MAX_VALUE ? length : -1;
    }

    /** As a whole number it is 0, which its text is not. */
    static boolean isNegativeZero(JsonToken token, byte[] text, int start) {
        return token == JsonToken.VALUE_NUMBER_INT && text[start] == '-' && text[start + 1] == '0';
    }

    Object value(JsonParser parser, ColumnType wanted) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NULL) {
            return null;
        } else if (wanted instanceof ScalarType scalar && changesKind(token, scalar) && !isWord(parser, scalar)) {
            String kind = token.isStructStart()
                    ? (token == JsonToken.START_ARRAY ? "an array" : "an object")
                    : token.isNumeric() ? "a number" : token.isBoolean() ? "a boolean" : "a string";
            throw unlikeSample(kind + " cannot be read as " + wanted + " without a change");
        } else if (token.isScalarValue() && wanted instanceof ScalarType scalar && !scalar.isDocument()) {
            return scalar(parser, scalar);
        } else if (wanted instanceof ScalarType scalar && scalar.kind() == ScalarType.Kind.STRING) {
            return asText(parser);
        } else if (token == JsonToken.START_OBJECT && wanted instanceof RowType<?> record) {
            JsonObjects inner = nested(record);
            inner.read(parser, 0);
            return inner.record();
        } else if (token == JsonToken.START_OBJECT && wanted instanceof MapType map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                parser.nextToken();
                entries.put(map.key().parse(key), value(parser, map.value()));
            }
            return entries;
        } else if (token == JsonToken.START_ARRAY && wanted instanceof ListType list) {
            List<Object> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(parser, list.element()));
            }
            return list.create(elements);
        }
        throw BadValue.mismatch(
                token.isScalarValue() ? "a single value" : token == JsonToken.START_ARRAY ? "an array" : "an object",
                wanted);
    }

    /** JSON has only strings for the doubles that are not finite. */
    private static boolean isWord(JsonParser parser, ScalarType wanted) throws IOException {
        return wanted.kind() == ScalarType.Kind.DOUBLE
                && parser.currentToken() == JsonToken.VALUE_STRING
                && parser.getText().matches("(?i)[+-]?(nan|inf(inity)?)");
    }

    private static Object scalar(JsonParser parser, ScalarType type) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == JsonToken.VALUE_NUMBER_INT && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
            return type.fromLong(parser.getLongValue());
        } else if (token == JsonToken.VALUE_NUMBER_FLOAT && !type.pattern().isEmpty()) {
            // JSON's own numbers have a point, whatever the pattern says of those in strings.
            return type.convert(fraction(parser));
        }
        return type.parse(parser.getText());
    }

    /** A BigDecimal, or a Double if the number is not finite or its exponent is beyond a decimal's. */
    static Object fraction(JsonParser parser) throws IOException {
        try {
            return new BigDecimal(parser.getText());
        } catch (NumberFormatException e) {
            return parser.getDoubleValue();
        }
    }

    /** The value that begins with the current token, without white space. Numbers keep their digits. */
    private static String asText(JsonParser parser) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator copy = GENERATORS.createGenerator(text)) {
            copy(parser, copy);
        }
        return text.toString();
    }

    /** Copies the value that begins with the current token. Numbers keep their digits. */
    static void copy(JsonParser parser, JsonGenerator out) throws IOException {
        int open = 0;
        for (JsonToken token = parser.currentToken(); ; token = parser.nextToken()) {
            if (token.isNumeric()) {
                out.writeNumber(parser.getText());
            } else {
                out.copyCurrentEvent(parser);
            }
            open += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            if (open == 0) {
                return;
            }
        }
    }

    /** Reads the records of a type within these objects, each into its only row. */
    JsonObjects nested(RowType<?> record) {
        return nested.computeIfAbsent(record, JsonObjects::ofSingleRecords);
    }

    private static JsonObjects ofSingleRecords(RowType<?> type) {
        var all = new BitSet();
        all.set(0, type.fields().size());
        JsonObjects single = new JsonObjects(type, all, 1);
        boolean isGeneric =
                type.javaClass().getTypeParameters().length > 0; // its components do not take numbers as they lie
        if (!type.runsCode()
                && !type.converts()
                && !isGeneric
                && Shape.of(type.javaClass()).isRecord()) {
            single.builder = Shape.of(type.javaClass()).getter();
            single.withPresence = Arrays.copyOf(single.columns, single.columns.length + 1);
        }
        return single;
    }

    private boolean lacksPrimitive() {
        for (int field = 0; field < columns.length; field++) {
            if (columns[field].isNull(0) && !type.fields().get(field).type().nullable()) {
                return true;
            }
        }
        return false;
    }

    /** The record of the first row. */
    Object record() {
        if (builder != null && !lacksPrimitive()) {
            builder.bind(withPresence);
            return builder.get(0);
        }
        Object[] values = new Object[columns.length];
        for (int field = 0; field < values.length; field++) {
            values[field] = columns[field].get(0, classes[field]);
        }
        return type.create(values);
    }
}
