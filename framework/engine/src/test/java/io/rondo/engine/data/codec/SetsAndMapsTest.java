package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import java.time.DayOfWeek;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A set or a map behaves after a shuffle or a copy as it did before, or is refused. */
@SuppressWarnings({"NonApiType", "IdentityHashMapUsage"})
class SetsAndMapsTest {
    record Headers(Map<String, Integer> byName, long after) {}

    record Tags(Set<String> names, String after) {}

    record Days(Set<DayOfWeek> open, Map<DayOfWeek, Integer> hours) {}

    record Concrete(HashMap<String, Integer> map, HashSet<String> set, SortedSet<String> sorted) {}

    sealed interface Part {}

    record Nest(Optional<List<Map<String, Set<String>>>> deep) implements Part {}

    private static final Comparator<String> BY_LENGTH = Comparator.comparing(String::length);

    private static final List<Comparator<String>> KNOWN_ORDERS = List.of(
            Comparator.naturalOrder(),
            Comparator.reverseOrder(),
            String.CASE_INSENSITIVE_ORDER,
            String.CASE_INSENSITIVE_ORDER.reversed());

    private static <T> T sent(Class<T> type, T value) {
        Codec<T> codec = Codecs.value(type);
        return codec.decode(codec.encode(value));
    }

    private static <T> T copied(Class<T> type, T value) {
        return type.cast(Copies.of(DataType.of(type)).apply(value));
    }

    private static <T> List<T> both(Class<T> type, T value) {
        return List.of(sent(type, value), copied(type, value));
    }

    private static <M extends Map<String, Integer>> M filled(M map) {
        List.of("bb", "Ccc", "a").forEach(name -> map.put(name, name.length()));
        return map;
    }

    private static <S extends Set<String>> S filledSet(S set) {
        set.addAll(List.of("bb", "Ccc", "a"));
        return set;
    }

    /** What a function could see of a map. */
    private static String used(Map<String, Integer> map) {
        String before = map + " " + map.get("BB") + " " + map.get("bb");
        map.put("B", 0);
        return before + " " + map;
    }

    private static String used(Set<String> set) {
        return set + " " + set.contains("BB") + " " + set.add("B") + " " + set;
    }

    @Test
    void mapsKeepTheirOrderAndTheirLookups() {
        List<Supplier<Map<String, Integer>>> kinds = new ArrayList<>(List.of(
                () -> filled(new TreeMap<>()),
                () -> filled(new TreeMap<String, Integer>()).descendingMap(),
                () -> filled(new LinkedHashMap<>()),
                () -> filled(new LinkedHashMap<>(4, 0.75f, true)),
                () -> Collections.synchronizedMap(filled(new LinkedHashMap<>()))));
        for (Comparator<String> order : KNOWN_ORDERS) {
            kinds.add(() -> new TreeMap<>(order));
            kinds.add(() -> filled(new TreeMap<>(order)));
            kinds.add(() -> filled(new ConcurrentSkipListMap<>(order)));
            kinds.add(() -> Collections.synchronizedMap(filled(new TreeMap<>(order))));
        }
        for (var kind : kinds) {
            for (Headers back : both(Headers.class, new Headers(kind.get(), 7))) {
                assertEquals(used(kind.get()), used(back.byName));
                assertEquals(7, back.after);
            }
        }
    }

    @Test
    void setsDoSoToo() {
        for (Comparator<String> order : KNOWN_ORDERS) {
            Set<String> names = Collections.unmodifiableSet(filledSet(new TreeSet<>(order)));
            for (Tags back : both(Tags.class, new Tags(names, "end"))) {
                assertEquals(used(filledSet(new TreeSet<>(order))), used(back.names));
                assertEquals("end", back.after);
            }
        }
    }

    @Test
    void aDeclaredClassDoesNotHideTheOrder() {
        Supplier<Concrete> value = () -> new Concrete(
                filled(new LinkedHashMap<>()),
                filledSet(new LinkedHashSet<>()),
                filledSet(new TreeSet<>(Comparator.reverseOrder())));
        for (Concrete back : both(Concrete.class, value.get())) {
            assertEquals(used(value.get().map), used(back.map));
            assertEquals(used(value.get().set), used(back.set));
            assertEquals(used(value.get().sorted), used(back.sorted));
        }
    }

    @Test
    void constantsStayInTheirOrder() {
        for (Days back : both(Days.class, new Days(EnumSet.of(DayOfWeek.FRIDAY), new EnumMap<>(DayOfWeek.class)))) {
            back.open.add(DayOfWeek.MONDAY);
            back.hours.put(DayOfWeek.SUNDAY, 0);
            back.hours.put(DayOfWeek.MONDAY, 8);
            assertEquals("[MONDAY, FRIDAY] {MONDAY=8, SUNDAY=0}", back.open + " " + back.hours);
        }
    }

