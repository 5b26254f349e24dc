package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.DefaultSerializers;
import java.sql.Timestamp;
import java.util.ArrayDeque;
import java.util.Date;
import java.util.Queue;

/**
 * Keeps the nanoseconds of timestamps. Kryo writes only milliseconds, and stored values have that form. So if a value
 * has a finer timestamp, the nanoseconds of all its timestamps follow it, where earlier releases ignore them.
 */
final class TimestampSerializer extends DefaultSerializers.DateSerializer {
    private static final int NANOS_PER_MILLI = 1_000_000;

    private final Queue<Integer> nanos = new ArrayDeque<>();
    private boolean fine;

    /** Forgets the last value. */
    void reset() {
        nanos.clear();
        fine = false;
    }

    @Override
    public void write(Kryo kryo, Output output, Date value) {
        super.write(kryo, output, value);
        int fraction = ((Timestamp) value).getNanos();
        nanos.add(fraction);
        fine |= fraction % NANOS_PER_MILLI != 0;
    }

    void writeTrailer(Output output) {
        if (fine) {
            nanos.forEach(output::writeInt);
        }
    }

    /** Returns whether the value that was just read has nanoseconds, with which it must be read again. */
    boolean readTrailer(Input input) {
        while (input.limit() - input.position() >= Integer.BYTES) {
            nanos.add(input.readInt());
        }
        return !nanos.isEmpty();
    }

    @Override
    public Date read(Kryo kryo, Input input, Class<? extends Date> type) {
        Timestamp value = (Timestamp) super.read(kryo, input, type);
        if (!nanos.isEmpty()) {
            value.setNanos(nanos.remove());
        }
        return value;
    }
}
