package io.rondo.formats.row;

import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.RegisteredCodec;
import io.rondo.formats.json.free.FreeJson;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * What the column of a component holds, if that is not the component's value itself. Neither function is given null.
 *
 * @param type of the column's values
 */
record StoredForm(DataType type, UnaryOperator<Object> toColumn, UnaryOperator<Object> fromColumn) {

    /** Null if a column holds the component's values as they are, or not at all. */
    static StoredForm of(Component component, Class<?> row) {
        Type type = component.generic();
        return isFree(type)
                ? new StoredForm(DataType.of(String.class), StoredForm::json, text -> free((String) text, type))
                : of(component.type(), row);
    }

    /** Whether it is Object, or lists and maps with names around that. The column of such a type holds JSON. */
    static boolean isFree(Type type) {
        if (type instanceof WildcardType any) {
            return isFree(any.getUpperBounds()[0]);
        } else if (type instanceof ParameterizedType generic) {
            Type[] parts = generic.getActualTypeArguments();
            return (generic.getRawType() == List.class
                            || (generic.getRawType() == Map.class && parts[0] == String.class))
                    && isFree(parts[parts.length - 1]);
        }
        return type == Object.class;
    }

    private static Object free(String text, Type type) {
        Object value;
        try {
            value = FreeJson.parse(text);
        } catch (IllegalArgumentException e) {
            throw new BadValue(BadValue.quoted(text) + " is no JSON. To read any text, declare it as String", e);
        }
        if (!fits(value, type)) {
            throw new BadValue(BadValue.quoted(text) + " cannot be read as " + type.getTypeName()
                    + ". To read any JSON, declare it as Object");
        }
        return value;
    }

    private static boolean fits(Object value, Type type) {
        if (type instanceof WildcardType any) {
            return fits(value, any.getUpperBounds()[0]);
        } else if (value != null && type instanceof ParameterizedType generic) {
            Type[] parts = generic.getActualTypeArguments();
            return ((Class<?>) generic.getRawType()).isInstance(value)
                    && (value instanceof Map<?, ?> map ? map.values() : (List<?>) value)
                            .stream().allMatch(inner -> fits(inner, parts[parts.length - 1]));
        }
        return true;
    }

    private static Object json(Object value) {
        try {
            return FreeJson.text(value, other -> {
                if (other == null
                        || TextParsers.of(
                                        other instanceof Enum<?> constant
                                                ? constant.getDeclaringClass()
                                                : other.getClass())
                                .isEmpty()) {
                    throw new BadValue((other == null
                                    ? "null as a name"
                                    : "a " + other.getClass().getTypeName())
                            + " is no JSON. Use maps, lists, text, numbers, booleans and times");
                }
                return ScalarType.format(other);
            });
        } catch (IllegalArgumentException e) {
            throw new BadValue(e.getMessage(), e);
        }
    }

    /** Null if a column holds such values as they are, or not at all. */
    static StoredForm of(Class<?> declared, Class<?> row) {
        if (declared == Date.class) {
            return new StoredForm(DataType.of(Instant.class), StoredForm::instant, StoredForm::date);
        } else if (declared.isPrimitive()
                || declared.isArray()
                || declared.isRecord()
                || TextParsers.of(declared).isPresent()
                || List.of(List.class, Set.class, Map.class, Optional.class).contains(declared)) {
            return null;
        }
        return RegisteredCodec.of(declared, row.getClassLoader())
                .map(codec -> new StoredForm(codec.stored(), codec::encode, codec::decode))
                .orElse(null);
    }

    @SuppressWarnings("JavaUtilDate") // the bean has it
    private static Object instant(Object date) {
        try {
            return ((Date) date).toInstant(); // with the nanoseconds of a Timestamp
        } catch (UnsupportedOperationException ofSqlDate) {
            return Instant.ofEpochMilli(((Date) date).getTime());
        }
    }

    private static Object date(Object instant) {
        if (!((Instant) instant).truncatedTo(ChronoUnit.MILLIS).equals(instant)) {
            throw new BadValue("a Date has whole milliseconds, and " + instant + " has not. Declare it as Instant");
        }
        return Date.from((Instant) instant);
    }
}
