package io.rondo.minicluster.programs;

import static io.rondo.minicluster.programs.Observed.assertFinding;
import static io.rondo.minicluster.programs.Observed.ofSteps;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.Text;
import io.rondo.api.codec.Descending;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.base.error.Finding;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A reducer gets keys of every type in the order of a sort, and whole. */
class ReducerKeysTest {
    record Phrase(List<String> words) {}

    record Nested(@Descending LocalDate day, Phrase phrase) {}

    record Visit(String page, List<Integer> path) {}

    record Route(List<String> stops, int minutes) {}

    record Row(int number, String note) {}

    @SuppressWarnings("ArrayRecordComponent")
    record Band(int[] hashes) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Band band && Arrays.equals(hashes, band.hashes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(hashes);
        }

        @Override
        public String toString() {
            return Arrays.toString(hashes);
        }
    }

    record Reading(String station, int degrees) implements Comparable<Reading> {
        @Override
        public int compareTo(Reading other) {
            int byStation = station.compareToIgnoreCase(other.station);
            return byStation != 0 ? byStation : Integer.compare(other.degrees, degrees);
        }
    }

    record Around(List<Reading> readings) {}

    private static String shown(Object key) {
        return Arrays.deepToString(new Object[] {key});
    }

    private static <V> Reducer<Object, V, Void, String> showing() {
        return (key, values, out) -> out.emit(null, shown(key));
    }

    /** The keys come twice each, from the last to the first. */
    private static <K> void assertOrder(Class<K> type, List<K> keys) throws Exception {
        List<Function<Dataset<K, Row>, Dataset<?, ?>>> ways = List.of(
                rows -> rows.reduce(showing()),
                rows -> rows.combine((left, right) -> left).reduce(showing()),
                rows -> rows.byKey().sortedBy(Row::number).reduce(showing()),
                rows -> rows.byKey().count().reduce(showing()));
        for (Function<Dataset<K, Row>, Dataset<?, ?>> way : ways) {
            List<Integer> numbers = IntStream.range(0, 2 * keys.size()).boxed().toList();
            String text = LocalJobRunner.run(
                            (plan, args) -> way.apply(plan.createDataset(numbers, Integer.class)
                                            .map(
                                                    (position, n, out) -> out.emit(
                                                            keys.get(keys.size() - 1 - n % keys.size()),
                                                            new Row(n, "r" + n)),
                                                    type,
                                                    Row.class))
                                    .write(Text.values("out")),
                            1)
                    .text("main");
            assertEquals(
                    keys.stream().map(ReducerKeysTest::shown).toList(),
                    text.lines().toList(),
                    "way " + ways.indexOf(way));
        }
    }

    private static Phrase phrase(String... words) {
        return new Phrase(List.of(words));
    }

    @Test
    void scalarsHaveTheirNaturalOrder() throws Exception {
        assertOrder(String.class, Arrays.asList(null, "", "a", "ab", "b", "\uffff", "\ud83d\ude00"));
        assertOrder(Double.class, Arrays.asList(null, -2.5, -0.0, 0.0, 10.0, Double.NaN));
        assertOrder(
                BigDecimal.class,
                List.of("-10", "-9.5", "0", "0.01", "2", "10.5").stream()
                        .map(BigDecimal::new)
                        .toList());
        assertOrder(BigInteger.class, List.of(BigInteger.valueOf(-300), BigInteger.TWO, BigInteger.TEN.pow(30)));
        assertOrder(DayOfWeek.class, List.of(DayOfWeek.values()));
        assertOrder(LocalDate.class, List.of(LocalDate.of(1900, 5, 1), LocalDate.EPOCH, LocalDate.of(2026, 1, 1)));
        assertOrder(Instant.class, List.of(Instant.ofEpochSecond(-1, 5), Instant.EPOCH, Instant.ofEpochSecond(0, 1)));
        assertOrder(UUID.class, List.of(new UUID(-1, 0), new UUID(0, -1), new UUID(0, 1)));
    }

    @Test
    void listsAreOrderedByTheirFirstElementsThatDiffer() throws Exception {
        List<Phrase> phrases = Arrays.asList(null, phrase(), phrase("a", "z"), phrase("ab"), phrase("b"));
        assertOrder(Phrase.class, phrases);
        LocalDate day = LocalDate.EPOCH;
        assertOrder(
                Nested.class,
                List.of(
                        new Nested(day.plusDays(1), phrase("z")),
                        new Nested(day, phrase("a", "a")),
                        new Nested(day, phrase("b"))));
        List<Phrase> many = new ArrayList<>();
        for (int i = 1000; i < 2500; i++) {
            Collections.addAll(many, phrase("w" + i), phrase("w" + i, "x"));
        }
        assertOrder(Phrase.class, many);
    }

    private static List<String> words(int n) {
        return n == 1 ? List.of("a", "z") : List.of(n == 2 ? "ab" : "b");
    }

    @Test
    void aDeclaredListKeepsItsPartFile() throws Exception {
        assertEquals(
                partFiles(keyed ->
                        keyed.byKey().mapGroups(group -> group.iterator().next())),
                partFiles(keyed -> keyed.reduce(
                        (key, all, out) -> out.emit(key, all.iterator().next()))));
    }

    private static List<List<String>> partFiles(Function<Dataset<Phrase, Integer>, Dataset<?, ?>> step)
            throws Exception {
        List<Integer> numbers = IntStream.range(0, 40).boxed().toList();
        Program program = (plan, args) -> step.apply(
                        plan.createDataset(numbers, Integer.class).keyBy(n -> phrase("w" + n, "x")))
                .write(Text.values("out"));
        return LocalJobRunner.run(program, 3).files().get("main").values().stream()
                .map(file -> new String(file, StandardCharsets.UTF_8)
                        .lines()
                        .sorted()
                        .toList())
                .toList();
    }

    @Test
    void groupsOfComponentsMayHoldLists() throws Exception {
        Reducer<Object, Integer, Void, Integer> values = (key, all, out) -> all.forEach(n -> out.emit(null, n));
        ofSteps(numbers -> numbers.keyBy(n -> new Visit("a", n == 1 ? List.of(1, 9) : List.of(n)))
                        .groupBy("page")
                        .reduce(values))
                .assertQuietly("1", "2", "3");
        ofSteps(numbers -> numbers.keyBy(n -> new Route(words(n), n))
                        .groupBy("stops")
                        .reducers(1)
                        .reduce(values))
                .assertQuietly("1", "2", "3");
    }

    @Test
    void arraysOfPrimitivesAreKeysByTheirContents() throws Exception {
        assertOrder(int[].class, Arrays.asList(null, new int[0], new int[] {-1, 7}, new int[] {0}, new int[] {0, 0}));
        assertOrder(double[].class, List.of(new double[] {-1}, new double[] {0.5, 2}));
        assertOrder(float[].class, List.of(new float[] {-1}, new float[] {0.5f, 2}));
        assertOrder(long[].class, List.of(new long[] {-1}, new long[] {1L << 40}));
        assertOrder(short[].class, List.of(new short[] {-1}, new short[] {1}));
        assertOrder(char[].class, List.of(new char[] {'a', 'z'}, new char[] {'b'}));
        assertOrder(boolean[].class, List.of(new boolean[] {false, true}, new boolean[] {true}));
        assertOrder(Band.class, List.of(new Band(new int[] {1, 9}), new Band(new int[] {2})));
        ofSteps(numbers -> numbers.groupBy(n -> new int[] {7}).count()).assertQuietly("3");
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Cell(int[] at, String label) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Cell cell && Arrays.equals(at, cell.at);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(at);
        }
    }

    @Test
    void anEqualsThatLeavesOutAComponentBesideAnArrayIsRefused() throws Exception {
        assertFinding(
                Finding.IGNORED_COMPARISON,
                "Cell .* equals",
                () -> ofSteps(numbers ->
                        numbers.groupBy(n -> new Cell(new int[] {7}, "" + n)).count()));
        ofSteps(numbers -> numbers.groupBy(n -> new Whole(new int[] {7}, "a")).count())
                .assertQuietly("3");
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Whole(int[] at, String label) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Whole whole && Arrays.equals(at, whole.at()) && label.equals(whole.label);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(at);
        }
    }

    @Test
    void halfOfASurrogatePairSurvivesAsKeyAndValue() throws Exception {
        List<String> halves = List.of("a\ud83d", "\ude00b", "\udc80", "\ud83d\ud83d\ude00");
        assertEquals(
                List.of(true, true, true, true),
                LocalJobRunner.collect(plan -> plan.createDataset(List.of(0, 1, 2, 3), Integer.class)
                        .map(
                                (key, n, out) -> out.emit(halves.get(n), new Row(n, halves.get(n))),
                                String.class,
                                Row.class)
                        .sorted()
                        .mapWithKey((key, row) -> key.equals(halves.get(row.number)) && key.equals(row.note))));
    }

    @Test
    void aCompareToWithAnotherOrderIsRefused() {
        Function1<Integer, Reading> reading = n -> new Reading("Oslo", n);
        List<Function<Dataset<Long, Integer>, Dataset<?, ?>>> ways = List.of(
                numbers -> numbers.keyBy(reading).reduce(showing()),
                numbers -> numbers.keyBy(reading).groupBy("station").reduce(showing()),
                numbers -> numbers.keyBy(reading).groupBy("station").mapGroups(group -> 1),
                numbers -> numbers.groupBy(reading).sortedBy(n -> n).reduce(showing()),
                numbers -> numbers.groupBy(reading).count().reduce(showing()),
                numbers -> numbers.keyBy(n -> new Around(List.of(new Reading("Oslo", n))))
                        .reduce(showing()));
        for (Function<Dataset<Long, Integer>, Dataset<?, ?>> way : ways) {
            assertFinding(Finding.IGNORED_COMPARISON, "Reading .* compareTo", () -> ofSteps(way));
        }
    }
}