    @Test
    void aCopyKeepsAnyComparatorAtAnyDepth() {
        Map<String, Set<String>> map = new TreeMap<>(BY_LENGTH);
        map.put("key", filledSet(new TreeSet<>(BY_LENGTH)));
        Nest copy = (Nest) copied(Part.class, new Nest(Optional.of(List.of(map))));

        Set<String> names = copy.deep.orElseThrow().get(0).get("any");
        assertNotSame(map.get("key"), names);
        assertEquals(used(map.get("key")), used(names));
    }

    @Test
    void aCopyKeepsTheKeysOfAnIdentityMap() {
        Map<String, Integer> map = new IdentityHashMap<>();
        String one = String.valueOf(12);
        map.put(one, 1);
        map.put(String.valueOf(12), 2);
        Map<String, Integer> copy = copied(Headers.class, new Headers(map, 0)).byName;
        assertEquals(List.of(2, 1), List.of(copy.size(), copy.get(one)));
    }

    private static final class Latest extends LinkedHashMap<String, Integer> {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
            return size() > 2;
        }
    }

    /** As libraries have them for the headers of HTTP. */
    private static final class Caseless extends AbstractMap<String, Integer> {
        private final Map<String, Integer> entries = filled(new LinkedHashMap<>());

        @Override
        public boolean containsKey(Object key) {
            return entries.keySet().stream().anyMatch(((String) key)::equalsIgnoreCase);
        }

        @Override
        public Set<Entry<String, Integer>> entrySet() {
            return entries.entrySet();
        }
    }

    @Test
    void aPlainMapWithAnotherComparatorIsRefusedOrKeepsItsPresentOrder() {
        Map<String, Integer> byLength = filled(new TreeMap<>(BY_LENGTH));
        for (Map<String, Integer> map : List.of(byLength, Collections.unmodifiableMap(byLength))) {
            Exception refusal = assertThrows(RondoException.class, () -> sent(Headers.class, new Headers(map, 0)));
            assertTrue(refusal.getMessage().contains("loses its comparator"), refusal::getMessage);
            Warnings.Watch accepting = Warnings.watch(Map.of("rondo.accept", "changed-value"));
            try (accepting) {
                assertEquals(
                        "{a=1, bb=2, Ccc=3}",
                        sent(Headers.class, new Headers(map, 0)).byName.toString());
            }
        }
    }

    private static final class Counts extends HashMap<String, Integer> {
        private static final long serialVersionUID = 1L;

        void add(String word) {
            merge(word, 1, Integer::sum);
        }
    }

    @Test
    void aMethodThatOverridesNothingIsNoRule() {
        Counts counts = new Counts();
        counts.add("a");
        for (Headers back : both(Headers.class, new Headers(counts, 0))) {
            assertEquals(Map.of("a", 1), back.byName);
        }
    }

    @Test
    void whatCannotBeSentIsRefusedWithClassCauseAndRemedy() {
        assertRefused(new IdentityHashMap<>(), "java.util.IdentityHashMap", "identity", "LinkedHashMap");
        assertRefused(new Latest(), "Latest", "rules of its own");
        assertRefused(new Caseless(), "Caseless", "rules of its own");
        Set<String> byIdentity = Collections.newSetFromMap(new IdentityHashMap<>());
        assertThrows(IllegalArgumentException.class, () -> sent(Tags.class, new Tags(byIdentity, "")));
        assertThrows(IllegalArgumentException.class, () -> copied(Headers.class, new Headers(new Latest(), 0)));
    }

    private static void assertRefused(Map<String, Integer> map, String... parts) {
        String message = assertThrows(IllegalArgumentException.class, () -> sent(Headers.class, new Headers(map, 0)))
                .getMessage();
        assertTrue(List.of(parts).stream().allMatch(message::contains), message);
    }

    @Test
    void equalKeysHaveEqualBytesAndOtherEqualitiesAreRefused() {
        Codec<Tags> keys = Codecs.key(Tags.class);
        UnaryOperator<Set<String>> fill = SetsAndMapsTest::filledSet;
        byte[] expected = keys.encode(new Tags(fill.apply(new HashSet<>()), ""));
        assertArrayEquals(expected, keys.encode(new Tags(fill.apply(new TreeSet<>()), "")));
        assertArrayEquals(expected, keys.encode(new Tags(fill.apply(new TreeSet<>(Comparator.reverseOrder())), "")));
        assertThrows(
                IllegalArgumentException.class,
                () -> keys.encode(new Tags(new TreeSet<>(String.CASE_INSENSITIVE_ORDER), "")));
    }

    @Test
    void theBytesOfEarlierReleasesAreReadAndWritten() {
        Codec<Concrete> codec = Codecs.value(Concrete.class);
        var value = new Concrete(filled(new HashMap<>()), filledSet(new HashSet<>()), filledSet(new TreeSet<>()));
        String stored =
                "1a060261058000000103626205800000020443636305800000030b030261" + "036262044363630b03044363630261036262";
        assertEquals(value, codec.decode(HexFormat.of().parseHex(stored)));
        assertEquals(stored, HexFormat.of().formatHex(codec.encode(value)));
    }
}
