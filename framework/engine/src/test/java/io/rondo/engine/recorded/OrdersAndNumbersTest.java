package io.rondo.engine.recorded;

import static io.rondo.api.SortOrder.asc;
import static io.rondo.api.SortOrder.desc;
import static io.rondo.api.local.LocalJobRunner.collect;
import static io.rondo.engine.recorded.TestRows.assertRefused;
import static io.rondo.engine.recorded.TestRows.numbers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.SortOrder;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.base.error.RondoException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** {@code orderBy}, and {@code rowNumber} of a whole dataset. */
class OrdersAndNumbersTest {
    private static final List<Row> ROWS = List.of(
            new Row(1, "a", 2.0),
            new Row(2, "a\0", Double.NaN),
            new Row(3, null, 2.0),
            new Row(4, "", null),
            new Row(5, "a", null),
            new Row(6, "a", -1.0));

    record Row(int id, String name, Double score) {
        static final Row NONE = new Row(0, null, null);
    }

    private static List<Integer> ids(SortOrder<Row> order) throws Exception {
        List<Integer> sorted = collect(
                plan -> plan.createDataset(ROWS, Row.class).orderBy(order).map(Row::id));
        assertEquals(
                sorted.subList(0, 3),
                collect(plan -> plan.createDataset(ROWS, Row.class)
                        .orderBy(order)
                        .limit(3)
                        .map(Row::id)));
        assertEquals(
                sorted,
                collect(plan -> plan.createDataset(ROWS, Row.class)
                        .groupBy(row -> 0)
                        .orderBy(order)
                        .rowNumber((row, number) -> row.id())));
        return sorted;
    }

    @Test
    void eachTermHasItsDirectionAndItsPlaceForNulls() throws Exception {
        assertEquals(List.of(3, 4, 1, 6, 5, 2), ids(asc(Row::name).thenDesc(Row::score)));
        assertEquals(
                List.of(4, 5, 1, 6, 2, 3),
                ids(asc(Row::name).nullsLast().thenDesc(Row::score).nullsFirst()));
        assertEquals(List.of(2, 5, 6, 1, 4, 3), ids(desc(Row::name).thenAsc(Row::score)));
        assertEquals(
                List.of(2, 1, 3, 6, 4, 5),
                ids(desc(Row::score).thenAsc(row -> row.name()).nullsLast()));
    }

    @Test
    void aTermWithoutAnOrderIsRefused() {
        assertRefused(
                "orderBy needs a type with an order",
                plan -> numbers(plan, 1, 1).orderBy(asc(number -> java.time.Period.ZERO)));
    }

    @Test
    void rowsAreNumberedInTheOrderOfTheInputWhateverItsTasks() throws Exception {
        for (int tasks : List.of(1, 3, 70)) {
            assertEquals(
                    LongStream.range(1, 31).mapToObj(n -> n + ":" + 2 * (n - 1)).toList(),
                    collect(plan -> numbers(plan, 60, tasks)
                            .filter(value -> value % 2 == 0)
                            .rowNumber((value, number) -> number + ":" + value)));
        }
        assertEquals(List.of(), collect(plan -> numbers(plan, 0, 2).rowNumber((value, number) -> number)));
    }

    /** The long texts are equal in all bytes that a key has of them. */
    @Test
    void tiesGetTheSameNumbersWhateverOrderTheyComeIn() throws Exception {
        for (String padding : List.of("", "x".repeat(100))) {
            Set<String> results = new HashSet<>();
            for (int reducers = 1; reducers <= 3; reducers++) {
                results.add(LocalJobRunner.run(
                                (plan, args) -> numbers(plan, 50, 2)
                                        .map(value -> padding + value)
                                        .distinct()
                                        .sortedByDescending(String::length)
                                        .rowNumber((text, number) -> number + " " + text.replace("x", ""))
                                        .write(Text.values("out")),
                                reducers)
                        .text("main"));
            }
            assertEquals(1, results.size());
            List<String> lines = results.iterator().next().lines().toList();
            assertTrue(lines.get(39).matches("40 \\d\\d") && lines.get(40).matches("41 \\d"), lines.toString());
        }
    }

    @Test
    void recordsWithoutAnOrderAreNotNumbered() {
        assertRefused(
                "Put sortedBy or orderBy right before it",
                plan -> numbers(plan, 1, 1).distinct().rowNumber((value, number) -> number));
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void aConstantIsNotComparedAfterItHasWaited() {
        RondoException refusal = assertThrows(
                RondoException.class,
                () -> collect(plan ->
                        numbers(plan, 1, 1).map(value -> Row.NONE).rowNumber((row, number) -> row == Row.NONE)));
        assertTrue(refusal.getMessage().contains("NONE.equals"), refusal.getMessage());
    }
}
