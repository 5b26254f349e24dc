package io.rondo.engine.recorded;

import static io.rondo.api.local.LocalJobRunner.collect;
import static io.rondo.engine.recorded.TestRows.numbers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Lists as datasets and as results, and functions that give lists and streams. */
class ListsAndStreamsTest {
    record Basket(String shop, List<String> articles) {}

    @Test
    void aListComesBackInItsOrderWithItsNulls() throws Exception {
        List<String> words = Arrays.asList("b", null, "", "a");
        assertEquals(words, collect(plan -> plan.createDataset(words, String.class)));
        assertEquals(List.of(), collect(plan -> plan.createDataset(List.of(), String.class)));
        assertEquals(
                List.of(0L, 1L, 2L, 3L),
                collect(plan -> plan.createDataset(words, String.class).mapWithKey((place, word) -> place)));
    }

    @Test
    void aFunctionMayChangeAValueButNotTheList() throws Exception {
        List<Basket> baskets = List.of(new Basket("a", new ArrayList<>()));
        List<Basket> filled = collect(plan -> plan.createDataset(baskets, Basket.class)
                .filter(basket -> basket.articles().add("tea"))
                .sortedBy(Basket::shop));
        assertEquals(List.of(new Basket("a", List.of("tea"))), filled);
        assertEquals(List.of(), baskets.get(0).articles());
    }

    @Test
    void collectedValuesAreCopiesAlsoIfTheirTypeIsUnknown() throws Exception {
        List<Long> reused = new ArrayList<>();
        assertEquals(
                List.of(List.of(0L), List.of(1L)),
                collect(plan -> numbers(plan, 2, 1).map(number -> {
                    reused.clear();
                    reused.add(number);
                    return reused;
                })));
    }

    @Test
    void tasksMustMakeAListOfTheSameSize() {
        List<String> growing = new ArrayList<>();
        Exception failure = assertThrows(
                Exception.class,
                () -> collect(plan -> {
                    growing.add("more");
                    return plan.createDataset(growing, String.class);
                }));
        assertTrue(failure.getMessage().contains("a different plan"), failure.getMessage());
    }

    @Test
    void theElementsOfAnIterableCanBeShuffled() throws Exception {
        List<Basket> baskets = List.of(new Basket("a", Arrays.asList("tea", null, "jam")), new Basket("b", List.of()));
        assertEquals(
                Arrays.asList(null, "jam", "tea"),
                collect(plan -> plan.createDataset(baskets, Basket.class)
                        .flatMap(Basket::articles, String.class)
                        .sortedBy(article -> article)));
    }

    @Test
    void aStreamIsReadOnTheTasksThreadAndClosed() throws Exception {
        AtomicInteger closed = new AtomicInteger();
        assertEquals(
                LongStream.range(0, 2000).boxed().toList(),
                collect(plan -> numbers(plan, 2, 1)
                        .flatMapStream(
                                half -> LongStream.range(1000 * half, 1000 * half + 1000)
                                        .boxed()
                                        .parallel()
                                        .onClose(closed::incrementAndGet),
                                Long.class)));
        assertEquals(2, closed.get());
    }

    @Test
    void nullInPlaceOfAStreamIsNamed() {
        Exception failure = assertThrows(
                NullPointerException.class,
                () -> collect(plan -> numbers(plan, 1, 1).flatMapStream(number -> null, Long.class)));
        assertEquals("flatMapStream was given null for a stream", failure.getMessage());
    }
}
