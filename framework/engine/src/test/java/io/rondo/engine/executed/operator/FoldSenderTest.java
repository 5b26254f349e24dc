package io.rondo.engine.executed.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Aggregates;
import io.rondo.api.Combiner;
import io.rondo.api.Emitter;
import io.rondo.api.codec.ByteView;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.EncodedKey;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.Fold;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.recorded.aggregate.Aggregation;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.aggregate.Spills;
import io.rondo.engine.recorded.aggregate.Statistics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Values of any type are folded into one for each key, in tables of any size. */
class FoldSenderTest {
    private static final Shape TEXT = Shape.of(String.class);
    private static final Codec<Object> KEYS = Codecs.shuffleKey(DataType.of(String.class));

    private record Row(String key, Object value) {}

    /** What leaves the table, with a key as often as the table was emptied. */
    private static List<Row> sent(Fold fold, long maxBytes, Consumer<Emitter<Object, Object>> mapper) throws Exception {
        TestHost host = new TestHost(() -> null);
        List<Row> sent = new ArrayList<>();
        FoldSender sender =
                new FoldSender(fold, maxBytes, host, null, (key, value) -> sent.add(new Row(text(key), value)));
        Collector collector = new Collector(new Layout(fold.keys(), fold.values()), host, sender);
        mapper.accept(collector.input());
        collector.flush();
        sender.finish();
        return sent;
    }

    private static String text(Object key) {
        return (String) (key instanceof EncodedKey encoded ? encoded.decode() : key);
    }

    private static Map<String, Object> merged(List<Row> rows, Combiner<Object> merge) {
        Map<String, Object> results = new HashMap<>();
        rows.forEach(row -> results.merge(row.key, row.value, merge::combine));
        return results;
    }

    private static void assertFoldsAsAMap(List<Row> rows, Class<?> type, Combiner<Object> merge, int maxBytes)
            throws Exception {
        Map<String, Object> expected = merged(rows, merge);
        for (Shape keys : List.of(TEXT, Shape.packed(KEYS))) {
            for (Fold fold : List.of(
                    new Fold(keys, Shape.of(type), Columnar.ofValues(merge, Shape.of(type))),
                    Fold.ofMutable(keys, Codecs.value(DataType.of(type)), merge))) {
                Consumer<Emitter<Object, Object>> mapper = out -> rows.forEach(row -> out.emit(row.key, row.value));
                assertEquals(expected, merged(sent(fold, maxBytes, mapper), merge));
                assertEquals(expected.size(), sent(fold, Long.MAX_VALUE, mapper).size());
            }
        }
    }

    /** Keys that differ in one letter: within the 16 bytes that are in the table, or after them. */
    private static String oneLetterChanged(Random random, int length) {
        StringBuilder key = new StringBuilder("k".repeat(length));
        key.setCharAt(random.nextInt(length), "kl\0".charAt(random.nextInt(3)));
        return key.toString();
    }

    private static String key(Random random) {
        return switch (random.nextInt(20)) {
            case 0 -> "";
            case 1 -> "\0".repeat(random.nextInt(9));
            case 2 -> "k".repeat(random.nextInt(3_000));
            case 3, 4, 5, 6 -> oneLetterChanged(random, 7 + random.nextInt(12));
            case 7 -> oneLetterChanged(random, 253 + random.nextInt(5));
            case 8 -> oneLetterChanged(random, 29 + random.nextInt(5));
            case 9 -> null;
            default -> Integer.toString(random.nextInt(500), 3);
        };
    }

    @Property(tries = 60)
    void longsAreFoldedAsInAHashMap(
            @ForAll long seed,
            @ForAll @IntRange(max = 5_000) int records,
            @ForAll @IntRange(min = 1, max = 100_000) int maxBytes)
            throws Exception {
        Random random = new Random(seed);
        List<Row> rows = random.longs(records, -9, 9)
                .mapToObj(value -> new Row(key(random), value))
                .toList();

        assertFoldsAsAMap(rows, Long.class, (a, b) -> (Long) a + (Long) b, maxBytes);
    }

    @Property(tries = 50)
    void objectsAreFoldedAsInAHashMap(
            @ForAll long seed,
            @ForAll @IntRange(max = 3_000) int records,
            @ForAll @IntRange(min = 1, max = 100_000) int maxBytes)
            throws Exception {
        Random random = new Random(seed);
        List<Row> rows = random.ints(records, 0, 400)
                .mapToObj(value -> new Row(key(random), "v".repeat(value / 4) + value))
                .toList();

        assertFoldsAsAMap(rows, String.class, (a, b) -> ((String) a).compareTo((String) b) > 0 ? a : b, maxBytes);
    }

