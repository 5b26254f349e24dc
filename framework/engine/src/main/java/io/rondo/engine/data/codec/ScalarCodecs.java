package io.rondo.engine.data.codec;

import io.rondo.api.codec.ByteView;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** The codecs of types without components. Encodings sort as {@code compareTo} does if the type has it. */
final class ScalarCodecs {
    private static final long NANOS = 1_000_000_000L;

    static final Codec<Long> LONG = new NumberCodec<>("long", 8, n -> n, n -> n);
    private static final Map<Class<?>, Codec<?>> ALL = all();

    private ScalarCodecs() {}

    /** Null if the type is not one of these. */
    static Codec<?> of(Class<?> type) {
        return type == Date.class ? DateCodec.ofKeys() : ALL.get(type);
    }

    /** Only for keys, and only if the job has no codec of its own: stored values have Kryo's bytes, or that codec's. */
    static Codec<Currency> currency() {
        return new FunctionCodec<>(
                "currency",
                true,
                (currency, out) -> BytesCodec.STRING.write(currency.getCurrencyCode(), out),
                in -> Currency.getInstance(BytesCodec.STRING.read(in)));
    }

    private static Map<Class<?>, Codec<?>> all() {
        Map<Class<?>, Codec<?>> codecs = new HashMap<>();
        codecs.put(Long.class, LONG);
        codecs.put(Integer.class, new NumberCodec<>("int", 4, Integer::longValue, n -> (int) n));
        codecs.put(Short.class, new NumberCodec<>("short", 2, Short::longValue, n -> (short) n));
        codecs.put(Byte.class, new NumberCodec<>("byte", 1, Byte::longValue, n -> (byte) n));
        codecs.put(Boolean.class, new NumberCodec<>("boolean", 1, b -> b ? 1 : 0, n -> n != 0));
        codecs.put(Double.class, new NumberCodec<>("double", 8, NumberCodec::sortable, NumberCodec::unsortable));
        codecs.put(Float.class, new NumberCodec<>("float", 8, f -> NumberCodec.sortable(f), n ->
                (float) NumberCodec.unsortable(n)));
        codecs.put(Character.class, new NumberCodec<>("char", 4, c -> c, n -> (char) n));
        codecs.put(String.class, BytesCodec.STRING);
        codecs.put(byte[].class, BytesCodec.BYTES);
        codecs.put(ByteView.class, BytesCodec.VIEW);
        codecs.put(Void.class, new SingletonCodec<Void>("void", null));
        codecs.put(
                BigInteger.class,
                new FunctionCodec<>("big-integer", true, ScalarCodecs::writeBig, ScalarCodecs::readBig));
        codecs.put(BigDecimal.class, BigDecimalCodec.EXACT);
        codecs.put(
                UUID.class,
                new NumbersCodec<>(
                        "uuid",
                        2,
                        true,
                        id -> new long[] {id.getMostSignificantBits(), id.getLeastSignificantBits()},
                        n -> new UUID(n[0], n[1])));
        addTimes(codecs);
        addTimesWithZones(codecs);
        return Map.copyOf(codecs);
    }

    private static void addTimes(Map<Class<?>, Codec<?>> codecs) {
        codecs.put(LocalDate.class, new NumberCodec<>("date", 8, LocalDate::toEpochDay, LocalDate::ofEpochDay));
        codecs.put(LocalTime.class, new NumberCodec<>("time", 8, LocalTime::toNanoOfDay, LocalTime::ofNanoOfDay));
        codecs.put(Year.class, new NumberCodec<>("year", 4, Year::getValue, n -> Year.of((int) n)));
        codecs.put(
                YearMonth.class,
                new NumberCodec<>(
                        "year-month",
                        8,
                        month -> 12L * month.getYear() + month.getMonthValue() - 1,
                        n -> YearMonth.of((int) Math.floorDiv(n, 12L), (int) Math.floorMod(n, 12L) + 1)));
        codecs.put(
                MonthDay.class,
                new NumberCodec<>(
                        "month-day",
                        4,
                        day -> 100L * day.getMonthValue() + day.getDayOfMonth(),
                        n -> MonthDay.of((int) (n / 100), (int) (n % 100))));
        codecs.put(DayOfWeek.class, new NumberCodec<>("weekday", 1, DayOfWeek::getValue, n -> DayOfWeek.of((int) n)));
        codecs.put(
                Instant.class,
                new NumbersCodec<>(
                        "instant",
                        2,
                        true,
                        time -> new long[] {time.getEpochSecond(), time.getNano()},
                        n -> Instant.ofEpochSecond(n[0], n[1])));
        codecs.put(
                LocalDateTime.class,
                new NumbersCodec<>(
                        "local-date-time",
                        2,
                        true,
                        time -> new long[] {
                            time.toLocalDate().toEpochDay(), time.toLocalTime().toNanoOfDay()
                        },
                        n -> LocalDateTime.of(LocalDate.ofEpochDay(n[0]), LocalTime.ofNanoOfDay(n[1]))));
        codecs.put(
                Duration.class,
                new NumbersCodec<>(
                        "duration",
                        2,
                        true,
                        length -> new long[] {length.getSeconds(), length.getNano()},
                        n -> Duration.ofSeconds(n[0], n[1])));
        codecs.put(
                Period.class, // not ordered: months differ in length
                new NumbersCodec<>(
                        "period",
                        3,
                        false,
                        length -> new long[] {length.getYears(), length.getMonths(), length.getDays()},
                        n -> Period.of((int) n[0], (int) n[1], (int) n[2])));
    }

