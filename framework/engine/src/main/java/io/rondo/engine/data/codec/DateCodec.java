package io.rondo.engine.data.codec;

import io.rondo.base.log.Warnings;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.time.temporal.ChronoField;
import java.util.Date;

/** Encodes a {@link Date} as its milliseconds, which is not all of an object of a subclass. */
@SuppressWarnings("JavaUtilDate")
final class DateCodec implements Codec<Date> {
    private static final int NANOS_PER_MILLI = 1_000_000;

    private volatile boolean noticed;

    @Override
    public void write(Date value, ByteOutput out) {
        if (value.getClass() != Date.class) {
            checkSubclass(value);
        }
        NumberCodec.writeLong(value.getTime(), out);
    }

    private void checkSubclass(Date value) {
        String name = value.getClass().getName();
        if (name.equals("java.sql.Timestamp")
                && value.toInstant().get(ChronoField.NANO_OF_SECOND) % NANOS_PER_MILLI != 0) {
            throw new IllegalArgumentException(
                    "A java.sql.Timestamp, declared as java.util.Date, cannot leave its task,"
                            + " since a Date has only milliseconds. Declare it as Timestamp, or use Instant.");
        } else if (!noticed) {
            noticed = true;
            Warnings.notice("A " + name + ", declared as java.util.Date, becomes a plain Date when it leaves its task."
                    + " Declare its own class, or use one of java.time.");
        }
    }

    @Override
    public Date read(ByteInput in) {
        return new Date(NumberCodec.readLong(in));
    }

    @Override
    public Date copy(Date value) {
        return (Date) value.clone();
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public int fixedLength() {
        return Long.BYTES;
    }

    @Override
    public String name() {
        return "date-time";
    }
}
