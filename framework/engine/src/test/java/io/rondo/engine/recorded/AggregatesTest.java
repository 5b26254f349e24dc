package io.rondo.engine.recorded;

import static io.rondo.api.Aggregates.approximateDistinct;
import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.decimalMean;
import static io.rondo.api.Aggregates.deviation;
import static io.rondo.api.Aggregates.fold;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.median;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.percentile;
import static io.rondo.api.Aggregates.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Aggregate;
import io.rondo.api.Dataset;
import io.rondo.api.Grouped;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Lookup;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Aggregates give what SQL gives, from the program to the output. */
class AggregatesTest {
    private record Sale(Long units, BigDecimal amount) {}

    private record Span(long least, long most) {
        Span union(Span other) {
            return new Span(Math.min(least, other.least), Math.max(most, other.most));
        }
    }

    private record Spread(double mean, double deviation) {}

    /** The sorted lines that the steps make of the numbers below {@code count}, which two tasks share. */
    private static String run(int count, Function<Dataset<Long, Long>, Dataset<?, ?>> steps) throws Exception {
        return LocalJobRunner.run(
                        (plan, args) -> steps.apply(
                                        plan.read(Range.of(count, 2)).mapWithKey((n, none) -> n))
                                .write(Text.table("out")),
                        2)
                .text("main")
                .lines()
                .sorted()
                .collect(Collectors.joining(";"))
                .replace('\t', ':');
    }

    /** The results of the aggregates for all values, with spaces between them. */
    private static <V> String of(List<V> values, List<Aggregate<V, ?>> aggregates) throws Exception {
        return run(
                values.size(),
                numbers -> numbers.map(n -> values.get(n.intValue()))
                        .aggregate(
                                aggregates,
                                all -> aggregates.stream()
                                        .map(aggregate -> "" + all.get(aggregate))
                                        .collect(Collectors.joining(" "))));
    }

    private static List<Sale> amounts(String... amounts) {
        return List.of(amounts).stream()
                .map(amount -> new Sale(null, new BigDecimal(amount)))
                .toList();
    }

    private static void assertFails(Class<? extends Exception> type, String message, Executable job) {
        String said = assertThrows(type, job).getMessage();
        assertTrue(said.contains(message), said);
    }

    @Test
    void aResultHasItsKeyAndAnyNumberOfAggregates() throws Exception {
        var all = count();
        var large = count((Long n) -> n > 6 ? "large" : null);
        var total = sum(Long::longValue);
        var first = min((Long n) -> LocalDate.ofEpochDay(n));
        var last = max((Long n) -> "n" + n);
        var middle = median(Long::longValue);
        var thirds = countDistinct((Long n) -> n / 3);
        var width = fold((Long n) -> new Span(n, n), Span::union, span -> span.most() - span.least());
        assertEquals(
                "0:[0, 5, 1, 20, 1970-01-01, n8, 4.0, 3, 8];1:[1, 5, 2, 25, 1970-01-02, n9, 5.0, 4, 8]",
                run(
                        10,
                        numbers -> numbers.groupBy(n -> n % 2)
                                .aggregate(
                                        List.of(all, large, total, first, last, middle, thirds, width),
                                        (key, of) -> List.of(
                                                        key,
                                                        of.get(all),
                                                        of.get(large),
                                                        of.get(total),
                                                        of.get(first),
                                                        of.get(last),
                                                        of.get(middle),
                                                        of.get(thirds),
                                                        of.get(width))
                                                .toString())));
    }

    @Test
    void percentilesAndCountsAreThoseOfDuckDb() throws Exception {
        List<Sale> sales = LongStream.range(0, 60)
                .mapToObj(n -> new Sale(n % 7 == 0 ? null : n * n % 101, null))
                .toList();
        assertEquals(
                "1.0 22.5 54.0 88.0 100.0 45 51 60 51.84313725490196",
                of(
                        sales,
                        List.of(
                                percentile(Sale::units, 0),
                                percentile(Sale::units, 0.25),
                                median(Sale::units),
                                percentile(Sale::units, 0.9),
                                percentile(Sale::units, 1),
                                countDistinct(Sale::units),
                                count(Sale::units),
                                count(),
                                mean(Sale::units))));
    }

