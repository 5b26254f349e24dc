package io.rondo.engine.data.codec;

import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/** Encodes the instant, the offset and the name of the zone. */
record ZonedDateTimeCodec() implements Codec<ZonedDateTime> {
    @Override
    public void write(ZonedDateTime value, ByteOutput out) {
        ScalarCodecs.LONG.write(value.toEpochSecond(), out);
        ScalarCodecs.LONG.write((long) value.getNano(), out);
        ScalarCodecs.LONG.write((long) value.getOffset().getTotalSeconds(), out);
        BytesCodec.STRING.write(value.getZone().getId(), out);
    }

    @Override
    public ZonedDateTime read(ByteInput in) {
        long seconds = ScalarCodecs.LONG.read(in);
        long nanos = ScalarCodecs.LONG.read(in);
        long offset = ScalarCodecs.LONG.read(in);
        return ZonedDateTime.ofInstant(
                ScalarCodecs.local(seconds, nanos, offset),
                ZoneOffset.ofTotalSeconds((int) offset),
                ZoneId.of(BytesCodec.STRING.read(in)));
    }

    @Override
    public boolean ordered() {
        return true;
    }

    @Override
    public String name() {
        return "zoned-date-time";
    }
}
