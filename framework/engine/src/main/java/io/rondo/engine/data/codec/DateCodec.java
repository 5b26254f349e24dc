package io.rondo.engine.data.codec;

import io.rondo.base.log.Warnings;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.sql.Timestamp;
import java.time.temporal.ChronoField;
import java.util.Date;

/**
 * Encodes a {@link Date} as its milliseconds, which is not all of an object of a subclass. A value that is a finer
 * timestamp has its nanoseconds after them, where earlier releases ignore them. A key has no room for these.
 */
@SuppressWarnings("JavaUtilDate")
final class DateCodec implements Codec<Date> {
    private static final int NANOS_PER_MILLI = 1_000_000;

    private final boolean key;
    private volatile boolean noticed;

    private DateCodec(boolean key) {
        this.key = key;
    }

    static DateCodec ofKeys() {
        return new DateCodec(true);
    }

    static DateCodec ofValues() {
        return new DateCodec(false);
    }

    @Override
    public void write(Date value, ByteOutput out) {
        NumberCodec.writeLong(value.getTime(), out);
        if (value.getClass() != Date.class) {
            writeRestOfSubclass(value, out);
        }
    }

    private void writeRestOfSubclass(Date value, ByteOutput out) {
        String name = value.getClass().getName();
        int nanos = name.equals("java.sql.Timestamp") ? value.toInstant().get(ChronoField.NANO_OF_SECOND) : 0;
        if (!key && nanos % NANOS_PER_MILLI != 0) {
            NumberCodec.writeInt(nanos, out);
        } else if (!noticed) {
            noticed = true;
            Warnings.notice("A " + name + ", declared as java.util.Date, becomes a plain Date"
                    + (key
                            ? " in a key, and is compared by its milliseconds. To compare more, use an Instant."
                            : " when it leaves its task. Declare its own class, or use one of java.time."));
        }
    }

    @Override
    public Date read(ByteInput in) {
        long millis = NumberCodec.readLong(in);
        return key || in.remaining() == 0 ? new Date(millis) : Timestamps.of(millis, NumberCodec.readInt(in));
    }

    /** A class of its own, so that only jobs with timestamps need the module {@code java.sql}. */
    private static final class Timestamps {
        static Date of(long millis, int nanos) {
            Timestamp time = new Timestamp(millis);
            time.setNanos(nanos);
            return time;
        }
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
        return key ? Long.BYTES : -1;
    }

    @Override
    public String name() {
        return "date-time";
    }
}
