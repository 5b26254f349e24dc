package io.rondo.engine.recorded;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.fold;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;
import static io.rondo.api.local.LocalJobRunner.collect;
import static io.rondo.engine.recorded.TestRows.assertRefused;
import static io.rondo.engine.recorded.TestRows.numbers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Grouped;
import io.rondo.api.Plan;
import io.rondo.api.Windows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Windows give what a loop over each group gives, wherever batches end. */
class WindowsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    record Sale(long id, int shop, int day, Long cents) {
        /** Half of the sales are of one shop, and some shops have a single one. */
        static Sale of(long id) {
            SplittableRandom random = new SplittableRandom(SEED + id);
            return new Sale(
                    id,
                    random.nextBoolean() ? 0 : random.nextInt(1 + random.nextInt(400)),
                    random.nextInt(300),
                    random.nextInt(4) == 0 ? null : random.nextLong(20));
        }
    }

    record Result(
            long id,
            long number,
            long rank,
            long denseRank,
            Long lag,
            Long lead,
            Long running,
            Long least,
            long distinct,
            String order,
            Long total) {}

    @ParameterizedTest
    @CsvSource({"0, 0, 1, 1000", "6, 0, 2, 3", "2, 3, 1500, 1000", "0, 40, 1, 1"})
    @Tag("full")
    void manyWindowsInOnePass(int preceding, int following, int distance, int gap) throws Exception {
        List<Result> expected = new ArrayList<>();
        List<Sale> sales = LongStream.range(0, 5_000)
                .mapToObj(Sale::of)
                .sorted(Comparator.comparingInt(Sale::shop).thenComparingInt(Sale::day))
                .toList();
        for (int from = 0, to = 1; from < sales.size(); to++) {
            if (to == sales.size()
                    || sales.get(to).shop != sales.get(from).shop
                    || sales.get(to).day - sales.get(to - 1).day > gap) {
                addResults(sales.subList(from, to), preceding, following, distance, expected);
                from = to;
            }
        }
        List<Result> found = collect(plan -> {
            var number = Windows.rowNumber();
            var rank = Windows.rank();
            var dense = Windows.denseRank();
            var lag = Windows.lag(Sale::cents, distance);
            var lead = Windows.lead(Sale::cents, distance);
            var running = Windows.running(sum(Sale::cents));
            var least = Windows.moving(min(Sale::cents), preceding, following);
            var distinct = Windows.moving(countDistinct(Sale::cents), preceding, following);
            var order = Windows.moving(fold((Sale sale) -> sale.id() + " ", String::concat), preceding, following);
            var total = Windows.total(sum(Sale::cents));
            return numbers(plan, 5_000, 3)
                    .map(Sale::of)
                    .groupBy(Sale::shop)
                    .sortedBy(Sale::day)
                    .splitWhen((one, next) -> next.day() - one.day() > gap)
                    .reducers(1)
                    .window(
                            List.of(number, rank, dense, lag, lead, running, least, distinct, order, total),
                            (sale, of) -> new Result(
                                    sale.id(),
                                    of.get(number),
                                    of.get(rank),
                                    of.get(dense),
                                    of.get(lag),
                                    of.get(lead),
                                    of.get(running),
                                    of.get(least),
                                    of.get(distinct),
                                    of.get(order),
                                    of.get(total)));
        });
        assertIterableEquals(expected, found, "seed " + SEED);
    }

    private static void addResults(List<Sale> group, int preceding, int following, int distance, List<Result> results) {
        Long total = cents(group).reduce(Long::sum).orElse(null);
        List<Integer> days = group.stream().map(Sale::day).toList();
        List<Integer> distinctDays = days.stream().distinct().toList();
        for (int i = 0; i < group.size(); i++) {
            List<Sale> frame = group.subList(Math.max(0, i - preceding), Math.min(group.size(), i + following + 1));
            results.add(new Result(
                    group.get(i).id,
                    i + 1L,
                    days.indexOf(days.get(i)) + 1L,
                    distinctDays.indexOf(days.get(i)) + 1L,
                    i < distance ? null : group.get(i - distance).cents,
                    i + distance >= group.size() ? null : group.get(i + distance).cents,
                    cents(group.subList(0, i + 1)).reduce(Long::sum).orElse(null),
                    cents(frame).min(Long::compare).orElse(null),
                    cents(frame).distinct().count(),
                    frame.stream().map(sale -> sale.id + " ").collect(Collectors.joining()),
                    total));
        }
    }

    private static Stream<Long> cents(List<Sale> sales) {
        return sales.stream().map(Sale::cents).filter(Objects::nonNull);
    }

    @Test
    void aTotalNeedsNoOrderAndItsGroupMayWaitInAFile() throws Exception {
        assertEquals(
                List.of("0 12000", "1 12000", "2 1"),
                collect(plan -> numbers(plan, 24_001, 2)
                        .map(number -> number / 12_000 + " ".repeat(500))
                        .groupBy(String::strip)
                        .window(Windows.total(count()), (text, all) -> all)
                        .mapWithKey((key, all) -> key + " " + all)
                        .distinct()
                        .sortedBy(text -> text)));
    }

    @Test
    void leadGivesAMutableValueAsItWas() throws Exception {
        assertEquals(
                List.of("0 1", "1 2", "2 null"),
                collect(plan -> numbers(plan, 3, 1)
                        .map(number -> new byte[] {number.byteValue()})
                        .groupBy(value -> 0)
                        .sortedBy(value -> value[0])
                        .lead(1, (value, next) -> value[0]++ + " " + (next == null ? null : next[0]++))));
    }

    @Test
    void aWindowAfterACombinerSeesTheFoldedValues() throws Exception {
        assertEquals(
                List.of("20 1", "25 1"),
                collect(plan -> numbers(plan, 10, 3)
                        .groupBy(number -> number % 2)
                        .combine(Long::sum)
                        .window(Windows.total(count()), (sum, all) -> sum + " " + all)));
    }

    @Test
    void functionsThatShareStateSeeEachRowInTurn() throws Exception {
        assertEquals(List.of("0 1", "0 2", "1 1", "1 2", "2 1"), collect(plan -> {
            int[] session = new int[1];
            return numbers(plan, 5, 2)
                    .groupBy(number -> 0)
                    .sortedBy(number -> number)
                    .splitWhen((one, next) -> next % 2 == 0 && ++session[0] > 0)
                    .rowNumber((number, row) -> session[0] + " " + row)
                    .perTask();
        }));
    }

    @Test
    void mistakesAreRefused() {
        assertRefused(
                "at most 1000 values",
                plan -> groups(plan)
                        .sortedBy(n -> n)
                        .window(Windows.moving(countDistinct(n -> n), 1000, 0), (n, all) -> n));
        assertRefused(
                "lead takes the values of a group in their order",
                plan -> groups(plan).lead(1, (one, next) -> one));
        assertRefused(
                "For an earlier value, use lag",
                plan -> groups(plan).sortedBy(n -> n).lead(-1, (one, next) -> one));
        assertRefused(
                "Both count from 0",
                plan -> groups(plan).sortedBy(n -> n).window(Windows.moving(count(), -6, 0), (n, all) -> n));
        assertRefused("an empty list", plan -> groups(plan).window(List.of(), (n, of) -> n));
        IllegalArgumentException unlisted = assertThrows(
                IllegalArgumentException.class,
                () -> collect(plan -> groups(plan)
                        .sortedBy(n -> n)
                        .window(List.of(Windows.rank()), (n, of) -> of.get(Windows.rowNumber()))));
        assertTrue(unlisted.getMessage().contains("a window that is not in the list"), unlisted::toString);
    }

    private static Grouped<Long, Long> groups(Plan plan) {
        return numbers(plan, 1, 1).groupBy(number -> number);
    }

    @Test
    void aFailureNamesTheGroupByItsOwnKey() {
        Exception failure = assertThrows(
                ArithmeticException.class,
                () -> collect(plan -> groups(plan).sortedBy(n -> n).running(sum(n -> 1 / n), (n, all) -> n)));
        assertEquals(Optional.of("the group of key 0"), FailedAt.in(failure));
    }
}
