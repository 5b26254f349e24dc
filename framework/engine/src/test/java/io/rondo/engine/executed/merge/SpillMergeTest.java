package io.rondo.engine.executed.merge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.shuffle.ShuffleShape;
import io.rondo.engine.executed.segment.MapOutput;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.recorded.aggregate.Accumulator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpillMergeTest {
    record Growing(long memory) implements Accumulator {}

    @Test
    void onlyTheLastMergeFoldsALargeAccumulatorFurther() throws IOException {
        ShuffleShape<String, Growing> shape = new ShuffleShape<>(
                Codecs.key(String.class),
                Codecs.value(Growing.class),
                Optional.of((left, right) -> new Growing(left.memory() + right.memory())),
                Optional.empty(),
                List.of(),
                1);
        Map<String, Growing> spill = Map.of("large", new Growing(400_000), "small", new Growing(1));
        List<SegmentSource> spills = Stream.generate(() -> TestSegments.sorted(shape, spill))
                .limit(7)
                .toList();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        MapOutput.Segment merged = new SpillMerge<>(shape).write(spills, new SegmentWriter(bytes), 0);
        assertEquals(4, merged.records(), "three, three and one of the large key, and all of the small one");

        try (Merger merger = new Merger(List.of(TestSegments.source(bytes.toByteArray(), merged)), Optional.empty())) {
            FoldedMerge<String, Growing> last = new FoldedMerge<>(shape, merger);
            last.next();
            assertEquals(new Growing(2_800_000), last.value());
            last.next();
            assertEquals(new Growing(7), last.value());
        }
    }
}
