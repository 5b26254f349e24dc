package io.rondo.formats.parquet;

import io.rondo.formats.row.StoredValues;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.function.UnaryOperator;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.Float16LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Gives the numbers and bytes of a column the meaning that its logical type says. */
final class LogicalValues {
    private static final long JULIAN_DAY_OF_1970 = 2_440_588;
    private static final long MICROS_PER_DAY = 86_400 * StoredValues.MICROS_PER_SECOND;

    private LogicalValues() {}

    /**
     * A function from the column's Boolean, Integer, Long, Float, Double or Binary to what {@code ScalarType.convert}
     * takes.
     */
    static UnaryOperator<Object> of(PrimitiveType column) {
        LogicalTypeAnnotation logical = column.getLogicalTypeAnnotation();
        if (column.getPrimitiveTypeName() == PrimitiveTypeName.INT96) {
            return value -> int96((Binary) value);
        } else if (logical instanceof DecimalLogicalTypeAnnotation decimal) {
            return value -> value instanceof Binary bytes
                    ? new BigDecimal(new BigInteger(bytes.getBytes()), decimal.getScale())
                    : BigDecimal.valueOf(((Number) value).longValue(), decimal.getScale());
        } else if (logical instanceof DateLogicalTypeAnnotation) {
            return value -> LocalDate.ofEpochDay((Integer) value);
        } else if (logical instanceof TimeLogicalTypeAnnotation time) {
            return value -> StoredValues.time(((Number) value).longValue(), perSecond(time.getUnit()));
        } else if (logical instanceof TimestampLogicalTypeAnnotation time) {
            return value -> StoredValues.timestamp((Long) value, perSecond(time.getUnit()), time.isAdjustedToUTC());
        } else if (logical instanceof IntLogicalTypeAnnotation integer && !integer.isSigned()) {
            return LogicalValues::unsigned;
        } else if (logical instanceof UUIDLogicalTypeAnnotation) {
            return value -> StoredValues.uuid(((Binary) value).getBytes());
        } else if (logical instanceof Float16LogicalTypeAnnotation) {
            return value -> Float.valueOf(column.stringifier().stringify((Binary) value));
        }
        return value -> value instanceof Binary bytes ? bytes.getBytes() : value;
    }

    private static Object unsigned(Object value) {
        if (value instanceof Integer number) {
            return Integer.toUnsignedLong(number);
        }
        return (Long) value >= 0 ? value : new BigInteger(Long.toUnsignedString((Long) value));
    }

    /** Impala, Hive and Spark write timestamps as the nanosecond of the day and the Julian day. */
    private static Instant int96(Binary value) {
        ByteBuffer bytes = ByteBuffer.wrap(value.getBytes()).order(ByteOrder.LITTLE_ENDIAN);
        long nanos = bytes.getLong();
        // Spark's writer overflows near the year 290,000. The same overflow here restores the time that it was given.
        long micros = (bytes.getInt() - JULIAN_DAY_OF_1970) * MICROS_PER_DAY + nanos / 1000;
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).plusNanos(nanos % 1000);
    }

    private static long perSecond(TimeUnit unit) {
        return switch (unit) {
            case MILLIS -> StoredValues.MILLIS_PER_SECOND;
            case MICROS -> StoredValues.MICROS_PER_SECOND;
            case NANOS -> StoredValues.NANOS_PER_SECOND;
        };
    }
}