    /** Times are ordered by instant, then by offset, then by zone. */
    private static void addTimesWithZones(Map<Class<?>, Codec<?>> codecs) {
        codecs.put(
                ZoneOffset.class, // compareTo puts the largest offset first
                new NumberCodec<>(
                        "offset", 4, offset -> -offset.getTotalSeconds(), n -> ZoneOffset.ofTotalSeconds((int) -n)));
        codecs.put(
                OffsetDateTime.class,
                new NumbersCodec<>(
                        "offset-date-time",
                        3,
                        true,
                        time -> new long[] {
                            time.toEpochSecond(),
                            time.getNano(),
                            time.getOffset().getTotalSeconds()
                        },
                        n -> local(n).atOffset(ZoneOffset.ofTotalSeconds((int) n[2]))));
        codecs.put(
                OffsetTime.class,
                new NumbersCodec<>(
                        "offset-time",
                        2,
                        true,
                        time -> new long[] {
                            time.toLocalTime().toNanoOfDay() - time.getOffset().getTotalSeconds() * NANOS,
                            time.getOffset().getTotalSeconds()
                        },
                        n -> OffsetTime.of(
                                LocalTime.ofNanoOfDay(n[0] + n[1] * NANOS), ZoneOffset.ofTotalSeconds((int) n[1]))));
        codecs.put(ZoneId.class, new FunctionCodec<>("zone", false, ScalarCodecs::writeZone, ScalarCodecs::readZone));
        codecs.put(
                ZonedDateTime.class,
                new FunctionCodec<>("zoned-date-time", true, ScalarCodecs::writeZoned, ScalarCodecs::readZoned));
    }

    /** @param numbers seconds since 1970, nanoseconds, and the offset in seconds */
    private static LocalDateTime local(long... numbers) {
        return LocalDateTime.ofEpochSecond(numbers[0], (int) numbers[1], ZoneOffset.ofTotalSeconds((int) numbers[2]));
    }

    /** Encodes the number of bytes, negated for a negative number, and then the bytes: two's complement, big-endian. */
    private static void writeBig(BigInteger value, ByteOutput out) {
        byte[] bytes = value.toByteArray();
        LONG.write((long) (value.signum() < 0 ? -bytes.length : bytes.length), out);
        out.write(bytes, 0, bytes.length);
    }

    private static BigInteger readBig(ByteInput in) {
        int length = (int) Math.abs(LONG.read(in));
        in.position += length;
        return new BigInteger(in.bytes, in.position - length, length);
    }

    private static void writeZone(ZoneId zone, ByteOutput out) {
        BytesCodec.STRING.write(zone.getId(), out);
    }

    private static ZoneId readZone(ByteInput in) {
        return ZoneId.of(BytesCodec.STRING.read(in));
    }

    /** Encodes the instant, the offset and the name of the zone. */
    private static void writeZoned(ZonedDateTime value, ByteOutput out) {
        LONG.write(value.toEpochSecond(), out);
        LONG.write((long) value.getNano(), out);
        LONG.write((long) value.getOffset().getTotalSeconds(), out);
        writeZone(value.getZone(), out);
    }

    private static ZonedDateTime readZoned(ByteInput in) {
        long seconds = LONG.read(in);
        long nanos = LONG.read(in);
        long offset = LONG.read(in);
        return ZonedDateTime.ofInstant(
                local(seconds, nanos, offset), ZoneOffset.ofTotalSeconds((int) offset), readZone(in));
    }

    /** The codec of types that consist of a fixed number of integers. */
    private record NumbersCodec<T>(
            String name, int count, boolean ordered, Function<T, long[]> toNumbers, Function<long[], T> fromNumbers)
            implements Codec<T> {
        @Override
        public void write(T value, ByteOutput out) {
            for (long number : toNumbers.apply(value)) {
                NumberCodec.writeLong(number, out);
            }
        }

        @Override
        public T read(ByteInput in) {
            long[] numbers = new long[count];
            for (int i = 0; i < count; i++) {
                numbers[i] = NumberCodec.readLong(in);
            }
            return fromNumbers.apply(numbers);
        }

        @Override
        public int fixedLength() {
            return 8 * count;
        }
    }
}