    /** A value that its combiner changes in place. */
    private static final class Total {
        private long sum;
    }

    /** In a job Kryo would encode a {@link Total}, but its module builds on this one. */
    private static Codec<Object> totals() {
        Codec<Long> sums = Codecs.value(Long.class);
        return new FunctionCodec<>("total", false, (total, out) -> sums.write(((Total) total).sum, out), in -> {
            Total total = new Total();
            total.sum = sums.read(in);
            return total;
        });
    }

    /** Hadoop's combiners often return the same object for all keys, so users bring such code. */
    @Test
    void aCombinerThatReusesItsResultGivesEachKeyItsOwnTotal() throws Exception {
        Total reused = new Total();
        Fold fold = Fold.ofMutable(TEXT, totals(), (a, b) -> {
            reused.sum = ((Total) a).sum + ((Total) b).sum;
            return reused;
        });

        List<Row> sums = sent(fold, 20_000, out -> {
            Total emitted = new Total();
            for (int i = 0; i < 40; i++) {
                emitted.sum = 1L << i;
                out.emit("key" + i % 4, emitted);
            }
        });

        assertEquals(0x1111111111L, ((Total) sums.get(0).value).sum);
        assertEquals(0x8888888888L, ((Total) sums.get(3).value).sum);
    }

    @Test
    void valuesThatGrowByFoldingFillTheTable() throws Exception {
        Combiner<Object> concat = (a, b) -> (String) a + b;
        for (Fold fold : List.of(
                new Fold(TEXT, TEXT, Columnar.ofValues(concat, TEXT)),
                Fold.ofMutable(TEXT, Codecs.value(DataType.of(String.class)), concat))) {
            List<Row> pieces = sent(fold, 100_000, out -> {
                for (int i = 0; i < 30_000; i++) {
                    out.emit("k" + i % 10, "v".repeat(100));
                }
            });

            IntSummaryStatistics lengths = pieces.stream()
                    .mapToInt(piece -> ((String) piece.value).length())
                    .summaryStatistics();
            assertEquals(3_000_000, lengths.getSum());
            assertTrue(lengths.getMax() > 5_000 && lengths.getMax() < 30_000, lengths::toString);
        }
    }

    @Test
    void aCombinerThatEmitsFailsTheTaskThoughItCatchesTheRefusal() {
        List<Emitter<Object, Object>> saved = new ArrayList<>();
        Combiner<Object> emitting = (a, b) -> {
            assertThrows(RondoException.class, () -> saved.get(0).emit("other", "value"));
            return a;
        };

        RondoException refusal = assertThrows(
                RondoException.class,
                () -> sent(new Fold(TEXT, TEXT, Columnar.ofValues(emitting, TEXT)), 100_000, out -> {
                    saved.add(out);
                    out.emit("key", "first");
                    out.emit("key", "second");
                }));

        assertEquals("emitted-within", refusal.code());
    }

    @Test
    void aPartialResultWeighsAsMuchAsTheStatesInIt() throws Exception {
        Aggregation longest = new Statistics(
                        List.of(Aggregates.max((String text) -> text)), Optional.empty(), new Spills())
                .aggregation();
        Object partial = longest.start().apply("v".repeat(10_000));
        Column column = Column.ofObjects(1);
        column.objects[0] = partial;

        Schema schema = new Schema(List.of(
                Fold.ofMutable(TEXT, longest.partials(), longest.merge()).values()));

        assertTrue(schema.weigh(new Column[] {column}, 0, 1) > 10_000);
    }

    /** An emitter copies key and value before it returns, so a mapper may reuse the objects. */
    @Test
    void changingAValueAfterItWasEmittedHasNoEffect() throws Exception {
        Fold fold = Fold.ofMutable(
                TEXT,
                Codecs.value(DataType.of(ByteView.class)),
                (a, b) -> ((ByteView) a).compareTo((ByteView) b) > 0 ? a : b);
        ByteView reused = new ByteView(new byte[1]);

        List<Row> largest = sent(fold, 100_000, out -> {
            for (String record : List.of("a5", "b3", "a7", "b1", "c9", "a6")) {
                reused.bytes[0] = (byte) record.charAt(1);
                out.emit(record.substring(0, 1), reused);
            }
            reused.bytes[0] = '#';
        });

        assertEquals(
                List.of("a7", "b3", "c9"),
                largest.stream().map(row -> row.key + row.value).toList());
    }
}
