package io.rondo.formats.json;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.rondo.formats.json.JsonObjects.Match;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.text.TextColumn;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Fills the columns of a {@link JsonObjects} from the bytes of a line, with the values that it would read itself. It
 * gives up at the first thing that is unusual or does not fit, so Jackson and that class decide and word every refusal.
 */
final class PlainObjects implements LineRows.Shortcut {
    private static final int LONG_DIGITS = 18;

    private final JsonObjects objects;
    private final RowType<?> type;
    private final LineTokens tokens;
    private final MemberOrder members;
    private final IdentityHashMap<RowType<?>, PlainObjects> nested = new IdentityHashMap<>();

    /** By field: the reader of its value if that is a record, or else null. */
    private final PlainObjects[] records;

    private final byte[] found;

    PlainObjects(JsonObjects objects, LineTokens tokens) {
        this.objects = objects;
        this.tokens = tokens;
        type = objects.type();
        found = new byte[type.fields().size()];
        members = new MemberOrder(objects, tokens);
        records = new PlainObjects[found.length];
        Arrays.setAll(
                records, field -> type.fields().get(field).type() instanceof RowType<?> record ? nested(record) : null);
    }

    @Override
    public int read(byte[] bytes, int start, int row) {
        tokens.bytes = bytes;
        tokens.at = start;
        if (tokens.peek() != '{') {
            return -1;
        }
        tokens.at++;
        try {
            readMembers(row);
            return tokens.at;
        } catch (BadValue e) {
            return -1;
        }
    }

    /** It is long on purpose: the JIT compiler would inline a shorter one into itself, and take twice as long. */
    private void readMembers(int row) {
        Arrays.fill(found, JsonObjects.MISSING);
        Match match;
        for (int member = 0; (match = members.next(member)) != null; member++) {
            int field = match.field();
            if (field < 0 || match.found() < found[field]) {
                if (objects.refusesOthers()) {
                    throw LineTokens.unusual();
                }
                tokens.skipValue();
                continue;
            }
            found[field] = match.found();
            JsonToken token = tokens.nextValue();
            if (token == JsonToken.VALUE_STRING && objects.isUnusedString(field)) {
                continue;
            }
            TextColumn text = objects.textColumn(field, token);
            if (text != null
                    && (text.holdsStrings()
                            ? !tokens.escaped
                            : tokens.plain && tokens.end - tokens.start <= JsonObjects.SHORT_TEXT)
                    && !JsonObjects.isNegativeZero(token, tokens.bytes, tokens.start)) {
                text.set(row, tokens.bytes, tokens.start, tokens.end);
            } else if (token == JsonToken.START_OBJECT && records[field] != null) {
                records[field].readMembers(0);
                objects.column(field).objects[row] = records[field].objects.record();
            } else {
                objects.column(field)
                        .set(row, value(token, type.fields().get(field).type()));
            }
        }
        for (int field = 0; field < found.length; field++) {
            if (found[field] == JsonObjects.MISSING) {
                objects.column(field).set(row, type.absent(field));
            }
        }
    }

    private Object value(JsonToken token, ColumnType wanted) {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        } else if (token.isScalarValue()
                && wanted instanceof ScalarType scalar
                && !objects.changesKind(token, scalar)) {
            return scalar(token, scalar);
        } else if (token == JsonToken.START_OBJECT && wanted instanceof RowType<?> record) {
            PlainObjects inner = nested(record);
            inner.readMembers(0);
            return inner.objects.record();
        } else if (token == JsonToken.START_OBJECT && wanted instanceof MapType map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            for (boolean first = true; tokens.nextMember(first); first = false) {
                entries.put(map.key().parse(tokens.text()), value(tokens.nextValue(), map.value()));
            }
            return entries;
        } else if (token == JsonToken.START_ARRAY && wanted instanceof ListType list) {
            List<Object> elements = new ArrayList<>();
            while (tokens.nextElement(elements.isEmpty())) {
                elements.add(value(tokens.nextValue(), list.element()));
            }
            return list.create(elements);
        }
        throw LineTokens.unusual();
    }

    private Object scalar(JsonToken token, ScalarType wanted) {
        String text = tokens.text();
        if (wanted.isDocument()) {
            return token == JsonToken.VALUE_STRING
                    ? '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"'
                    : text;
        } else if (token == JsonToken.VALUE_NUMBER_INT
                && (text.length() <= LONG_DIGITS || new BigInteger(text).bitLength() < Long.SIZE)) {
            return wanted.fromLong(Long.parseLong(text));
        } else if (token == JsonToken.VALUE_NUMBER_FLOAT && !wanted.pattern().isEmpty()) {
            throw LineTokens.unusual();
        }
        return wanted.parse(text);
    }

    private PlainObjects nested(RowType<?> record) {
        PlainObjects known = nested.get(record);
        return known != null
                ? known
                : nested.computeIfAbsent(record, key -> new PlainObjects(objects.nested(key), tokens));
    }
}
