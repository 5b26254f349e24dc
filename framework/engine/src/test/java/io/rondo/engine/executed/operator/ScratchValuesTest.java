package io.rondo.engine.executed.operator;

import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.median;
import static io.rondo.api.Aggregates.pivot;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Aggregate;
import io.rondo.api.Combiner;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.recorded.aggregate.Accumulator;
import io.rondo.engine.recorded.aggregate.Aggregation;
import io.rondo.engine.recorded.aggregate.Spills;
import io.rondo.engine.recorded.aggregate.Statistics;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The values of a large group move to files, which last only as long as they are needed. */
class ScratchValuesTest {
    private static final int LIMIT = 100_000;

    @TempDir
    Path scratch;

    private final TestHost host = new TestHost(() -> scratch);
    private final Spills spills = new Spills();
    private final ScratchValues files = new ScratchValues(host, LIMIT, spills);
    private final Aggregation aggregation = new Statistics(
                    List.<Aggregate<?, ?>>of(
                            median(Long::longValue),
                            countDistinct(Long::longValue),
                            pivot((Long n) -> n % 2, List.of(0L, 1L), countDistinct(Long::longValue))),
                    Optional.of((key, all) -> List.of(all)),
                    spills)
            .aggregation();

    @AfterEach
    void close() {
        files.close();
    }

    private Object collect(long from, long to, Combiner<Object> merge) throws Exception {
        Object state = aggregation.start().apply(from);
        for (long n = from + 1; n < to; n++) {
            state = merge.combine(state, aggregation.start().apply(n));
        }
        return state;
    }

    private Object finish(Object state) throws Exception {
        List<Object> results = new ArrayList<>();
        aggregation.finish().map("key", state, (key, result) -> results.add(result));
        return results.get(0);
    }

    @Test
    void aLargeGroupStaysWithinTheLimitAndLeavesNoFile() throws Exception {
        Object state = collect(0, 50_000, aggregation.finalMerge());
        assertTrue(((Accumulator) state).memory() < LIMIT + 1_000);
        assertEquals(1, TestSegments.files(scratch), "all spills share a file");
        assertEquals(List.of(24_999.5, 50_000L, Map.of(0L, 25_000L, 1L, 25_000L)), finish(state));
        assertTrue(host.spills > 0);
        assertEquals(0, TestSegments.files(scratch));
    }

    @Test
    void statesThatHaveSpilledCanBeEncodedAndMerged() throws Exception {
        byte[] first = aggregation.partials().encode(collect(0, 20_000, aggregation.finalMerge()));
        byte[] second = aggregation.partials().encode(collect(10_000, 30_000, aggregation.finalMerge()));
        assertTrue(first.length < LIMIT);
        Object state = aggregation.start().apply(-1L);
        for (byte[] encoded : List.of(first, second)) {
            state = aggregation
                    .finalMerge()
                    .combine(state, aggregation.partials().decode(encoded));
        }
        assertEquals(List.of(14_999.0, 30_001L, Map.of(0L, 15_000L, 1L, 15_000L)), finish(state));
        assertEquals(0, TestSegments.files(scratch));
    }

    @Test
    void theEndOfATaskDeletesTheFilesOfUnfinishedGroups() throws Exception {
        collect(0, 20_000, aggregation.finalMerge());
        assertEquals(1, TestSegments.files(scratch));
        files.close();
        assertEquals(0, TestSegments.files(scratch));
    }

    @Test
    void neitherASmallGroupNorASenderSpills() throws Exception {
        finish(collect(0, 500, aggregation.finalMerge()));
        finish(collect(0, 20_000, aggregation.merge()));
        assertEquals(0, host.spills);
    }
}