    @Test
    void percentilesOfExtremeNumbersDoNotOverflow() throws Exception {
        List<Aggregate<Double, ?>> middle = List.of(median(Double::doubleValue));
        assertEquals("0.0", of(List.of(-Double.MAX_VALUE, Double.MAX_VALUE), middle));
        assertEquals("-Infinity", of(List.of(Double.NEGATIVE_INFINITY, 1.0), middle));
        assertEquals("2.0", of(List.of(Double.NaN, 1.0, 2.0), middle));
    }

    @Test
    void noRecordsGiveOneResultAsOnlyNullsDo() throws Exception {
        List<Aggregate<Sale, ?>> aggregates = List.of(
                count(Sale::units),
                countDistinct(Sale::units),
                approximateDistinct(Sale::units),
                sum(Sale::units),
                min(Sale::units),
                mean(Sale::amount),
                decimalMean(Sale::amount, 2),
                deviation(Sale::units),
                median(Sale::units),
                fold(Sale::units, Long::sum, total -> total + "!"));
        String nothing = "0 0 0" + " null".repeat(7);
        assertEquals(nothing, of(List.of(), aggregates));
        assertEquals(nothing, of(List.of(new Sale(null, null), new Sale(null, null)), aggregates));
        assertEquals("0", run(0, numbers -> numbers.aggregate(count())));
        assertEquals("", run(0, numbers -> numbers.byKey().aggregate(count())));
    }

    @Test
    void aDistinctCountOnItsOwnSkipsNullsAndKeepsTheirGroups() throws Exception {
        var residues = countDistinct((Long n) -> n % 3 == 0 ? null : "r" + n % 6);
        assertEquals(
                "0:0 has 0;1:1 has 2;2:2 has 2",
                run(
                        30,
                        numbers -> numbers.groupBy(n -> n % 3)
                                .aggregate(List.of(residues), (key, of) -> key + " has " + of.get(residues))));
        assertEquals("4", run(30, numbers -> numbers.aggregate(residues)));
        assertEquals("0", run(0, numbers -> numbers.aggregate(residues)));
    }

    @Test
    void decimalsAreDistinctByValueInANullGroupToo() throws Exception {
        var prices = countDistinct((Long n) -> BigDecimal.valueOf(n / 4).setScale(n.intValue() % 4));
        Function<Dataset<Long, Long>, Grouped<String, Long>> groups =
                numbers -> numbers.groupBy(n -> n < 12 ? null : "late");
        assertEquals("3;late:2", run(20, groups.andThen(both -> both.aggregate(prices))));
        assertEquals("3;late:2", run(20, groups.andThen(both -> both.aggregate(prices, count(), (few, all) -> few))));
        assertEquals("5", run(20, numbers -> numbers.aggregate(prices)));
    }

    @Test
    void anAggregateOfAllRecordsCanBeLookedUp() throws Exception {
        assertEquals("3:3;4:4", run(5, numbers -> {
            Lookup<Void, Double> mean = numbers.aggregate(mean(n -> n)).lookup();
            return numbers.filter(n -> n > mean.get(null));
        }));
    }

    @Test
    void meansOfDecimalsAndWholeNumbersAreExact() throws Exception {
        List<Aggregate<Sale, ?>> means = List.of(
                mean(Sale::amount),
                mean(sale -> sale.amount()),
                decimalMean(Sale::amount, 3),
                decimalMean(sale -> sale.amount(), 0));
        assertEquals("0.2 0.2 0.200 0", of(amounts("0.10", "0.20", "0.30"), means));
        assertEquals("0.01 0.01 0.010 0", of(amounts("90000000000.00", "0.03", "-90000000000.00"), means));
        assertEquals("-2.5 -2.5 -2.500 -3", of(amounts("-1E+1", "5"), means));
        assertEquals(
                "0.75 0.75 0.75",
                of(
                        List.of(Long.MAX_VALUE, Long.MAX_VALUE, -Long.MAX_VALUE, 3 - Long.MAX_VALUE),
                        List.of(mean(Long::longValue), mean(n -> n), decimalMean(Long::longValue, 2))));
        assertEquals(
                "2.125",
                of(List.<Number>of(1, 2.5f, new BigDecimal("3.0"), BigInteger.TWO), List.of(mean(number -> number))));
    }

