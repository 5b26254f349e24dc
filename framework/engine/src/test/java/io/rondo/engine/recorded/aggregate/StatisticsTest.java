package io.rondo.engine.recorded.aggregate;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.deviation;
import static io.rondo.api.Aggregates.fold;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.median;
import static io.rondo.api.Aggregates.percentile;
import static io.rondo.api.Aggregates.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Aggregate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** However values are cut into partial results, and these are encoded and merged, the results are the exact ones. */
class StatisticsTest {
    private static Aggregation of(Aggregate<?, ?>... aggregates) {
        return new Statistics(List.of(aggregates), Optional.of((key, all) -> Arrays.asList(all.clone())), new Spills())
                .aggregation();
    }

    /** Folds pieces of random lengths, and merges them after their way through a shuffle. */
    private static Object partial(Aggregation aggregation, List<?> values, Random random) throws Exception {
        Object all = null;
        Object piece = null;
        for (int i = 0; i < values.size(); i++) {
            Object one = aggregation.start().apply(values.get(i));
            piece = piece == null ? one : aggregation.merge().combine(piece, one);
            if (random.nextInt(values.size()) < 2 || i == values.size() - 1) {
                Object sent =
                        aggregation.partials().decode(aggregation.partials().encode(piece));
                all = all == null ? sent : aggregation.merge().combine(all, sent);
                piece = null;
            }
        }
        return all;
    }

    private static Object finish(Aggregation aggregation, Object partial) throws Exception {
        List<Object> results = new ArrayList<>();
        aggregation.finish().map("key", partial, (key, result) -> results.add(result));
        return results.get(0);
    }

    private static Object results(List<?> values, Random random, Aggregate<?, ?>... aggregates) throws Exception {
        Aggregation aggregation = of(aggregates);
        return finish(aggregation, partial(aggregation, values, random));
    }

    private static double nearestMean(List<BigDecimal> numbers) {
        BigDecimal sum = numbers.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        return Double.parseDouble(sum.divide(BigDecimal.valueOf(numbers.size()), new MathContext(200))
                .toString());
    }

    private static BigDecimal same(BigDecimal number) {
        return number;
    }

    @Property(tries = 100)
    void aMeanIsTheNearestDouble(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        int shift = random.nextInt(Long.SIZE);
        List<Long> longs =
                random.longs(1 + random.nextInt(9)).map(n -> n >> shift).boxed().toList();
        double ofLongs = nearestMean(longs.stream().map(BigDecimal::valueOf).toList());
        assertEquals(List.of(ofLongs, ofLongs), results(longs, random, mean(Long::longValue), mean((Long n) -> n)));

        List<BigDecimal> decimals = longs.stream()
                .map(n -> BigDecimal.valueOf(n, random.nextInt(30) - 10))
                .toList();
        double ofDecimals = nearestMean(decimals);
        assertEquals(
                List.of(ofDecimals, ofDecimals),
                results(decimals, random, mean(StatisticsTest::same), mean((BigDecimal n) -> n)));
    }

    @Property(tries = 20)
    void aDistinctCountIsTheSizeOfASet(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        List<String> words = Stream.generate(() -> "x".repeat(random.nextInt(200)) + random.nextInt(3))
                .limit(1 + random.nextInt(1_000))
                .toList();
        assertEquals(
                List.of((long) new HashSet<>(words).size()), results(words, random, countDistinct(String::toString)));
    }

    @Test
    void aPercentileOfManyBlocksIsThatOfTheSortedNumbers() throws Exception {
        Random random = new Random(1);
        double[] numbers = random.doubles(100_001, -500, 500).map(Math::rint).toArray();
        numbers[7] = Double.NEGATIVE_INFINITY;
        numbers[8] = Double.NaN;
        List<Double> values = Arrays.stream(numbers).boxed().toList();
        Arrays.sort(numbers);
        assertEquals(
                List.of(numbers[0], numbers[25_000], numbers[75_000], numbers[100_000]),
                results(
                        values,
                        random,
                        percentile(Double::doubleValue, 0),
                        percentile(Double::doubleValue, 0.25),
                        percentile(Double::doubleValue, 0.75),
                        percentile(Double::doubleValue, 1)));
    }

    @Test
    void aPercentileOfOneBlockIsThatOfTheSortedNumbers() throws Exception {
        Random random = new Random(1);
        double[] odd = {Double.NaN, -0.0, 0.0, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY};
        for (int round = 1; round < 200; round++) {
            int different = 1 + random.nextInt(300);
            double[] numbers = random.ints(4L * round + 1, 0, different)
                    .mapToDouble(n -> n % 20 < odd.length ? odd[n % 20] : n - 100)
                    .toArray();
            List<Double> values = Arrays.stream(numbers).boxed().toList();
            Arrays.sort(numbers);
            assertEquals(
                    List.of(numbers[round], numbers[2 * round]),
                    results(
                            values,
                            random,
                            percentile(Double::doubleValue, 0.25),
                            percentile(Double::doubleValue, 0.5)));
        }
    }

    @Test
    void growingStatesReportTheirMemory() throws Exception {
        List<Long> numbers = new Random(1).longs(1_000).boxed().toList();
        long ofSet = ((Accumulator) partial(of(countDistinct(Long::longValue)), numbers, new Random(1))).memory();
        assertTrue(ofSet > 19_000 && ofSet < 40_000, "entries of 9 bytes, and slots of 8 with room to spare: " + ofSet);
        long ofNumbers = ((Accumulator) partial(of(median(Long::longValue)), numbers, new Random(1))).memory();
        assertTrue(ofNumbers > 8_000 && ofNumbers < 17_000, "8 bytes each, with room to spare: " + ofNumbers);
    }

    @Test
    void immutableStatesCanBeComputedPartByPart() throws Exception {
        Aggregate<?, ?>[] aggregates = {
            count(),
            count((Long n) -> null),
            sum(Long::longValue),
            max(Long::doubleValue),
            mean(Long::longValue),
            deviation(Long::longValue),
            fold(Long::longValue, (left, right) -> left * right)
        };
        Aggregation aggregation = of(aggregates);
        Columnar columnar = aggregation.columnar().orElseThrow();
        Object[] states = new Object[aggregates.length];
        Object[] results = new Object[aggregates.length];
        for (int i = 0; i < states.length; i++) {
            Columnar.Part part = columnar.parts().get(i);
            assertSame(aggregates[i].of(), part.of());
            for (long value = 2; value <= 4; value++) {
                Object found = part.of().apply(value);
                if (found != null) {
                    Object one = part.start().apply(found);
                    states[i] = states[i] == null ? one : part.merge().combine(states[i], one);
                    assertEquals(part.state().type(), states[i].getClass());
                }
            }
            results[i] = part.finish().apply(states[i]);
        }
        List<Object> expected = List.of(3L, 0L, 9L, 4.0, 3.0, 1.0, 24L);
        assertEquals(expected, columnar.result().orElseThrow().apply("key", results));
        assertEquals(expected, finish(aggregation, columnar.partial().apply(states)));
        assertEquals(
                2,
                of(count(), median(Long::longValue))
                        .columnar()
                        .orElseThrow()
                        .parts()
                        .size());
    }
}
