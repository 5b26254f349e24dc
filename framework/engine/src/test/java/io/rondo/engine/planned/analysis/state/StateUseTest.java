package io.rondo.engine.planned.analysis.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.api.Function1;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A function that remembers records needs one task; one with a cache or a scratch object must keep all its tasks. */
class StateUseTest {
    private static final Set<String> WORDS = new HashSet<>();
    private static final Map<String, Integer> WEIGHTS = new ConcurrentHashMap<>();
    private static final AtomicBoolean READY = new AtomicBoolean();
    private static final AtomicLong LINES = new AtomicLong();

    private static final StringBuilder SCRATCH = new StringBuilder();
    private static final Lock LOCK = new ReentrantLock();
    private static volatile String current;

    private final Map<String, Function1<String, ?>> functions = new LinkedHashMap<>();

    static final class Holder {
        BigDecimal total = BigDecimal.ZERO;
        char[] buffer = new char[0];
        String pattern;
        boolean ready;
    }

    @Test
    void whatCarriesSomethingToTheNextRecord() {
        Map<String, Integer> map = new HashMap<>();
        Map<String, AtomicInteger> counters = new HashMap<>();
        Map<String, List<String>> groups = new HashMap<>();
        Set<String> set = new HashSet<>();
        List<String> list = new ArrayList<>();
        Deque<String> window = new ArrayDeque<>();
        BitSet bits = new BitSet();
        AtomicLong next = new AtomicLong();
        AtomicBoolean flag = new AtomicBoolean();
        AtomicReference<String> reference = new AtomicReference<>();
        LongAdder adder = new LongAdder();
        Long[] boxed = {0L};
        boolean[] first = {true};
        String[] previous = {null};
        int[] histogram = new int[10];
        char[] lastOfColumn = new char[10];
        Holder holder = new Holder();

        functions.put("get and put", line -> {
            int count = map.getOrDefault(line, 0) + 1;
            map.put(line, count);
            return count;
        });
        functions.put("the last value of each key", line -> {
            Integer last = map.get(line);
            map.put(line, line.length());
            return last;
        });
        functions.put("a map as a set", line -> {
            if (map.containsKey(line)) {
                return false;
            }
            map.put(line, 1);
            return true;
        });
        functions.put("put if absent", line -> map.putIfAbsent(line, 1) == null);
        functions.put("a dictionary", line -> map.computeIfAbsent(line, absent -> map.size()));
        functions.put("contains and add", line -> {
            if (set.contains(line)) {
                return false;
            }
            set.add(line);
            return true;
        });
        functions.put(
                "counters in a map",
                line -> counters.computeIfAbsent(line, absent -> new AtomicInteger())
                        .incrementAndGet());
        functions.put("lists in a map", line -> {
            List<String> group = groups.get(line);
            if (group == null) {
                group = new ArrayList<>();
                groups.put(line, group);
            }
            group.add(line);
            return group.size();
        });
        functions.put("a list", line -> {
            list.add(line);
            return list.size();
        });
        functions.put("a window", line -> {
            window.addLast(line);
            if (window.size() > 3) {
                window.removeFirst();
            }
            return String.join(" ", window);
        });
        functions.put("bits", line -> {
            boolean seen = bits.get(line.length());
            bits.set(line.length());
            return seen;
        });
        functions.put("an adder", line -> {
            adder.increment();
            return adder.sum();
        });
        functions.put("a later get", line -> {
            next.addAndGet(line.length());
            return next.get();
        });
        functions.put("an atomic flag", line -> {
            if (line.equals("BEGIN")) {
                flag.set(true);
            }
            return flag.get();
        });
        functions.put("the last heading", line -> {
            if (line.startsWith("#")) {
                reference.set(line);
            }
            return reference.get() + line;
        });
        functions.put(
                "in an inner lambda",
                line -> Optional.of(line).map(any -> next.incrementAndGet()).orElseThrow());
        functions.put(
                "in an inner method reference",
                line -> Stream.of(line.split(" ", -1)).filter(set::add).count());
        functions.put("a static set", line -> WORDS.add(line));
        functions.put("a static counter", line -> {
            LINES.incrementAndGet();
            return LINES.get();
        });
        functions.put("a box", line -> ++boxed[0]);
        functions.put("a header", line -> {
            if (first[0]) {
                first[0] = false;
                return false;
            }
            return true;
        });
        functions.put("the line before", line -> {
            String before = previous[0];
            previous[0] = line.strip();
            return before;
        });
        functions.put("a histogram", line -> {
            histogram[line.length()]++;
            return histogram[line.length()];
        });
        functions.put("columns from a header", line -> {
            if (line.startsWith("#")) {
                for (int i = 0; i < histogram.length; i++) {
                    histogram[i] = line.indexOf('a' + i);
                }
                return 0;
            }
            return histogram[line.length()];
        });
        functions.put("the last value of each column", line -> {
            for (int i = 0; i < line.length(); i++) {
                if (line.charAt(i) != ' ') {
                    lastOfColumn[i] = line.charAt(i);
                }
            }
            return new String(lastOfColumn);
        });
        functions.put("a difference to a copy", line -> {
            int difference = line.charAt(0) - lastOfColumn[0];
            System.arraycopy(line.toCharArray(), 0, lastOfColumn, 0, 1);
            return difference;
        });
        functions.put("differences in a loop", line -> {
            int sum = 0;
            for (int i = 0; i < line.length(); i++) {
                sum += line.charAt(i) - lastOfColumn[i];
                lastOfColumn[i] = line.charAt(i);
            }
            return sum;
        });
        functions.put("keys that are ticked off", line -> {
            if (!map.containsKey(line)) {
                return false;
            }
            map.remove(line);
            return true;
        });
        functions.put("a total of decimals", line -> holder.total = holder.total.add(new BigDecimal(line)));

        assertEquals(List.of(), those(false));
    }

