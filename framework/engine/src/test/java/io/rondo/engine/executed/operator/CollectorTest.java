package io.rondo.engine.executed.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.physical.Layout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A batch ends when its own records are large, whatever those of the last batch were. */
class CollectorTest {
    private static final String LARGE = "x".repeat(256 << 10);

    record Page(long offset, String text) {}

    record Fetched(Page page) {}

    /** The most large records in one batch, when they follow small ones. */
    private static <V> int mostLargeRecords(Class<V> type, Function<String, V> value) {
        List<Integer> sizes = new ArrayList<>();
        Collector collector = new Collector(
                new Layout(Shape.NOTHING, Shape.of(type)), new TestHost(() -> null), batch -> sizes.add(batch.count()));
        while (!sizes.contains(Column.BATCH_ROWS)) {
            collector.emit(null, value.apply("small"));
        }
        sizes.clear();
        for (int i = 0; i < 200; i++) {
            collector.emit(null, value.apply(LARGE));
        }
        collector.finish();
        assertEquals(200, sizes.stream().mapToInt(Integer::intValue).sum());
        return Collections.max(sizes);
    }

    @Test
    void largeRecordsAfterSmallOnesEndTheirBatch() {
        assertTrue(mostLargeRecords(String.class, text -> text) <= 33);
        assertTrue(mostLargeRecords(Page.class, text -> new Page(0, text)) <= 33);
        assertTrue(mostLargeRecords(Fetched.class, text -> new Fetched(new Page(0, text))) <= 64);
    }
}
