package io.rondo.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.IllegalPlan;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Lambdas give the same after they were encoded and decoded, or are refused. */
class CaptureTest {
    interface Portable extends Serializable {
        Object get();
    }

    record Pair<A, B>(A first, B second) {}

    static final class Bean {
        int count;
    }

    private static Object copied(Portable lambda) throws IOException {
        return ((Portable) CaptureReader.decode(CaptureWriter.encode(lambda), CaptureTest.class.getClassLoader()))
                .get();
    }

    private static void assertRefused(String part, Portable lambda) {
        String message = assertThrows(IllegalPlan.class, () -> copied(lambda)).getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void valuesArriveEqual() throws IOException {
        for (Object value : Arrays.asList(
                null,
                1,
                2L,
                -0.0,
                'c',
                "",
                "größer ".repeat(20_000),
                TimeUnit.DAYS,
                new BigDecimal("1.50"),
                Instant.EPOCH,
                List.of(),
                Arrays.asList(1, null, "mixed"),
                EnumSet.of(TimeUnit.DAYS),
                Map.of("a", Set.of(new Pair<>(1, Optional.of(new Pair<>("b", null))))),
                int.class,
                String[].class,
                Path.of("a b"),
                new Args(List.of("in")))) {
            assertEquals(value, copied(() -> value));
        }
    }

    record Taxed(long cents) {
        Taxed {
            cents = cents * 121 / 100;
        }
    }

    @Test
    void aRecordKeepsWhatItsConstructorHasDerived() throws IOException {
        Taxed taxed = new Taxed(100);
        assertEquals(taxed, copied(() -> taxed));
    }

    @Test
    void variablesKeepTheirTypes() throws IOException {
        int index = 1;
        double[][] matrix = {{1}, {2, 3}};
        HashMap<String, Integer> map = new HashMap<>(Map.of("a", 4));
        ArrayDeque<String> queue = new ArrayDeque<>(List.of("x", "y"));
        Pattern pattern = Pattern.compile("a+", Pattern.CASE_INSENSITIVE);
        Bean bean = new Bean();
        bean.count = 5;
        Portable inner = () -> bean.count;
        assertEquals(
                List.of(3.0, 4, "y", true, 5),
                copied(() -> List.of(
                        matrix[index][index],
                        map.get("a"),
                        queue.getLast(),
                        pattern.matcher("AA").matches(),
                        inner.get())));
    }

    @Test
    void sortedCollectionsKeepTheirOrder() throws IOException {
        TreeSet<String> set = new TreeSet<>(Comparator.reverseOrder());
        set.addAll(List.of("a", "b"));
        TreeMap<String, Integer> map = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        map.put("a", 1);
        assertEquals(List.of("b", 1), copied(() -> List.of(set.first(), map.get("A"))));
    }

    @Test
    void whatCannotBeCopiedIsNamed() {
        Thread thread = Thread.currentThread();
        assertRefused("captures a java.lang.Thread", () -> thread);
        Supplier<String> plain = () -> "";
        assertRefused("not Serializable", () -> plain);
        List<Object> ring = new ArrayList<>();
        ring.add(Optional.of(ring));
        assertRefused("contains itself", () -> ring);
        EnumSet<TimeUnit> units = EnumSet.of(TimeUnit.DAYS);
        assertRefused("Declare collections as List, Set or Map", () -> units);
    }

    @Test
    void viewsOfSortedCollectionsFindTheSameKeys() throws IOException {
        Map<String, Integer> sorted = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        sorted.put("a", 1);
        Map<String, Integer> map = Collections.unmodifiableMap(sorted);
        Set<String> set = map.keySet();
        assertEquals(List.of(true, true), copied(() -> List.of(map.containsKey("A"), set.contains("A"))));
    }

    static final class Lenient extends HashMap<String, Integer> {
        private static final long serialVersionUID = 1;

        @Override
        public Integer get(Object key) {
            return getOrDefault(key, 7);
        }
    }

    static final class Echo extends AbstractMap<String, Object> {
        @Override
        public Object get(Object key) {
            return key;
        }

        @Override
        public Set<Entry<String, Object>> entrySet() {
            return Set.of();
        }
    }

    @Test
    void aCollectionKeepsItsRulesAndItsDefaults() throws IOException {
        Properties defaults = new Properties();
        defaults.setProperty("a", "default");
        Properties properties = new Properties(defaults);
        Map<String, Integer> map = new Lenient();
        Map<String, Object> echo = new Echo();
        assertEquals(
                List.of("default", 7, "a"),
                copied(() -> List.of(properties.getProperty("a"), map.get("a"), echo.get("a"))));
    }

    @Test
    void aPatternWhoseCopyWouldMatchMoreIsRefused() throws IOException {
        Pattern late = Pattern.compile("a(?i)b");
        assertTrue(Pattern.compile(late.pattern(), late.flags()).matcher("AB").matches());
        assertRefused("flags change", () -> late);
        Pattern grouped = Pattern.compile("(?s)a(?i:b)");
        assertEquals(
                List.of(true, false),
                copied(() -> List.of(
                        grouped.matcher("aB").matches(), grouped.matcher("AB").matches())));
    }
}