    @Test
    void whatOnlySavesWork() {
        Map<String, Integer> table = new HashMap<>();
        Map<String, Integer> cache = new ConcurrentHashMap<>();
        Set<String> stopWords = new HashSet<>();
        Set<String> reported = new HashSet<>();
        List<String> scratch = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        StringBuilder[] lazy = {null};
        int[] counts = new int[128];
        char[] letters = new char[128];
        int[] distances = new int[128];
        long[] one = {0};
        AtomicLong progress = new AtomicLong();
        Holder holder = new Holder();

        functions.put("a table", line -> table.getOrDefault(line, 0) + table.size());
        functions.put("a cache", line -> cache.computeIfAbsent(line, absent -> table.get(absent) + absent.length()));
        functions.put("a cache by get and put", line -> {
            Integer known = cache.get(line);
            if (known == null) {
                known = table.get(line);
                cache.put(line, known);
            }
            return known;
        });
        functions.put("a bounded cache", line -> {
            if (cache.size() > 1000) {
                cache.clear();
            }
            if (!cache.containsKey(line)) {
                cache.put(line, line.length());
            }
            return cache.get(line);
        });
        functions.put("one set is read, and another written", line -> {
            reported.add(line);
            return stopWords.contains(line);
        });
        functions.put("a list that is cleared", line -> {
            if (line.isEmpty()) {
                return "";
            }
            scratch.clear();
            for (String word : line.split(" ", -1)) {
                scratch.add(word);
            }
            return scratch.get(scratch.size() - 1);
        });
        functions.put("a list that is drained", line -> {
            line.lines().forEach(scratch::add);
            String reversed = "";
            while (!scratch.isEmpty()) {
                reversed = scratch.remove(0) + reversed;
            }
            return reversed;
        });
        functions.put("a builder", line -> {
            text.delete(0, Integer.MAX_VALUE);
            return text.append(line).reverse().toString();
        });
        functions.put("made at the first call", line -> {
            if (lazy[0] == null) {
                lazy[0] = new StringBuilder();
            }
            return lazy[0].replace(0, Integer.MAX_VALUE, line).toString();
        });
        functions.put("fields that are set once", line -> {
            if (!holder.ready) {
                holder.pattern = System.getProperty("pattern");
                holder.ready = true;
            }
            return line.matches(holder.pattern);
        });
        functions.put("a static set that is loaded late", line -> {
            if (WORDS.isEmpty()) {
                WORDS.add("the");
                Stream.of("a", "an").forEach(WORDS::add);
            }
            return WORDS.contains(line);
        });
        functions.put("a static map that is loaded once", line -> {
            if (READY.compareAndSet(false, true)) {
                WEIGHTS.put("the", 1);
                WEIGHTS.merge("a", 1, Integer::sum);
            }
            return WEIGHTS.containsKey(line);
        });
        functions.put("a cache for several threads", line -> {
            Integer known = cache.get(line);
            if (known == null) {
                Integer others = cache.putIfAbsent(line, line.length());
                known = others == null ? line.length() : others;
            }
            return known;
        });
        functions.put("a buffer that grows", line -> {
            if (holder.buffer.length < line.length()) {
                holder.buffer = Arrays.copyOf(holder.buffer, line.length());
            }
            return holder.buffer[0];
        });
        functions.put("a buffer that grows and is filled", line -> {
            if (holder.buffer.length < line.length()) {
                holder.buffer = Arrays.copyOf(holder.buffer, line.length());
            }
            for (int i = 0; i < line.length(); i++) {
                holder.buffer[i] = line.charAt(i);
            }
            return new String(holder.buffer, 0, line.length());
        });
        functions.put("a buffer for some letters", line -> {
            int length = 0;
            for (int i = 0; i < line.length(); i++) {
                if (line.charAt(i) != ' ') {
                    letters[length++] = line.charAt(i);
                }
            }
            return new String(letters, 0, length);
        });
        functions.put("a buffer that both arms fill", line -> {
            for (int i = 0; i < line.length(); i++) {
                if (line.charAt(i) == ' ') {
                    letters[i] = '_';
                } else {
                    letters[i] = line.charAt(i);
                }
            }
            return new String(letters, 0, line.length());
        });
        functions.put("a cache that evicts", line -> {
            if (cache.size() > 1000) {
                cache.remove(cache.keySet().iterator().next());
            }
            return cache.computeIfAbsent(line, String::length);
        });
        functions.put("counts that are filled anew", line -> {
            Arrays.fill(counts, 0);
            line.chars().forEach(letter -> counts[letter]++);
            return counts['a'];
        });
        functions.put("counts that a loop resets", line -> {
            for (int i = 0; i < counts.length; i++) {
                counts[i] = 0;
            }
            return ++counts[line.charAt(0)];
        });
        functions.put("a table of distances", line -> {
            distances[0] = 0;
            for (int i = 1; i < line.length(); i++) {
                distances[i] = distances[i - 1] + line.charAt(i);
            }
            return distances[line.length() - 1];
        });
        functions.put("a total of one record", line -> {
            one[0] = 0;
            line.chars().forEach(letter -> one[0] += letter);
            return one[0];
        });
        functions.put("progress", line -> {
            progress.incrementAndGet();
            if (progress.get() % 1000 == 0) {
                System.err.println(progress.get());
            }
            return line;
        });

        assertEquals(List.of(), those(true));
    }