    @Test
    void aDeviationOfOneNumberIsNullUnlessTheProgramNeedsADouble() throws Exception {
        assertEquals("5.0 null", of(amounts("5.00"), List.of(mean(Sale::amount), deviation(Sale::amount))));
        assertEquals("1.0", of(amounts("1", "2", "3"), List.of(deviation(Sale::amount))));
        assertEquals(
                "0:Spread[mean=0.0, deviation=NaN]",
                run(
                        1,
                        numbers -> numbers.byKey()
                                .aggregate(mean(n -> n), deviation(n -> n), Spread::new)
                                .map(Spread::toString)));
    }

    @Test
    void aSumFailsOnlyIfItsTotalOverflows() throws Exception {
        List<Aggregate<Long, ?>> total = List.of(sum(Long::longValue));
        assertEquals("-2", of(List.of(Long.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE, Long.MIN_VALUE), total));
        assertEquals("" + Long.MIN_VALUE, of(List.of(Long.MIN_VALUE, -1L, 1L), total));
        assertFails(
                ArithmeticException.class,
                "The sum 9223372036854775808 does not fit a long",
                () -> of(List.of(Long.MAX_VALUE, 1L), total));
        assertFails(
                ArithmeticException.class,
                "The sum -9223372036854775809 does not fit a long",
                () -> of(List.of(Long.MIN_VALUE, -1L), total));
    }

    @Test
    void extremesOfDoublesHaveTheOrderOfKeys() throws Exception {
        assertEquals(
                "-1.0 NaN -1.0 NaN",
                of(
                        List.of(2.0, Double.NaN, -1.0),
                        List.of(min(x -> x), max(x -> x), min(Double::floatValue), max(Double::floatValue))));
    }

    @Test
    void aMutableStateIsTheAggregatesOwn() throws Exception {
        byte[] reused = new byte[1];
        Aggregate<Long, Long> total = fold(
                n -> {
                    reused[0] = n.byteValue();
                    return reused;
                },
                (left, right) -> {
                    reused[0] = (byte) (left[0] + right[0]);
                    return reused;
                },
                state -> (long) state[0]);
        assertEquals("0:20;1:25", run(10, numbers -> numbers.groupBy(n -> n % 2).aggregate(total)));
    }

    @Test
    void anAggregateCanBeMadeOfItsKind() throws Exception {
        assertEquals("7", of(List.of(3L, 4L), List.of(new Aggregate<Long, Long>(Aggregate.Kind.SUM, Long::longValue))));
    }

    @Test
    void mistakesAreNamed() {
        List<Long> two = List.of(1L, 2L);
        assertFails(IllegalPlan.class, "an empty list", () -> of(two, List.of()));
        assertFails(IllegalPlan.class, "from 0 to 1", () -> of(two, List.of(percentile(n -> n, 95))));
        assertFails(IllegalPlan.class, "given nothing", () -> of(two, List.of(sum(null))));
        assertFails(NullPointerException.class, "returned null", () -> of(two, List.of(fold(n -> n, (a, b) -> null))));
        assertFails(ArithmeticException.class, "is no decimal", () -> of(two, List.of(decimalMean(n -> n / 0.0, 2))));
        assertFails(
                IllegalArgumentException.class,
                "not in the list",
                () -> run(1, numbers -> numbers.aggregate(List.of(count()), all -> all.get(sum(Long::longValue)))));
    }
}
