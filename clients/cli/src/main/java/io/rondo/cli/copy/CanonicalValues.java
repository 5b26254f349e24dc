package io.rondo.cli.copy;

import static io.rondo.cli.copy.OpenValues.is;

import io.rondo.engine.executed.connector.Connectors;
import io.rondo.formats.json.EmbeddedJson;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.Losses;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Tables;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Spells the values of a column and of its copy alike, whatever types the two have. A value that the common type cannot
 * hold keeps its own spelling, and so counts as a difference. For one thread.
 */
final class CanonicalValues {
    /** A number with more zeros than this is spelt with an exponent. */
    private static final int MAX_ZEROS = 40;

    private final EmbeddedJson json = new EmbeddedJson();

    /** The source's type, unless that is text which the copy has parsed. It has no pattern, since a copy writes none. */
    static Shape commonType(Shape source, Shape copy) {
        return withoutPatterns(
                (is(source, String.class) && !is(copy, byte[].class))
                                || source.equals(new Shape.ListOf(OpenValues.TIME))
                        ? copy
                        : source);
    }

    /** What a value of one side stands for, where a database spells it otherwise than a file does. */
    UnaryOperator<Object> meaning(CopyArguments given, Shape source, Shape copy, boolean ofSource) {
        boolean isText = is(source, String.class) && !Location.isAddress(given.from());
        if (isText && (source.equals(Shape.Scalar.DOCUMENT) || copy.equals(Shape.Scalar.DOCUMENT))) {
            return this::document;
        } else if (source.equals(new Shape.ListOf(Shape.Scalar.DOCUMENT))) {
            return value -> value instanceof List<?> all
                    ? all.stream().map(this::document).toList()
                    : value;
        } else if (!ofSource || !given.to().startsWith(Location.JDBC)) {
            return UnaryOperator.identity();
        } else if (OpenValues.isBinary(copy) && !Location.isAddress(given.from())) {
            return StoredValues::withoutHex;
        }
        boolean zoned = is(OpenValues.elementOf(copy), Instant.class);
        if (source.equals(OpenValues.TIME)) {
            UnaryOperator<Object> stored = given.target().orElseThrow().timesAsStored(zoned);
            return value -> value.toString().isBlank() ? null : stored.apply(value);
        }
        return (isText && TargetTypes.hasDate(copy)) || (zoned && given.shiftsTimes())
                ? given.target().orElseThrow().timesAsStored(zoned)
                : UnaryOperator.identity();
    }

    /** What a value of either side stands for, where the copy's column stores text in a form of its own. */
    UnaryOperator<Object> meaning(Tables.Spelling spelling) {
        return switch (spelling) {
            case JSON -> this::document;
            case PADDED -> value -> value instanceof String text ? withoutPadding(text) : value;
        };
    }

    private static String withoutPadding(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return text.substring(0, end);
    }

    private Object document(Object value) {
        return value instanceof String text ? json.canonical(text).orElse(text) : value;
    }

    private static Shape withoutPatterns(Shape shape) {
        if (shape instanceof Shape.ListOf list) {
            return new Shape.ListOf(withoutPatterns(list.element()));
        } else if (shape instanceof Shape.MapOf map) {
            return new Shape.MapOf(map.key(), withoutPatterns(map.value()));
        } else if (shape instanceof Shape.Struct struct) {
            return new Shape.Struct(struct.members().stream()
                    .map(member -> new Shape.Member(member.name(), withoutPatterns(member.shape())))
                    .toList());
        }
        return shape.equals(Shape.Scalar.DOCUMENT) ? shape : new Shape.Scalar(((Shape.Scalar) shape).type());
    }

    /** Text is quoted, so that a list of spellings has one meaning. */
    String spell(Object stored, ColumnType type) {
        Object value = converted(stored, type);
        if (value == null) {
            return "null";
        } else if (value instanceof List<?> elements && type instanceof ListType list) {
            return elements.stream().map(one -> spell(one, list.element())).collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof Map<?, ?> entries && type instanceof MapType map) {
            return entries.entrySet().stream()
                    .map(entry -> spell(entry.getKey(), map.key()) + ": " + spell(entry.getValue(), map.value()))
                    .sorted()
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Row row && type instanceof RowType<?> struct) {
            List<String> present = row.schema().names();
            return struct.fields().stream()
                    .map(field -> spell(present.contains(field.name()) ? row.get(field.name()) : null, field.type()))
                    .collect(Collectors.joining(", ", "(", ")"));
        } else if (value instanceof Number number) {
            return spell(number);
        } else if (value instanceof OffsetDateTime time) { // a database keeps the instant, and not the offset
            return Connectors.jsonString(time.toInstant().toString());
        }
        return value instanceof Boolean ? value.toString() : Connectors.jsonString(ScalarType.format(value));
    }

    private static String spell(Number number) {
        boolean floating = number instanceof Double || number instanceof Float;
        if (number instanceof Long
                || number instanceof Integer
                || (floating && !Double.isFinite(number.doubleValue()))) {
            return number.toString();
        }
        BigDecimal exact = new BigDecimal(number.toString()).stripTrailingZeros();
        return Math.abs(exact.scale()) > MAX_ZEROS ? exact.toString() : exact.toPlainString();
    }

    /** The value in the common type, or as it is if that cannot hold it. */
    Object converted(Object value, ColumnType type) {
        try {
            if (!(type instanceof ScalarType scalar)) {
                return value instanceof String text ? json.read(text, type) : value;
            } else if (value instanceof String text) {
                boolean isCode = Number.class.isAssignableFrom(scalar.javaClass()) && Losses.hasLeadingZero(text);
                Object parsed = isCode ? text : scalar.parse(text);
                return parsed == null && !text.isEmpty() ? text : parsed; // N/A differs from null
            } else if (value instanceof Boolean flag && Number.class.isAssignableFrom(scalar.javaClass())) {
                return flag ? 1 : 0;
            }
            return value == null ? null : Objects.requireNonNullElse(scalar.convert(value), value);
        } catch (BadValue unfit) {
            return value;
        }
    }
}
