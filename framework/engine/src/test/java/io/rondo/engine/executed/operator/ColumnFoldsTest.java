package io.rondo.engine.executed.operator;

import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.deviation;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.median;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Aggregate;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.physical.Fold;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.aggregate.Aggregation;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.aggregate.Spills;
import io.rondo.engine.recorded.aggregate.Statistics;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Aggregates that add a column in place send the bytes that their functions of single values would. */
class ColumnFoldsTest {
    record Row(Integer small, Long large, Double real, String text) {}

    private static final List<Aggregate<?, ?>> AGGREGATES = List.of(
            sum(Row::small),
            sum(Row::large),
            sum(Row::real),
            sum((Row row) -> row.real == null ? null : (Double) (row.real * row.real)),
            mean(Row::small),
            mean(Row::large),
            mean(Row::real),
            min(Row::small),
            max(Row::small),
            min(Row::large),
            max((Row row) -> row.text == null ? 0L : row.text.length()),
            deviation(Row::real),
            median(Row::real),
            median(Row::large),
            countDistinct(Row::small),
            countDistinct(Row::text));

    private static Row row(Random random, boolean nulls) {
        double real = random.nextInt(3000) == 0 ? Double.longBitsToDouble(-random.nextInt(9)) : random.nextGaussian();
        String text = "é".repeat(random.nextInt(50) == 0 ? 70 : 0) + random.nextInt(300);
        return new Row(
                nulls && random.nextBoolean() ? null : random.nextInt() >> random.nextInt(32),
                nulls && random.nextBoolean() ? null : random.nextLong(),
                nulls && random.nextBoolean() ? null : real,
                nulls && random.nextBoolean() ? null : text);
    }

    private static List<String> sent(long seed, int keys, int maxBytes, boolean inPlace) throws Exception {
        Aggregation aggregation = new Statistics(AGGREGATES, Optional.empty(), new Spills()).aggregation();
        Columnar columnar = aggregation.columnar().orElseThrow();
        assertTrue(columnar.parts().stream().allMatch(part -> part.inPlace().isPresent()));
        List<Columnar.Part> parts = columnar.parts().stream()
                .map(part -> new Columnar.Part(
                        part.of(),
                        part.start(),
                        part.merge(),
                        part.state(),
                        part.finish(),
                        part.type(),
                        part.inPlace().filter(any -> inPlace)))
                .toList();
        Fold fold = new Fold(
                Shape.of(Integer.class),
                Shape.of(Row.class),
                new Columnar(parts, columnar.partial(), Optional.empty()));

        List<String> sent = new ArrayList<>();
        TestHost host = new TestHost(() -> null);
        FoldSender sender = new FoldSender(
                fold,
                maxBytes,
                host,
                null,
                (key, partial) -> sent.add(key + " "
                        + HexFormat.of().formatHex(aggregation.partials().encode(partial))));
        Collector collector = new Collector(new Layout(fold.keys(), fold.values()), host, sender);
        Random random = new Random(seed);
        for (int i = 0; i < 6000; i++) {
            collector.emit(random.nextInt(keys), row(random, seed % 2 == 0 || i > 3000));
        }
        collector.flush();
        sender.finish();
        return sent;
    }

    @Property(tries = 25)
    void theSameStatesLeaveAtTheSameRows(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 2000) int keys,
            @ForAll @IntRange(min = 1, max = 2_000_000) int maxBytes)
            throws Exception {
        assertEquals(sent(seed, keys, maxBytes, false), sent(seed, keys, maxBytes, true));
    }
}
