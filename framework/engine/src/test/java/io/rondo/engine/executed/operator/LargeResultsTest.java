package io.rondo.engine.executed.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Function2;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.JoinLayout;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step's batch ends when its own results are large, whatever those of the last batch were. Each row is called once. */
class LargeResultsTest {
    private static final String LARGE = "x".repeat(1 << 20);
    private static final int SMALL_ROWS = 5_000;
    private static final int ROWS = SMALL_ROWS + 200;
    private static final Shape NUMBERS = Shape.of(Long.class);
    private static final Layout IDS = new Layout(NUMBERS, NUMBERS);

    private final TestHost host = new TestHost(() -> null);
    private final NarrowSteps steps = new NarrowSteps(host.cursor());
    private final List<Object> results = new ArrayList<>();
    private final List<Long> called = new ArrayList<>();
    private int mostLarge;

    record Page(long id, String text) {}

    record Fetched(Page page) {}

    private static Page page(long id) {
        return new Page(id, id < SMALL_ROWS ? "small" : LARGE);
    }

    private Page call(Object id) {
        called.add((Long) id);
        return page((Long) id);
    }

    private static List<Long> ids() {
        return LongStream.range(0, ROWS).boxed().toList();
    }

    private BatchOperator into(Layout layout, Function2<Object, Object, Page> pageOf) {
        int[] large = new int[1];
        BatchOperator rows = steps.through(
                (key, value, none) -> {
                    Page page = pageOf.apply(key, value);
                    results.add(page);
                    mostLarge = Math.max(mostLarge, page.text().length() == LARGE.length() ? ++large[0] : 0);
                },
                layout,
                (key, value) -> {});
        return batch -> {
            large[0] = 0;
            rows.accept(batch);
        };
    }

    private BatchOperator intoPages() {
        return into(new Layout(NUMBERS, Shape.of(Page.class)), (key, value) -> (Page) value);
    }

    private void assertCut(BatchOperator step, int copies, int most) {
        Collector input = new Collector(IDS, host, step);
        ids().forEach(id -> input.emit(id, id));
        input.finish();
        assertTrue(LongStream.range(0, (long) copies * ROWS)
                .mapToObj(row -> page(row / copies))
                .toList()
                .equals(results));
        assertTrue(mostLarge <= most, mostLarge + " large results in one batch");
    }

    @Test
    void ofAMap() {
        assertCut(steps.map(this::call, NUMBERS, Shape.of(Page.class), intoPages()), 1, 9);
        assertEquals(ids(), called);
    }

    @Test
    void ofAMapToNestedRecords() {
        Shape nested = Shape.of(Fetched.class);
        BatchOperator out = into(new Layout(NUMBERS, nested), (key, value) -> ((Fetched) value).page());
        assertCut(steps.map(id -> new Fetched(call(id)), NUMBERS, nested, out), 1, 16);
        assertEquals(ids(), called);
    }

    @Test
    void ofAMapWithKey() {
        assertCut(steps.mapWithKey((key, id) -> call(id), IDS, Shape.of(Page.class), intoPages()), 1, 9);
        assertEquals(ids(), called);
    }

    @Test
    void ofComputedKeys() {
        Shape keys = Shape.of(Page.class);
        assertCut(
                steps.keyBy(this::call, NUMBERS, keys, into(new Layout(keys, NUMBERS), (key, id) -> (Page) key)), 1, 9);
        assertEquals(ids(), called);
    }

    @SuppressWarnings("unchecked")
    private BatchOperator join(JoinType type, List<Page> pages, Function2<Long, Page, Page> function) {
        Layout right = new Layout(NUMBERS, Shape.of(Page.class));
        ColumnBuffer table = new ColumnBuffer(Schema.of(right).width(), 1);
        Collector rows = new Collector(
                right,
                host,
                batch -> table.append(
                        Schema.concat(batch.keys(right.keys()), batch.values(right.values())),
                        batch.rows(),
                        batch.count()));
        pages.forEach(page -> rows.emit(page.id(), page));
        rows.finish();
        var untyped = (Function2<Object, Object, Object>) (Function2<?, ?, ?>) function;
        JoinProbe probe = new JoinProbe(
                new Action.Join(type, null, null, null, null, untyped, false),
                new JoinLayout(IDS, right, Optional.of(right)),
                host,
                intoPages());
        probe.use(new JoinTable(right.keys(), right.values(), table, false, ParallelWork.ALONE), type);
        return probe;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void ofAJoinThatCopiesFromItsTable(int matches) {
        List<Page> pages = LongStream.range(0, (long) matches * ROWS)
                .mapToObj(row -> page(row / matches))
                .toList();
        assertCut(join(JoinType.INNER, pages, (id, page) -> new Page(id, page.text())), matches, 9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofALeftJoinWhoseRowsHaveAMatchOrNone(boolean unique) {
        List<Page> pages = new ArrayList<>();
        ids().stream().filter(id -> id % 3 == 0).forEach(id -> pages.add(new Page(id, "")));
        pages.add(new Page(-1, ""));
        pages.add(new Page(unique ? -2 : -1, ""));
        assertCut(join(JoinType.LEFT, pages, (id, page) -> call(id)), 1, 18);
        assertEquals(ids(), called.stream().sorted().toList());
    }
}
