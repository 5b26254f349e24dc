package io.rondo.formats.row;

import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.RegisteredCodec;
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
