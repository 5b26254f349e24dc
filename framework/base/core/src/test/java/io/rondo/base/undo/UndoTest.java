package io.rondo.base.undo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UndoTest {
    private final UndoLog log = new UndoLog();

    /** Makes the same random change to the map and to a map of the JDK. */
    private static void changeBoth(Random random, Map<Integer, Integer> map, Map<Integer, Integer> model) {
        int key = random.nextInt(12);
        int value = random.nextInt(100);
        switch (random.nextInt(6)) {
            case 0, 1 -> assertEquals(model.put(key, value), map.put(key, value));
            case 2 -> assertEquals(model.remove(key), map.remove(key));
            case 3 -> assertEquals(model.merge(key, value, Integer::sum), map.merge(key, value, Integer::sum));
            case 4 -> assertEquals(model.computeIfAbsent(key, k -> value), map.computeIfAbsent(key, k -> value));
            default -> {
                if (value == 0) {
                    model.clear();
                    map.clear();
                }
            }
        }
    }

    private void compareWithModel(Map<Integer, Integer> map, Map<Integer, Integer> model) {
        long seed = Long.getLong("rondo.seed", System.nanoTime());
        Random random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            Map<Integer, Integer> before = new LinkedHashMap<>(model);
            for (int i = random.nextInt(8); i > 0; i--) {
                changeBoth(random, map, model);
            }
            assertEquals(new ArrayList<>(model.entrySet()), new ArrayList<>(map.entrySet()), "seed " + seed);
            if (random.nextBoolean()) {
                log.commit();
            } else {
                log.rollback();
                assertEquals(new ArrayList<>(before.entrySet()), new ArrayList<>(map.entrySet()), "seed " + seed);
                model.clear();
                model.putAll(before);
            }
        }
    }

    @Test
    void aSortedMapIsRolledBack() {
        compareWithModel(new UndoSortedMap<>(log), new TreeMap<>());
    }

    @Test
    void aLinkedMapIsRolledBackWithItsOrder() {
        compareWithModel(new UndoLinkedMap<>(log), new LinkedHashMap<>());
    }

    @Test
    void aValueNeedsOneUndoStepForEachCommit() {
        UndoValue<Integer> value = new UndoValue<>(log, 0);
        for (int round = 1; round <= 3; round++) {
            for (int i = 0; i < 1_000; i++) {
                value.set(value.get() + 1);
            }
            assertEquals(1, log.size());
            log.commit();
            value.set(-1);
            log.rollback();
            assertEquals(1_000 * round, value.get());
        }
    }

    @Test
    void aKeyNeedsOneUndoStepForEachCommit() {
        UndoMap<String, Integer> map = new UndoMap<>(log);
        UndoMap<String, Integer> equal = new UndoMap<>(log);
        map.put("kept", 0);
        equal.put("kept", 0);
        log.commit();
        for (int i = 1; i <= 1_000; i++) {
            map.put("kept", i);
            equal.put("kept", i);
            map.put("removed", i);
            map.remove("removed");
        }
        assertEquals(3, log.size());
        log.rollback();
        assertEquals(Map.of("kept", 0), map);
        assertEquals(Map.of("kept", 0), equal);
    }

    @Test
    void aValueThatChangedTwiceIsRolledBackToItsFirstValue() {
        UndoValue<String> value = new UndoValue<>(log, "first");
        value.set("second");
        value.set("third");
        log.rollback();
        assertEquals("first", value.get());
    }

    @Test
    void iteratorsAndEntriesAreReadOnly() {
        UndoMap<String, String> map = new UndoMap<>(log);
        map.put("key", "value");
        assertThrows(UnsupportedOperationException.class, () -> map.values().removeIf("value"::equals));
        assertThrows(
                UnsupportedOperationException.class,
                () -> map.entrySet().iterator().next().setValue("other"));
    }

    @Test
    void keepLastRemovesTheOldestKeys() {
        UndoLinkedMap<Integer, String> map = new UndoLinkedMap<>(log);
        for (int i = 0; i < 5; i++) {
            map.put(i, "value");
        }
        map.keepLast(2);
        assertEquals(List.of(3, 4), List.copyOf(map.keySet()));
        log.rollback();
        assertEquals(0, map.size());
    }
}
