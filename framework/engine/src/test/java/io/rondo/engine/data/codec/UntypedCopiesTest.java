package io.rondo.engine.data.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;

class UntypedCopiesTest {
    private static final Comparator<DayOfWeek> BY_NAME = Comparator.comparing(DayOfWeek::name);

    @Test
    @SuppressWarnings("unchecked")
    void aCopyOfACollectionIsItsOwnAndKeepsTheOrder() {
        for (Collection<DayOfWeek> original : List.<Collection<DayOfWeek>>of(
                new TreeSet<>(BY_NAME),
                new ConcurrentSkipListSet<>(BY_NAME),
                new PriorityQueue<>(BY_NAME),
                new ArrayDeque<>(),
                EnumSet.noneOf(DayOfWeek.class))) {
            var copy = (Collection<DayOfWeek>) UntypedCopies.of(original);
            copy.addAll(List.of(DayOfWeek.values()));
            assertTrue(original.isEmpty(), original.getClass().getName());
            original.addAll(List.of(DayOfWeek.values()));
            assertEquals(List.copyOf(original), List.copyOf(copy));
        }
    }

    @Test
    @SuppressWarnings({"unchecked", "IdentityHashMapUsage"})
    void soIsThatOfAMap() {
        for (Map<DayOfWeek, Integer> original : List.<Map<DayOfWeek, Integer>>of(
                new TreeMap<>(BY_NAME),
                new ConcurrentSkipListMap<>(BY_NAME),
                new EnumMap<>(DayOfWeek.class),
                new IdentityHashMap<>())) {
            original.put(DayOfWeek.MONDAY, 1);
            var copy = (Map<DayOfWeek, Integer>) UntypedCopies.of(original);
            copy.put(DayOfWeek.FRIDAY, 5);
            assertEquals(1, original.size(), original.getClass().getName());
            original.put(DayOfWeek.FRIDAY, 5);
            assertEquals(original.toString(), copy.toString());
        }
    }
}