    @Test
    void whatDecidesOnlyAFailureOrACall() {
        AtomicLong bad = new AtomicLong();
        long[] lines = {0};
        StringWriter writer = new StringWriter();
        String[] previous = {""};
        functions.put("a flush", line -> {
            if (++lines[0] % 100 == 0) {
                writer.flush();
            }
            return line;
        });
        functions.put("a budget of bad lines", line -> {
            if (line.isEmpty() && bad.incrementAndGet() > 100) {
                throw new IllegalStateException("too many empty lines");
            }
            return line;
        });
        functions.put("a check of the order", line -> {
            if (line.compareTo(previous[0]) < 0) {
                throw new IllegalStateException("not sorted");
            }
            previous[0] = line;
            return line;
        });
        functions.forEach((name, function) -> {
            assertEquals(List.of(), useOf(function).inResult(), name);
            assertFalse(useOf(function).inSideEffects().isEmpty(), name);
        });
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry")
    void staticScratchIsSafeOnlyWhileALockIsHeld() {
        assertRaces(false, line -> {
            synchronized (WORDS) {
                return line.isEmpty() ? line : reversed(line);
            }
        });
        assertRaces(false, line -> {
            LOCK.lock();
            try {
                return reversed(line);
            } finally {
                LOCK.unlock();
            }
        });
        assertRaces(true, line -> {
            synchronized (WORDS) {
                LINES.incrementAndGet();
            }
            return reversed(line);
        });
        assertRaces(true, line -> {
            LOCK.lock();
            LOCK.unlock();
            return reversed(line);
        });
    }

    @Test
    void aVolatileFieldIsScratchIfTheCallReadsItBack() {
        assertRaces(false, line -> {
            current = line;
            return line;
        });
        assertRaces(true, line -> {
            current = line;
            return current.length();
        });
    }

    private static String reversed(String text) {
        SCRATCH.setLength(0);
        return SCRATCH.append(text).reverse().toString();
    }

    private static void assertRaces(boolean expected, Function1<String, ?> function) {
        StateUse use = useOf(function);
        Set<Field> unsafe = Stream.of(StateUseTest.class.getDeclaredFields())
                .filter(field -> field.getType() == StringBuilder.class && use.scratch.changes(field))
                .collect(Collectors.toSet());
        assertEquals(expected, !StateUse.staticScratch(List.of(use), unsafe).isEmpty());
    }

    private List<String> those(boolean withState) {
        return functions.keySet().stream()
                .filter(name -> {
                    StateUse use = useOf(functions.get(name));
                    return withState
                            ? !use.inResult().isEmpty() || !use.inSideEffects().isEmpty()
                            : use.inResult().stream().noneMatch(StateUse.State::isCertain);
                })
                .toList();
    }

    private static StateUse useOf(Object function) {
        Step step = new Step(
                0, "map", List.of(), List.of(), null, null, List.of(function), List.of(), StateScope.UNDECLARED);
        StateUse use = StateUse.of(List.of(step), Step::functions).get(0);
        assertEquals(Optional.empty(), use.unreadable());
        return use;
    }
}
