package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Lookup;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.codec.ByteView;
import io.rondo.api.local.LocalJobRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Steps mean the same in unusual combinations, where the engine merges shuffles or runs several branches in one task.
 */
class CombinedStepsTest {
    private record Cell(long row, long column) {}

    /** Emits only at its end. */
    private static final class Total implements Mapper<Long, Long, Long, Long> {
        private long sum;

        @Override
        public void map(Long key, Long value, Emitter<Long, Long> out) {
            sum += value;
        }

        @Override
        public void cleanup(Emitter<Long, Long> out) {
            out.emit(0L, sum);
        }
    }

    private static Dataset<Long, Long> numbers(Plan plan, long count) {
        return plan.read(Range.of(count, 1)).mapWithKey((n, none) -> n);
    }

    private static Dataset<Cell, Long> cellsSortedInRows(Plan plan) {
        return numbers(plan, 4)
                .keyBy(n -> new Cell(n / 2, n % 2))
                .groupBy("row")
                .sorted();
    }

    private static Dataset<Long, ByteView> word(Plan plan) {
        return numbers(plan, 1).map(n -> new ByteView(new byte[] {'a', 'b', 'c'}));
    }

    private static String changed(ByteView view) {
        view.length--;
        view.bytes[view.offset]++;
        return view.toString();
    }

    private static LocalJobRunner.Result run(Function<Plan, Dataset<?, ?>> steps) throws Exception {
        return LocalJobRunner.run((plan, args) -> steps.apply(plan).write(Text.table("unwritten")), 3);
    }

    private static String values(Function<Plan, Dataset<?, ?>> steps) throws Exception {
        return run(steps).text("main").replaceAll(".*\t", "").replace('\n', ' ').strip();
    }

    private static void assertRefused(String advice, Function<Plan, Dataset<?, ?>> steps) {
        String message = assertThrows(IllegalPlan.class, () -> run(steps)).getMessage();
        assertTrue(message.contains(advice), message);
    }

    @Test
    void byKeyGroupsByTheWholeKeyWhateverCameBefore() throws Exception {
        assertEquals("1 1 1 1", values(plan -> cellsSortedInRows(plan).byKey().count()));
    }

    @Test
    void byKeyBringsKeysTogetherThatWereSortedByTheirValues() throws Exception {
        assertEquals(
                "0 2 1 3",
                values(plan -> numbers(plan, 4)
                        .keyBy(n -> n % 2)
                        .sortedBy(n -> n)
                        .byKey()
                        .reducers(1)
                        .records()));
    }

    @Test
    void groupsThatAreChosenBeforeSortedHoldForAFold() throws Exception {
        assertEquals("1 5", values(plan -> cellsSortedInRows(plan).fold(Long::sum)));
    }

    @Test
    void aChoiceThatWouldDropTheGroupsIsRefused() {
        assertRefused(
                "partitionBy and sorted",
                plan -> cellsSortedInRows(plan).partitionBy((key, parts) -> 0).count());
    }

    @Test
    void theTotalOrderOfSortedGroupsOutlastsTheNumberOfReducers() throws Exception {
        assertEquals(
                "1 0 3 2 5 4 7 6 9 8",
                values(plan -> numbers(plan, 10)
                        .groupBy(n -> n / 2)
                        .sortedBy(n -> -n)
                        .sorted()
                        .reducers(4)
                        .records()));
    }

    @Test
    void sortedDoesNotDropASplitOfGroups() throws Exception {
        assertRefused(
                "Put sorted before",
                plan -> numbers(plan, 4)
                        .byKey()
                        .sortedBy(n -> n)
                        .splitWhen((a, b) -> true)
                        .sorted());
        assertEquals(
                "1 2 3 9",
                values(plan -> numbers(plan, 6)
                        .groupBy(n -> n / 2)
                        .sorted()
                        .byKey()
                        .sortedBy(n -> n)
                        .splitWhen((a, b) -> b == 3)
                        .fold(Long::sum)));
    }

    @Test
    void recordsThatWaitForALookupKeepTheirPartitions() throws Exception {
        LocalJobRunner.Result result = run(plan -> {
            Dataset<Long, Long> placed = numbers(plan, 5)
                    .partitionBy((key, parts) -> key.intValue())
                    .reducers(5)
                    .records();
            return placed.map(placed.lookup()::get);
        });
        assertEquals(5, result.files().get("main").size());
    }

    @Test
    void aBranchDoesNotSeeWhatAnotherDoesToAView() throws Exception {
        assertEquals("bb bb", values(plan -> {
            var word = word(plan);
            return word.map(CombinedStepsTest::changed).union(word.map(CombinedStepsTest::changed));
        }));
    }

    @Test
    void aMapperDoesNotSeeWhatALaterStepDoesToItsView() throws Exception {
        Mapper<Long, ByteView, Long, ByteView> twice = (key, view, out) -> {
            out.emit(key, view);
            out.emit(key, view);
        };
        assertEquals(
                "bb bb",
                values(plan -> word(plan).map(twice, Long.class, ByteView.class).map(CombinedStepsTest::changed)));
    }

    @Test
    void aViewFromALookupCannotChangeTheTable() throws Exception {
        assertEquals("bb bb", values(plan -> {
            Lookup<Long, ByteView> table = word(plan).lookup();
            return numbers(plan, 2).map(n -> changed(table.get(0L)));
        }));
    }

    @Test
    void aBranchDoesNotSeeWhatAnotherDoesToCollectionsOfUnknownType() throws Exception {
        assertEquals("7 7", values(plan -> {
            var maps = numbers(plan, 1).map(n -> new TreeMap<>(Map.of("a", new ArrayList<>(List.of(7, 8)))));
            return maps.map(map -> map.get("a").remove(0))
                    .union(maps.map(map -> map.get("a").remove(0)));
        }));
    }

    @Test
    void aMapperWithACleanupServesOnlyOneStepOfTheSameRecords() throws Exception {
        assertRefused("an instance of its own", plan -> {
            Total total = new Total();
            Dataset<Long, Long> all = numbers(plan, 4);
            return all.map(total, Long.class, Long.class)
                    .union(all.filter(n -> n > 2).map(total, Long.class, Long.class));
        });
        assertEquals("6 3", values(plan -> {
            Total total = new Total();
            return numbers(plan, 4)
                    .map(total, Long.class, Long.class)
                    .union(numbers(plan, 3).map(total, Long.class, Long.class));
        }));
    }

    @Test
    void thirtyJoinsAndAThousandMapsFollowEachOther() throws Exception {
        assertEquals("1000 1031", values(plan -> {
            Dataset<Long, Long> other = numbers(plan, 2);
            Dataset<Long, Long> sums = numbers(plan, 2);
            for (int i = 0; i < 1_030; i++) {
                sums = i < 30 ? sums.join(other, Long::sum) : sums.map(n -> n + 1);
            }
            return sums;
        }));
    }
}
