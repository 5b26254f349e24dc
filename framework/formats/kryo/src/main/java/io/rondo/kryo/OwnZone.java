package io.rondo.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.stream.Stream;

/** A time zone whose id does not tell its rules: a {@link SimpleTimeZone}, or a zone of the JDK with another id or offset. */
final class OwnZone extends Serializer<TimeZone> {
    // The modes of a rule, as the serialized form of SimpleTimeZone numbers them.
    private static final int ON_OR_AFTER_DAY = 3;
    private static final int ON_OR_BEFORE_DAY = 4;

    private static final int NUMBERS_OF_RULE = 5;

    @Override
    public void write(Kryo kryo, Output output, TimeZone zone) {
        output.writeString(zone.getID());
        output.writeInt(zone.getRawOffset());
        output.writeBoolean(zone instanceof SimpleTimeZone);
        if (zone instanceof SimpleTimeZone) {
            output.writeInt(zone.getDSTSavings());
            if (zone.useDaylightTime()) {
                writeRule(output, zone, "start");
                writeRule(output, zone, "end");
                output.writeInt((int) JdkFields.get(zone, "startYear"));
            }
        } else {
            output.writeString(Stream.of(TimeZone.getAvailableIDs(zone.getRawOffset()))
                    .filter(id -> TimeZone.getTimeZone(id).hasSameRules(zone))
                    .findFirst()
                    .orElse(zone.getID()));
        }
    }

    /** Writes the arguments that the constructor takes for a rule. It tells the modes by their signs. */
    private static void writeRule(Output output, TimeZone zone, String rule) {
        int mode = (int) JdkFields.get(zone, rule + "Mode");
        int day = (int) JdkFields.get(zone, rule + "Day");
        int dayOfWeek = (int) JdkFields.get(zone, rule + "DayOfWeek");
        output.writeInt((int) JdkFields.get(zone, rule + "Month"));
        output.writeInt(mode == ON_OR_BEFORE_DAY ? -day : day);
        output.writeInt(mode >= ON_OR_AFTER_DAY ? -dayOfWeek : dayOfWeek);
        output.writeInt((int) JdkFields.get(zone, rule + "Time"));
        output.writeInt((int) JdkFields.get(zone, rule + "TimeMode"));
    }

    @Override
    public TimeZone read(Kryo kryo, Input input, Class<? extends TimeZone> type) {
        String id = input.readString();
        int offset = input.readInt();
        if (input.readBoolean()) {
            return readSimple(input, id, offset);
        }
        TimeZone zone = TimeZone.getTimeZone(input.readString());
        zone.setID(id);
        if (zone.getRawOffset() != offset) {
            zone.setRawOffset(offset);
        }
        return zone;
    }

    private static TimeZone readSimple(Input input, String id, int offset) {
        int savings = input.readInt();
        if (savings == 0) {
            return new SimpleTimeZone(offset, id);
        }
        int[] start = input.readInts(NUMBERS_OF_RULE);
        int[] end = input.readInts(NUMBERS_OF_RULE);
        SimpleTimeZone zone = new SimpleTimeZone(
                offset, id, start[0], start[1], start[2], start[3], start[4], end[0], end[1], end[2], end[3], end[4],
                savings);
        zone.setStartYear(input.readInt());
        return zone;
    }
}
