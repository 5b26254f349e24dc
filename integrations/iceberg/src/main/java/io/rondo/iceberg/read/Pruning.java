package io.rondo.iceberg.read;

import io.rondo.formats.parquet.Condition;
import io.rondo.formats.parquet.Condition.Operator;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.StoredValues;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Makes of a condition on records one by which the library skips files. The reader applies the condition itself, so
 * this one only has to hold for at least the same rows: wherever the two might differ, it is true.
 *
 * @param columns of the record's components, in the schema that is read
 * @param current the table's schema, in which the library may look names up
 */
record Pruning(RowType<?> type, List<Optional<NestedField>> columns, Schema current) {
    /** The library's transforms are not made for times far from ours, and 64 bits of nanoseconds end in 2262. */
    private static final long MAX_SECONDS = 9_000_000_000L;

    Expression of(Condition condition) {
        if (condition instanceof Condition.AllOf all) {
            return all.parts().stream().map(this::of).reduce(Expressions.alwaysTrue(), Expressions::and);
        } else if (condition instanceof Condition.AnyOf any) {
            return any.parts().stream().map(this::of).reduce(Expressions.alwaysFalse(), Expressions::or);
        }
        Condition.OnField test = (Condition.OnField) condition;
        return columns.get(test.field())
                .filter(column -> isCurrent(column) && hasSameOrder(column.type(), type.classOf(test.field())))
                .flatMap(column -> of(test, column))
                .orElse(Expressions.alwaysTrue());
    }

    private boolean isCurrent(NestedField column) {
        NestedField now = current.findField(column.name());
        return now != null && now.fieldId() == column.fieldId() && now.type().equals(column.type());
    }

    /** Not so for UUIDs, which the library compares with signs, and the files' statistics without. */
    private static boolean hasSameOrder(Type stored, Class<?> read) {
        return switch (stored.typeId()) {
            case BOOLEAN -> read == Boolean.class;
            case INTEGER, LONG -> read == Long.class || read == Integer.class || read == Short.class;
            case FLOAT -> read == Float.class;
            case DOUBLE -> read == Double.class;
            case DECIMAL -> read == BigDecimal.class;
            case STRING -> read == String.class;
            case DATE -> read == LocalDate.class;
            case TIME -> read == LocalTime.class;
            case TIMESTAMP, TIMESTAMP_NANO ->
                read == Instant.class || read == LocalDateTime.class || read == OffsetDateTime.class;
            default -> false;
        };
    }

    private static Optional<Expression> of(Condition.OnField test, NestedField column) {
        List<Object> values = test.values().stream()
                .flatMap(value -> literal(value, column.type()).stream())
                .toList();
        if (values.size() < test.values().size() || test.operator() == Operator.IN && values.isEmpty()) {
            return Optional.empty();
        }
        String name = column.name();
        return Optional.of(
                switch (test.operator()) {
                    case EQUAL -> Expressions.equal(name, values.get(0));
                    case NOT_EQUAL -> Expressions.notEqual(name, values.get(0));
                    case LESS -> Expressions.lessThan(name, values.get(0));
                    case AT_MOST -> Expressions.lessThanOrEqual(name, values.get(0));
                    case GREATER -> Expressions.greaterThan(name, values.get(0));
                    case AT_LEAST -> Expressions.greaterThanOrEqual(name, values.get(0));
                    case IN -> Expressions.in(name, values);
                    case IS_NULL -> Expressions.isNull(name);
                    case IS_NOT_NULL -> Expressions.notNull(name);
                });
    }

    /** Empty unless the library can hold the value exactly, and compares it as the reader does. */
    private static Optional<Object> literal(Object value, Type stored) {
        if (value == null) {
            return Optional.empty();
        }
        return switch (stored.typeId()) {
            case INTEGER, LONG -> Optional.of(((Number) value).longValue());
            case FLOAT, DOUBLE -> // the library has two zeros, and orders NaN
                Optional.of(value).filter(number -> Math.abs(((Number) number).doubleValue()) > 0);
            case DECIMAL -> decimal((BigDecimal) value, (Types.DecimalType) stored);
            case STRING -> Optional.of(value).filter(text -> hasNoSurrogate((String) text));
            case DATE ->
                near(((LocalDate) value).atStartOfDay().toInstant(ZoneOffset.UTC))
                        .map(time -> StoredValues.days((LocalDate) value));
            case TIME ->
                Optional.of((LocalTime) value)
                        .filter(time -> time.equals(time.truncatedTo(ChronoUnit.MICROS)))
                        .map(StoredValues::micros);
            case TIMESTAMP ->
                near(instant(value))
                        .filter(time -> time.equals(time.truncatedTo(ChronoUnit.MICROS)))
                        .map(StoredValues::micros);
            case TIMESTAMP_NANO ->
                near(instant(value))
                        .map(time -> ((Types.TimestampNanoType) stored).shouldAdjustToUTC()
                                ? time.toString()
                                : LocalDateTime.ofInstant(time, ZoneOffset.UTC).toString());
            default -> Optional.of(value);
        };
    }

    private static boolean hasNoSurrogate(String text) {
        return text.chars().noneMatch(each -> Character.isSurrogate((char) each));
    }

    private static Optional<Object> decimal(BigDecimal value, Types.DecimalType stored) {
        boolean fits = value.stripTrailingZeros().scale() <= stored.scale()
                && (long) value.precision() - value.scale() <= stored.precision();
        return fits ? Optional.of(value.setScale(stored.scale())) : Optional.empty();
    }

    private static Instant instant(Object time) {
        if (time instanceof LocalDateTime local) {
            return local.toInstant(ZoneOffset.UTC);
        }
        return time instanceof OffsetDateTime offset ? offset.toInstant() : (Instant) time;
    }

    private static Optional<Instant> near(Instant time) {
        return Math.abs(time.getEpochSecond()) < MAX_SECONDS ? Optional.of(time) : Optional.empty();
    }
}
