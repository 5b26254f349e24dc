package io.rondo.engine.data.codec;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Date;

/**
 * Encodes a {@link Date} as its milliseconds. A value of one of the subclasses in {@code java.sql} has a number after them: the nanoseconds
 * of a timestamp, or a negative one for its class. A key has no room for that, and any other subclass has no encoding.
 */
@SuppressWarnings("JavaUtilDate")
final class DateCodec implements Codec<Date> {
    private static final int NANOS_PER_MILLI = 1_000_000;
    private static final int SQL_DATE = -1;
    private static final int SQL_TIME = -2;

    private final boolean key;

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
        if (!name.startsWith("java.sql.")) {
            Warnings.refuse(
                    Finding.CHANGED_VALUE,
                    "A " + name + ", declared as java.util.Date, becomes a plain Date when it leaves its task."
                            + " Declare its own class, or use one of java.time.");
        } else if (!key) {
            NumberCodec.writeInt(SqlDates.rest(value), out);
        } else if (SqlDates.rest(value) > 0 && SqlDates.rest(value) % NANOS_PER_MILLI != 0) {
            Warnings.refuse(
                    Finding.CHANGED_VALUE,
                    "A " + name + " in a key that is declared as java.util.Date is compared by its milliseconds, and"
                            + " loses its finer digits. Use its toInstant().");
        }
    }

    @Override
    public Date read(ByteInput in) {
        long millis = NumberCodec.readLong(in);
        return key || in.remaining() == 0 ? new Date(millis) : SqlDates.of(millis, NumberCodec.readInt(in));
    }

    /** A class of its own, so that only jobs with such dates need the module {@code java.sql}. */
    private static final class SqlDates {
        static int rest(Date value) {
            return value instanceof Timestamp time ? time.getNanos() : value instanceof Time ? SQL_TIME : SQL_DATE;
        }

        static Date of(long millis, int rest) {
            if (rest < 0) {
                return rest == SQL_TIME ? new Time(millis) : new java.sql.Date(millis);
            }
            Timestamp time = new Timestamp(millis);
            time.setNanos(rest);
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
