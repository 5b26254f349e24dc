package io.rondo.kryo;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A codec that has seen many values writes and reads exactly what Kryo does. */
@SuppressWarnings("unused") // the codecs read the fields
class FlatObjectsTest {
    private final Random random = new Random(1);

    static class Base {
        private long id;
        String name;
    }

    static final class All extends Base {
        private final int number;
        boolean flag;
        byte small;
        short medium;
        char letter;
        float ratio;
        double score;
        String alias;
        Long boxed;
        Long sameBox;
        DayOfWeek weekday;
        LocalDate day;
        LocalTime time;
        LocalDateTime stamp;
        Instant instant;
        UUID uuid;
        double[] vector;
        double[] sameVector;
        byte[] raw;

        All(int number) {
            this.number = number;
        }
    }

    static final class Preset {
        String text = "preset";
    }

    static final class Nested {
        Base base;
    }

    private <T> T orNull(T value) {
        return random.nextInt(4) == 0 ? null : value;
    }

    private <T extends Base> T named(T base) {
        ((Base) base).id = random.nextLong() >> random.nextInt(64);
        base.name = orNull((random.nextBoolean() ? "a" : "\u00e9\ud800").repeat(random.nextInt(70)));
        return base;
    }

    private All all() {
        All all = named(new All(random.nextInt()));
        all.flag = random.nextBoolean();
        all.small = (byte) all.number;
        all.medium = (short) all.number;
        all.letter = (char) all.number;
        all.ratio = random.nextFloat();
        all.score = random.nextGaussian();
        all.alias = all.flag ? all.name : orNull("other");
        all.boxed = orNull(random.nextLong());
        all.sameBox = all.boxed;
        all.weekday = orNull(DayOfWeek.FRIDAY);
        all.day = orNull(LocalDate.ofEpochDay(all.medium));
        all.time = orNull(LocalTime.NOON);
        all.stamp = orNull(LocalDateTime.MAX);
        all.instant = orNull(Instant.ofEpochMilli(all.number));
        all.uuid = orNull(new UUID(all.number, 1));
        all.vector = orNull(random.doubles(random.nextInt(3)).toArray());
        all.sameVector = orNull(all.vector);
        all.raw = orNull(new byte[] {all.small});
        return all;
    }

    private static <T> void check(Class<T> type, Supplier<T> values) {
        Codec<T> fresh = Codecs.value(type);
        Codec<T> warm = Codecs.value(type);
        T first = values.get();
        for (int i = 0; i < 5_000; i++) {
            warm.encode(first);
        }
        for (int i = 0; i < 500; i++) {
            T value = values.get();
            byte[] bytes = fresh.encode(value);
            assertArrayEquals(bytes, warm.encode(value), type.getName());
            assertArrayEquals(bytes, fresh.encode(warm.decode(bytes)), type.getName());
        }
    }

    @Test
    void fieldsOfAllSimpleTypesWithNullsAndSharedObjects() {
        check(All.class, this::all);
    }

    @Test
    void subclassesAmongTheValues() {
        check(Base.class, () -> random.nextBoolean() ? all() : named(new Base()));
    }

    @Test
    void aNullReplacesWhatTheConstructorHasSet() {
        check(Preset.class, () -> {
            Preset preset = new Preset();
            preset.text = orNull("text");
            return preset;
        });
    }

    @Test
    void arraysOfPrimitives() {
        check(int[].class, () -> random.ints(random.nextInt(200)).toArray());
        check(long[].class, () -> random.longs(random.nextInt(9)).toArray());
        check(double[].class, () -> random.doubles(random.nextInt(9)).toArray());
        check(float[].class, () -> new float[] {random.nextFloat(), Float.NaN});
    }

    @Test
    void kryoKeepsWhatIsNotFlat() {
        var kryo = new Kryo();
        kryo.setRegistrationRequired(false);
        kryo.setReferences(true);
        JdkSerializers.addTo(kryo);
        assertEquals(
                List.of(All.class, int[].class),
                Stream.of(All.class, int[].class, Nested.class, int[][].class, BitSet.class)
                        .filter(type -> FlatObjects.of(type, kryo, new Output(), new Input()) != null)
                        .toList());
    }
}
