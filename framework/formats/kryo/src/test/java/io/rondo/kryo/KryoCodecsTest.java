package io.rondo.kryo;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.IllegalPlan;
import io.rondo.api.codec.NoCodecException;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.math.BigDecimal;
import java.net.URI;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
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

    private static <T> T moved(Class<T> type, T value) {
        return Codecs.value(type).decode(Codecs.value(type).encode(value));
    }

    @Test
    void aValueOfASubclassComesBackAsThat() {
        Dog dog = new Dog();
        dog.friend = dog;

        Dog back = (Dog) moved(Animal.class, dog);

        assertSame(back, back.friend);
        assertEquals(Animal.class, moved(Animal.class, new Animal()).getClass());
        assertEquals(Dog.class, moved(Dog.class, new Dog()).getClass());
    }

    @SuppressWarnings("serial")
    static final class Counts extends HashMap<String, Long> {
        final Runnable listener = () -> {};
    }

    static final class Zoo {
        List<Animal> animals = List.of();
        UUID id = new UUID(1, 2);
        URI site = URI.create("urn:zoo");
        Object any;
    }

    @Test
    void aBeanHoldsOtherBeansAndTheUsualClassesOfTheJdk() {
        Zoo zoo = new Zoo();
        zoo.animals = Stream.of(new Dog(), null, new Animal()).toList();
        for (Object any : List.of(
                List.of("a"),
                List.of(1, 2, 3),
                Arrays.asList("a", null),
                Set.of("a"),
                Map.of("a", Instant.EPOCH),
                Collections.emptyList(),
                Collections.unmodifiableList(new ArrayList<>(List.of(zoo.id, BigDecimal.ONE))))) {
            zoo.any = any;
            Zoo back = moved(Zoo.class, zoo);

            assertEquals(any, back.any);
            assertEquals(any.getClass(), back.any.getClass());
            assertEquals(
                    List.of(zoo.id, zoo.site, Dog.class),
                    List.of(back.id, back.site, back.animals.get(0).getClass()));
        }
    }

    @Test
    void whatWouldNotComeBackWholeIsRefused() {
        String captured = "Rex".repeat(2);
        Zoo zoo = new Zoo();
        for (Object any : List.of(
                new Counts(), Collections.unmodifiableSet(new TreeSet<>(String.CASE_INSENSITIVE_ORDER)), new Animal() {
                    @Override
                    public String toString() {
                        return captured;
                    }
                })) {
            zoo.any = any;
            String message = assertThrows(IllegalArgumentException.class, () -> moved(Zoo.class, zoo))
                    .getMessage();
            assertTrue(message.contains(any.getClass().getName()), message);
        }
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

    static final class Visit {
        Timestamp first;
        Set<Timestamp> all = new HashSet<>();
        transient int count;
    }

    @Test
    void timestampsKeepTheirNanosecondsAndTheirStoredForm() {
        Visit visit = new Visit();
        visit.first = Timestamp.from(Instant.ofEpochSecond(-1, 1));
        visit.all.addAll(List.of(visit.first, Timestamp.from(Instant.ofEpochSecond(-1, 2)), new Timestamp(5)));
        assertEquals(visit.all, moved(Visit.class, visit).all);
        visit.count = 3;
        Visit copy = Codecs.value(Visit.class).copy(visit);
        assertEquals(List.of(visit.all, 3), List.of(copy.all, copy.count));
        assertArrayEquals(new byte[] {1, 5}, Codecs.value(Timestamp.class).encode(new Timestamp(5)));
    }

    enum ByLength implements Comparator<String> {
        INSTANCE;

        @Override
        public int compare(String left, String right) {
            return Integer.compare(left.length(), right.length());
        }
    }

    static final class ByLastLetter implements Comparator<String> {
        @Override
        public int compare(String left, String right) {
            return left.charAt(left.length() - 1) - right.charAt(right.length() - 1);
        }
    }

    private static List<Object> drained(Object queue) {
        return Stream.<Object>generate(((PriorityQueue<?>) queue)::poll)
                .limit(3)
                .toList();
    }

    @Test
    void aPriorityQueueKeepsItsComparator() {
        List<String> words = List.of("az", "Bxy", "c");
        Zoo zoo = new Zoo();
        for (Comparator<String> order : List.<Comparator<String>>of(
                Comparator.naturalOrder(),
                Comparator.reverseOrder(),
                String.CASE_INSENSITIVE_ORDER,
                ByLength.INSTANCE,
                new ByLastLetter(),
                new ByLastLetter().reversed())) {
            PriorityQueue<String> queue = new PriorityQueue<>(order);
            queue.addAll(words);
            zoo.any = queue;
            List<String> expected = words.stream().sorted(order).toList();
            assertEquals(expected, drained(moved(PriorityQueue.class, queue)));
            assertEquals(expected, drained(moved(Zoo.class, zoo).any));
        }
        zoo.any = new PriorityQueue<>(Comparator.comparing(String::length));
        String message = assertThrows(IllegalArgumentException.class, () -> moved(Zoo.class, zoo))
                .getMessage();
        assertTrue(message.contains("Write that comparator as a static class"), message);
    }
}
