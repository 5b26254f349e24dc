package io.rondo.iceberg.read;

import io.rondo.formats.row.BadValue;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.ScalarType.Kind;
import io.rondo.formats.row.StoredValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;

/** The Java values that stand for Iceberg's primitive types in a file, and the components that can give them. */
public final class StoredScalars {
    /** Up to these digits a decimal is an int or a long in Parquet. */
    private static final int LONG_DIGITS = 18;

    private static final int UUID_BYTES = 16;

    @SuppressWarnings({"ArrayRecordComponent", "UnusedVariable"})
    private record All(
            Boolean bool,
            Integer int32,
            Long int64,
            Float float32,
            Double float64,
            BigDecimal decimal,
            String string,
            UUID uuid,
            byte[] bytes,
            LocalDate date,
            LocalTime time,
            Instant instant,
            LocalDateTime local) {}

    private StoredScalars() {}

    /** Empty if such columns cannot be written. */
    public static Optional<ScalarType> of(Type type) {
        return Optional.ofNullable(
                switch (type.typeId()) {
                    case BOOLEAN -> named("bool");
                    case INTEGER -> named("int32");
                    case LONG -> named("int64");
                    case FLOAT -> named("float32");
                    case DOUBLE -> named("float64");
                    case DECIMAL ->
                        named("decimal")
                                .withDigits(((Types.DecimalType) type).precision(), ((Types.DecimalType) type).scale());
                    case STRING -> named("string");
                    case UUID -> named("uuid");
                    case BINARY, FIXED -> named("bytes");
                    case DATE -> named("date");
                    case TIME -> named("time");
                    case TIMESTAMP -> named(isUtc(type) ? "instant" : "local");
                    default -> null;
                });
    }

    private static ScalarType named(String component) {
        RowType<All> all = RowType.of(All.class);
        return (ScalarType) all.fields().get(all.fieldOf(component)).type();
    }

    private static boolean isUtc(Type timestamp) {
        return ((Types.TimestampType) timestamp).shouldAdjustToUTC();
    }

    /** As {@link io.rondo.formats.parquet.write.FileField#fixedBytes}. */
    public static int fixedBytes(Type type) {
        if (type instanceof Types.DecimalType decimal) {
            return decimal.precision() > LONG_DIGITS ? TypeUtil.decimalRequiredBytes(decimal.precision()) : 0;
        }
        return type instanceof Types.FixedType fixed ? fixed.length() : type instanceof Types.UUIDType ? UUID_BYTES : 0;
    }

    /** Turns a component's values into a column's. Empty if some would change; decimals are checked one by one. */
    public static Optional<UnaryOperator<Object>> conversion(ScalarType from, ScalarType to) {
        boolean small = from.kind() == Kind.BYTE || from.kind() == Kind.SHORT;
        if (from.kind() == Kind.DECIMAL && to.kind() == Kind.DECIMAL) {
            return Optional.of(value -> decimal(value, to));
        } else if (from.javaClass() == to.javaClass()) {
            return Optional.of(value -> value);
        } else if (to.kind() == Kind.INT && small) {
            return Optional.of(value -> ((Number) value).intValue());
        } else if (to.kind() == Kind.LONG && (small || from.kind() == Kind.INT)) {
            return Optional.of(value -> ((Number) value).longValue());
        } else if (to.kind() == Kind.DOUBLE && from.kind() == Kind.FLOAT) {
            return Optional.of(value -> ((Number) value).doubleValue());
        } else if (to.kind() == Kind.STRING && from.kind() == Kind.FORMATTED) {
            return Optional.of(ScalarType::format);
        }
        return Optional.empty();
    }

    private static BigDecimal decimal(Object value, ScalarType column) {
        BigDecimal number = value instanceof BigInteger whole ? new BigDecimal(whole) : (BigDecimal) value;
        if (number.scale() == column.scale() && number.precision() <= column.precision()) {
            return number;
        }
        try {
            return new BigDecimal(column.unscaled(number), column.scale());
        } catch (BadValue e) {
            throw new BadValue(number + " does not fit the table's decimal(" + column.precision() + ", "
                    + column.scale() + "). Round it, or give the column more digits");
        }
    }

    /** A value in the form that Iceberg's transforms take. */
    public static Object toIceberg(Object value) {
        if (value instanceof LocalDate date) {
            return StoredValues.days(date);
        } else if (value instanceof Instant || value instanceof LocalDateTime || value instanceof LocalTime) {
            return StoredValues.micros(value);
        } else if (value instanceof String text) {
            StoredValues.requireUnicode(text);
        }
        return value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
    }

    /** The inverse of {@link #toIceberg}, for a column's default. */
    public static Object fromIceberg(Type type, Object value) {
        return switch (type.typeId()) {
            case DATE -> LocalDate.ofEpochDay((Integer) value);
            case TIME -> StoredValues.time((Long) value, StoredValues.MICROS_PER_SECOND);
            case TIMESTAMP -> StoredValues.timestamp((Long) value, StoredValues.MICROS_PER_SECOND, isUtc(type));
            case STRING -> value.toString();
            case BINARY, FIXED -> ByteBuffers.toByteArray((ByteBuffer) value);
            default -> value;
        };
    }
}
