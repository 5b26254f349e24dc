package io.rondo.jdbc.read;

import io.rondo.formats.json.EmbeddedJson;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.ScalarType.Kind;
import io.rondo.formats.text.PlainTimes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns the raw values of a column into those of a component. One that would change is a {@link BadValue}. */
public final class ValueReader {
    private static final int SHOWN_CHARS = 80;
    private static final int MICROS_TEXT_LENGTH = "2024-01-31 12:00:00.000001".length();

    private final SourceColumn column;
    private final ColumnType wanted;
    private EmbeddedJson json;

    public ValueReader(SourceColumn column, ColumnType wanted) {
        this.column = column;
        this.wanted = wanted;
    }

    public Object read(Object raw) {
        try {
            if (raw != null && column.jdbcType() == Types.ARRAY && wanted instanceof ListType) {
                Optional<RawValues.Elements> array = column.values().elements(column, raw);
                if (array.isPresent()) {
                    return elements(array.get().values(), array.get().typeName(), wanted);
                }
            }
            return value(raw, column.typeName(), wanted);
        } catch (BadValue e) {
            throw e.in(column.name());
        }
    }

    private Object elements(Object parsed, String typeName, ColumnType type) {
        if (!(parsed instanceof List<?> all)) {
            return value(parsed, typeName, type);
        } else if (!(type instanceof ListType list)) {
            throw BadValue.mismatch("a further dimension of the array", type);
        } else {
            List<Object> elements = new ArrayList<>();
            all.forEach(element -> elements.add(elements(element, typeName, list.element())));
            Object value = list.create(elements);
            if (value instanceof Set<?> set && set.size() < elements.size()) {
                throw new BadValue("the array has an element twice, which a Set would drop. Declare it as List");
            }
            return value;
        }
    }

    private Object value(Object raw, String typeName, ColumnType type) {
        if (raw == null) {
            return null;
        } else if (!(type instanceof ScalarType scalar)) {
            json = json == null ? new EmbeddedJson() : json;
            return json.read(raw instanceof byte[] bytes ? text(bytes) : raw.toString(), type);
        } else {
            try {
                return converted(stored(raw, typeName, scalar), scalar);
            } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
                throw changes(raw, scalar);
            }
        }
    }

    /** The value in the Java class that is closest to its type in the database. */
    private Object stored(Object raw, String typeName, ScalarType type) {
        if (raw instanceof byte[] bytes) {
            return type.kind() == Kind.BYTES ? bytes : text(bytes);
        }
        if (!(raw instanceof String text)) {
            Object number = column.values().ofNumber(column, raw);
            return number instanceof Double real
                            && Double.isFinite(real)
                            && type.javaClass() == BigDecimal.class
                            && !type.isGuess()
                    ? BigDecimal.valueOf(real)
                    : number;
        }
        Object time = plainTime(text, type);
        return time != null ? time : column.values().ofText(column, text, typeName, type);
    }

    /** Null unless the text is a time of this type as all databases print it, which needs none of the general parsers. */
    private static Object plainTime(String text, ScalarType type) {
        boolean isDate = type.kind() == Kind.DATE;
        boolean isTimestamp = type.kind() == Kind.LOCAL_DATE_TIME || (type.kind() == Kind.INSTANT && !type.isGuess());
        if (!(isDate || isTimestamp) || !type.pattern().isEmpty() || text.length() > MICROS_TEXT_LENGTH) {
            return null;
        }
        Object time = PlainTimes.local(text.getBytes(StandardCharsets.ISO_8859_1));
        return time instanceof LocalDate == isDate ? time : null;
    }

    /** The last bit is the lowest of the last byte. */
    public static byte[] bytes(BigInteger bits, int length) {
        byte[] signed = bits.toByteArray();
        byte[] bytes = new byte[(length + Byte.SIZE - 1) / Byte.SIZE];
        int copied = Math.min(signed.length, bytes.length);
        System.arraycopy(signed, signed.length - copied, bytes, bytes.length - copied, copied);
        return bytes;
    }

    /** Only text may mean null, as NA does in a file. Fractions may round to a float or double, whole numbers not. */
    private static Object converted(Object stored, ScalarType type) {
        Object value = type.convert(stored);
        boolean whole = stored instanceof Long || stored instanceof BigInteger;
        if ((value == null && !(stored instanceof String))
                || (whole
                        && (value instanceof Double || value instanceof Float)
                        && new BigDecimal(((Number) value).doubleValue()).compareTo(new BigDecimal(stored.toString()))
                                != 0)) {
            throw changes(stored, type);
        }
        return value;
    }

    private static BadValue changes(Object raw, ScalarType type) {
        String text = SourceColumn.shown(raw);
        return new BadValue("\"" + (text.length() > SHOWN_CHARS ? text.substring(0, SHOWN_CHARS) + "..." : text)
                + "\" cannot be read as " + type + " without a change. Declare another type, such as String, or"
                + " convert it in a query");
    }

    private static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new BadValue("the bytes are no text in UTF-8. Declare them as byte[]", e);
        }
    }
}
