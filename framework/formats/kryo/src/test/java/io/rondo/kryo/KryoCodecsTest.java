package io.rondo.kryo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.NoCodecException;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plain classes of a job's author are serialised without code of the author. */
class KryoCodecsTest {
    static final class Basket {
        private final String owner;
        private final List<Integer> prices = new ArrayList<>();

        @SuppressWarnings("unused") // Kryo reads it
        private Runnable hook;

        Basket(String owner) {
            this.owner = owner;
        }
    }

    @Test
    void aPlainClassIsSerialised() {
        Codec<Basket> codec = Codecs.value(Basket.class);
        Basket basket = new Basket("Ann");
        basket.prices.add(3);
        ByteOutput out = new ByteOutput(1);
        codec.write(basket, out);
        Basket back = codec.read(new ByteInput().reset(out.bytes, 0, out.position));
        assertEquals("Ann", back.owner);
        assertEquals(List.of(3), back.prices);
    }

    @Test
    void aValueThatCannotBeSerialisedIsRefusedWithAdvice() {
        Codec<Basket> codec = Codecs.value(Basket.class);
        Basket basket = new Basket("Ann");
        basket.hook = () -> {};
        IllegalArgumentException refused =
                assertThrows(IllegalArgumentException.class, () -> codec.write(basket, new ByteOutput(1)));
        assertTrue(refused.getMessage().contains("Basket"), refused::getMessage);
        assertTrue(refused.getMessage().contains("transient"), refused::getMessage);
    }

    static class Animal {
        String name = "";
    }

    static final class Dog extends Animal {
        @SuppressWarnings("unused") // Kryo reads it
        private Animal friend;
    }

    @Test
    void aTypeThatDoesNotTellTheClassOfItsValuesIsRefused() {
        for (Class<?> type : List.of(Number.class, Object.class, Runnable.class, AbstractList.class)) {
            NoCodecException refused = assertThrows(NoCodecException.class, () -> Codecs.value(type));
            assertTrue(refused.getMessage().contains("does not determine"), refused::getMessage);
        }
    }

    @Test
    void aValueOfASubclassIsRefusedSinceItWouldComeBackAsAnother() {
        Codec<Animal> codec = Codecs.value(Animal.class);
        assertThrows(IllegalArgumentException.class, () -> codec.write(new Dog(), new ByteOutput(1)));
        Codec<Dog> dogs = Codecs.value(Dog.class);
        ByteOutput out = new ByteOutput(1);
        dogs.write(new Dog(), out);
        assertEquals(
                Dog.class,
                dogs.read(new ByteInput().reset(out.bytes, 0, out.position)).getClass());
    }

    static final class Holder {
        @SuppressWarnings("unused") // Kryo reads it
        private final Thread thread = new Thread(() -> {});
    }

    @Test
    void aTypeThatCannotBeSerialisedIsRefusedBeforeTheJobRuns() {
        IllegalPlan refused = assertThrows(IllegalPlan.class, () -> Codecs.value(Holder.class));
        assertTrue(refused.getMessage().contains("Holder"), refused::getMessage);
        assertTrue(refused.getMessage().contains("java.lang.Thread"), refused::getMessage);
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Derived(double[] doubled, Date due) {
        Derived {
            doubled = Arrays.stream(doubled).map(x -> 2 * x).toArray();
            due = Date.from(due.toInstant().plusSeconds(1));
        }
    }

    @Test
    void aConstructorDerivesAnArrayOrADateOnce() {
        Codec<Derived> codec = Codecs.value(Derived.class);
        Derived moved = codec.decode(codec.encode(new Derived(new double[] {1}, Date.from(Instant.EPOCH))));

        assertEquals(2, moved.doubled[0]);
        assertEquals(Instant.ofEpochSecond(1), moved.due.toInstant());
    }
}
