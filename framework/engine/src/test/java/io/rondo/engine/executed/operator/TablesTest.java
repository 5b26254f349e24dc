package io.rondo.engine.executed.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Orders;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.segment.PagedBytes;
import io.rondo.engine.executed.segment.SegmentSource;
import io.rondo.engine.executed.segment.SegmentWriter;
import io.rondo.engine.executed.segment.TestSegments;
import io.rondo.engine.executed.shuffle.Partition;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.executed.table.KeyFilter;
import io.rondo.engine.executed.table.ParallelWork;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Fold;
import io.rondo.engine.planned.physical.JoinLayout;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.aggregate.Spills;
import io.rondo.engine.recorded.aggregate.Top;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JoinType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folds and joins give what maps and nested loops give, however little memory their tables have. */
class TablesTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final Shuffle SHUFFLE =
            new Shuffle(0, 0, 0, Shuffle.Content.CHUNKS, 1, List.of(), -1, 2, Optional.empty(), false, false);
    private static final long ROOMY = 1 << 30;

    /** The rows that the last receiver has taken. */
    private long received;

    record Compound(String text, Integer number) {}

    record Numbers(int sparse, long other) {}

    record Row(Object key, Object value) {}

    /** Keys of one type, by their numbers. */
    private record Keys(Class<?> type, IntFunction<Object> of) {
        Layout withValues(Class<?> values) {
            return new Layout(Shape.of(type), Shape.of(values));
        }
    }

    private static final List<Keys> KEYS = List.of(
            new Keys(Long.class, n -> n - 50L),
            new Keys(Long.class, n -> n * 0x9E3779B97F4A7C15L),
            new Keys(
                    String.class,
                    n -> Integer.toBinaryString(n).replace("0", "Aa").replace("1", "BB")),
            new Keys(Numbers.class, n -> new Numbers(n / 2 * 10, n % 2)),
            new Keys(Compound.class, n -> new Compound(n % 3 == 0 ? null : "t" + n % 3, n < 3 ? null : n / 3)));

    @TempDir
    Path scratch;

    private final Random random = new Random(SEED);
    private final TestHost host = new TestHost(() -> scratch);

    @AfterEach
    void filesAreGone() {
        assertEquals(List.of(), List.of(scratch.toFile().list()));
    }

    /** Some keys are null, and one is frequent. */
    private List<Row> rows(Keys keys, int count, int different, double frequent) {
        List<Row> rows = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            Object key = keys.of.apply(random.nextDouble() < frequent ? 7 : random.nextInt(different));
            rows.add(new Row(random.nextInt(200) == 0 ? null : key, i));
        }
        return rows;
    }

    private void feed(List<Row> rows, Layout layout, BatchOperator sink) {
        Collector collector = new Collector(layout, host, sink);
        Emitter<Object, Object> out = collector.input();
        rows.forEach(row -> out.emit(row.key, row.value));
        collector.flush();
    }

    private BatchOperator into(List<Row> rows, Layout layout) {
        return new NarrowSteps(host.cursor()).into(layout, (key, value) -> rows.add(new Row(key, value)));
    }

    private static Map<Row, Long> counted(List<Row> rows) {
        return rows.stream().collect(Collectors.groupingBy(row -> row, Collectors.counting()));
    }

    @Test
    void fewLargeResultsWaitForTheNextStep() {
        Layout layout = KEYS.get(0).withValues(Long.class);
        List<Integer> waiting = new ArrayList<>();
        BatchOperator large = new NarrowSteps(host.cursor())
                .map(
                        n -> "x".repeat(1 << 20),
                        layout.values(),
                        Shape.of(String.class),
                        batch -> waiting.add(batch.count()));
        feed(rows(KEYS.get(0), 100, 100, 0), layout, large);
        assertEquals(100, waiting.stream().mapToInt(count -> count).sum());
        assertEquals(3, waiting.stream().mapToInt(count -> count).max().orElseThrow());
    }

    @Test
    void fewResultsWithALargeCopiedComponentWaitForTheNextStep() {
        record Document(String text) {}
        record Copy(String text) {}
        Layout left = KEYS.get(0).withValues(Long.class);
        Layout right = KEYS.get(0).withValues(Document.class);
        ColumnBuffer table = new ColumnBuffer(Schema.of(right).width(), 1);
        feed(
                List.of(new Row(1L, new Document("x".repeat(1 << 20)))),
                right,
                batch -> table.append(
                        Schema.concat(batch.keys(right.keys()), batch.values(right.values())),
                        batch.rows(),
                        batch.count()));
        Function2<Long, Document, Copy> copy = (number, document) -> new Copy(document.text());
        @SuppressWarnings("unchecked")
        var function = (Function2<Object, Object, Object>) (Function2<?, ?, ?>) copy;
        List<Integer> waiting = new ArrayList<>();
        JoinProbe probe = new JoinProbe(
                new Action.Join(JoinType.INNER, null, null, null, null, function, false),
                new JoinLayout(left, right, Optional.of(KEYS.get(0).withValues(Copy.class))),
                host,
                batch -> waiting.add(batch.count()));
        probe.use(new JoinTable(right.keys(), right.values(), table, false, ParallelWork.ALONE), JoinType.INNER);

        feed(Collections.nCopies(100, new Row(1L, 0L)), left, probe);

        assertEquals(100, waiting.stream().mapToInt(count -> count).sum());
        assertEquals(3, Collections.max(waiting));
    }

    @Test
    void aFoldSpillsAndRepeatsItsOrder() throws Exception {
        for (Keys keys : KEYS) {
            List<Row> rows = rows(keys, 5000, keys.type == String.class ? 300 : 3000, 0.1);
            Map<Object, Long> sums = new HashMap<>();
            rows.forEach(row -> sums.merge(row.key, (Long) row.value, Long::sum));
            List<Row> expected = new ArrayList<>();
            sums.forEach((key, sum) -> expected.add(new Row(key, sum)));
            host.spills = 0;
            assertEquals(counted(expected), counted(folded(keys, rows, ROOMY)), "seed " + SEED);
            assertEquals(0, host.spills);
            List<Row> spilled = folded(keys, rows, 4000);
            assertTrue(host.spills > 0);
            assertEquals(counted(expected), counted(spilled), "seed " + SEED);
            host.groups = 0;
            assertEquals(spilled, folded(keys, rows, 4000));
            assertEquals(expected.size(), host.groups);
        }
    }

    @Test
    void aFewStatesThatGrowByLargePiecesMakeTheReceiverSpill() throws Exception {
        Layout layout = KEYS.get(0).withValues(String.class);
        Fold fold =
                new Fold(layout.keys(), layout.values(), Columnar.ofValues((a, b) -> (String) a + b, layout.values()));
        Sent sent = new Sent();
        for (int task = 0; task < 20; task++) {
            String value = task == 0 ? "" : "v".repeat(20_000);
            FoldSender sender = new FoldSender(fold, ROOMY, host, SHUFFLE, sent);
            feed(
                    LongStream.range(0, task == 0 ? 2_000 : 10)
                            .mapToObj(key -> new Row(key, value))
                            .toList(),
                    layout,
                    sender);
            sender.finish();
        }
        List<Row> results = new ArrayList<>();

        sent.giveTo(new FoldReceiver(fold, 1 << 20, new Spills(), host, into(results, layout)));

        assertTrue(host.spills > 0);
        assertEquals(
                19 * 10 * 20_000,
                results.stream().mapToInt(row -> ((String) row.value).length()).sum());
    }

    @Test
    void aFoldOfManyKeysGoesOnWithoutSearching() throws Exception {
        List<Row> rows = new ArrayList<>();
        for (long i = 0; i < 140_000; i++) {
            rows.add(new Row(i % 70_000, 1L));
        }
        List<Row> sums = folded(KEYS.get(0), rows, ROOMY);
        assertEquals(140_000, received);
        assertEquals(70_000, sums.stream().filter(row -> row.value.equals(2L)).count());
    }

    @Test
    void aTopKeepsTheBestOfEachGroupTogetherAndInTheirOrder() throws Exception {
        List<Keys> ranks = List.of(
                new Keys(Long.class, n -> n % 11 == 0 ? null : n % 7 - 3L),
                new Keys(Double.class, n -> new double[] {Double.NaN, -0.0, 0.0, -1.5, 2}[n % 5]),
                new Keys(Compound.class, n -> n % 13 == 0 ? null : new Compound("t" + n % 3, n % 4)));
        for (Keys keys : KEYS) {
            for (Keys rank : ranks) {
                int count = 1 + random.nextInt(5);
                List<Row> rows = rows(keys, 5000, 300, 0.1);
                DataType type = DataType.of(rank.type);
                Function1<Object, Object> of = value -> rank.of.apply((int) (long) (Long) value);
                Codec<Object> codec = Codecs.value(DataType.of(Long.class));
                Comparator<Object> order = Comparator.comparing(
                                (Object value) -> rank.of.apply((int) (long) (Long) value),
                                Orders.comparator(type, "top").reversed())
                        .thenComparing(Orders.byBytes(codec));
                Map<Object, List<Object>> expected = byKey(rows);
                expected.replaceAll(
                        (key, all) -> all.stream().sorted(order).limit(count).toList());
                Layout layout = keys.withValues(Long.class);
                Fold fold = new Fold(
                        layout.keys(),
                        layout.values(),
                        Top.of(count, of, type, codec, value -> value)
                                .inChunks()
                                .orElseThrow());

                for (long maxBytes : new long[] {ROOMY, 4000}) {
                    List<Row> kept =
                            folded(fold, rows, maxBytes, Shape.of(rank.type).width());
                    assertEquals(expected, byKey(kept), "seed " + SEED);
                    assertEquals(
                            expected.size(),
                            1
                                    + IntStream.range(1, kept.size())
                                            .filter(i -> !Objects.equals(kept.get(i).key, kept.get(i - 1).key))
                                            .count());
                }
            }
        }
    }

    private static Map<Object, List<Object>> byKey(List<Row> rows) {
        Map<Object, List<Object>> groups = new HashMap<>();
        rows.forEach(
                row -> groups.computeIfAbsent(row.key, key -> new ArrayList<>()).add(row.value));
        return groups;
    }

    private List<Row> folded(Keys keys, List<Row> rows, long maxBytes) throws Exception {
        DataType type = DataType.of(Long.class);
        Columnar.Part sum = new Columnar.Part(
                v -> v, v -> v, (a, b) -> (Long) a + (Long) b, Shape.of(Long.class), v -> v, type, Optional.empty());
        Layout layout = keys.withValues(Long.class);
        Fold fold =
                new Fold(layout.keys(), layout.values(), new Columnar(List.of(sum), all -> all[0], Optional.empty()));
        return folded(fold, rows, maxBytes, 0);
    }

    /** @param rankWidth the columns that come before the values */
    private List<Row> folded(Fold fold, List<Row> rows, long maxBytes, int rankWidth) throws Exception {
        Layout layout = new Layout(fold.keys(), fold.values());
        Sent sent = new Sent();
        FoldSender sender = new FoldSender(fold, maxBytes, host, SHUFFLE, sent);
        feed(rows, layout, sender);
        sender.finish();
        List<Row> results = new ArrayList<>();
        BatchOperator values = into(results, layout);
        sent.giveTo(new FoldReceiver(
                fold, maxBytes, new Spills(), host, batch -> values.accept(batch.withValuesFrom(rankWidth))));
        return results;
    }

    @Test
    void joinsSpillAndTakeAFrequentKeyInPieces() throws Exception {
        for (Keys keys : KEYS) {
            List<Row> left = rows(keys, 300, 250, 0.01);
            List<Row> right = rows(keys, 900, 200, 0.6);
            for (JoinType type : List.of(JoinType.INNER, JoinType.LEFT, JoinType.SEMI, JoinType.ANTI)) {
                Map<Row, Long> expected = counted(byNestedLoops(type, left, right));
                assertEquals(expected, counted(joined(type, keys, left, right, ROOMY)), type + ", seed " + SEED);
                host.spills = 0;
                assertEquals(expected, counted(joined(type, keys, left, right, 3000)), type + ", seed " + SEED);
                assertTrue(host.spills > 0);
            }
        }
    }

    private static Object result(Object left, Object right) {
        return (Long) left * 10_000 + (right == null ? 9999 : (Long) right);
    }

    private static List<Row> byNestedLoops(JoinType type, List<Row> left, List<Row> right) {
        List<Row> results = new ArrayList<>();
        for (Row row : left) {
            List<Row> partners = right.stream()
                    .filter(other -> row.key != null && row.key.equals(other.key))
                    .toList();
            if (!type.filters()) {
                partners.forEach(other -> results.add(new Row(row.key, result(row.value, other.value))));
            }
            if (partners.isEmpty() ? type.keepsLeft() : type == JoinType.SEMI) {
                results.add(type.filters() ? row : new Row(row.key, result(row.value, null)));
            }
        }
        return results;
    }

    private List<Row> joined(JoinType type, Keys keys, List<Row> left, List<Row> right, long maxBytes)
            throws Exception {
        Layout layout = keys.withValues(Long.class);
        Sent rightSide = sent(right, layout, Optional.of(keysOf(left, layout)));
        Function2<Object, Object, Object> function = TablesTest::result;
        Action.Join join = new Action.Join(type, null, null, null, null, function, false);
        List<Row> results = new ArrayList<>();
        Sent leftSide = sent(left, layout, type.keepsLeft() ? Optional.empty() : Optional.of(keysOf(right, layout)));
        boolean givesRight = type == JoinType.INNER && left.size() % 2 == 0;
        (givesRight ? rightSide : leftSide)
                .giveTo(new BucketJoin(
                        join,
                        new JoinLayout(layout, layout, Optional.of(layout)),
                        givesRight,
                        maxBytes,
                        host,
                        (givesRight ? leftSide : rightSide).partition(),
                        into(results, layout)));
        return results;
    }

    @Test
    void theKeysOfOneSideLetFewOtherRowsPass() throws Exception {
        for (Keys keys : List.of(KEYS.get(0), KEYS.get(1), KEYS.get(3), KEYS.get(4))) {
            Layout layout = keys.withValues(Long.class);
            List<Row> all = new ArrayList<>();
            for (int n = 0; n < 6000; n++) {
                all.add(new Row(keys.of.apply(n), 0L));
            }
            Sent passed = sent(all, layout, Optional.of(keysOf(all.subList(0, 600), layout)));
            int rows = passed.chunks().stream().mapToInt(Chunks::rowsOf).sum();
            assertTrue(rows >= 600 && rows < 700, rows + " rows of " + keys.type);
        }
    }

    private KeyFilter keysOf(List<Row> rows, Layout layout) throws Exception {
        KeyFilter.Builder filter = new KeyFilter.Builder(layout.keys());
        sent(rows, layout, Optional.empty()).chunks().forEach(filter::add);
        return filter.build();
    }

    /** From several tasks, so that a bucket has several chunks. */
    private Sent sent(List<Row> rows, Layout layout, Optional<KeyFilter> filter) throws Exception {
        Sent sent = new Sent();
        for (int from = 0; from < rows.size(); from += 300) {
            JoinSender sender = new JoinSender(layout, false, filter, host, SHUFFLE, sent);
            feed(rows.subList(from, from + 300), layout, sender);
            sender.finish();
        }
        return sent;
    }

    /** A partition in memory. */
    private final class Sent implements Emitter<Object, Object> {
        private final Map<Integer, List<ByteView>> buckets = new TreeMap<>();

        @Override
        public void emit(Object key, Object chunk) {
            buckets.computeIfAbsent((Integer) key, k -> new ArrayList<>()).add(new ByteView(((ByteView) chunk).copy()));
        }

        List<ByteView> chunks() {
            return buckets.values().stream().flatMap(List::stream).toList();
        }

        void giveTo(ChunkReceiver receiver) throws Exception {
            try (receiver) {
                buckets.forEach((number, chunks) -> chunks.forEach(chunk -> receiver.emit(number, chunk)));
                receiver.finish();
                received = receiver.rows;
            }
        }

        Partition partition() throws IOException {
            PagedBytes bytes = TestSegments.memory();
            SegmentWriter writer = new SegmentWriter(bytes);
            for (var bucket : buckets.entrySet()) {
                for (ByteView chunk : bucket.getValue()) {
                    writer.write(bucket.getKey(), chunk);
                }
            }
            SegmentSource segment = writer.end().source();
            bytes.seal();
            return new Partition(List.of(segment), Partition.Order.AS_SENT, null, null, TestSegments.settings(0, null));
        }
    }
}
