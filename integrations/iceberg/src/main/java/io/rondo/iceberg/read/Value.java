package io.rondo.iceberg.read;

import static io.rondo.formats.row.StoredValues.MICROS_PER_SECOND;
import static io.rondo.formats.row.StoredValues.NANOS_PER_SECOND;

import io.rondo.formats.row.StoredValues;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.Base64;
import java.util.Optional;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;

/** A value of a partition or a default, in Iceberg's name of its type and the Base64 of Iceberg's bytes for it. */
public record Value(String type, String bytes) {
    /** @param value as the library holds it; may be null */
    static Optional<Value> of(Type type, Object value) {
        if (value == null) {
            return Optional.empty();
        }
        ByteBuffer bytes = Conversions.toByteBuffer(type, value instanceof byte[] raw ? ByteBuffer.wrap(raw) : value);
        return Optional.of(
                new Value(type.toString(), Base64.getEncoder().encodeToString(ByteBuffers.toByteArray(bytes))));
    }

    /** As a reader of Parquet would find it in a column. */
    Object asStored() {
        Type parsed = Types.fromPrimitiveString(type);
        Object value = Conversions.fromByteBuffer(
                parsed, ByteBuffer.wrap(Base64.getDecoder().decode(bytes)));
        return switch (parsed.typeId()) {
            case DATE -> LocalDate.ofEpochDay((Integer) value);
            case TIME -> StoredValues.time((Long) value, MICROS_PER_SECOND);
            case TIMESTAMP ->
                StoredValues.timestamp(
                        (Long) value, MICROS_PER_SECOND, ((Types.TimestampType) parsed).shouldAdjustToUTC());
            case TIMESTAMP_NANO ->
                StoredValues.timestamp(
                        (Long) value, NANOS_PER_SECOND, ((Types.TimestampNanoType) parsed).shouldAdjustToUTC());
            case STRING -> value.toString();
            case FIXED, BINARY -> ByteBuffers.toByteArray((ByteBuffer) value);
            default -> value;
        };
    }
}
