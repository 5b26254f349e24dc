package io.rondo.worker.attempt;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.Column;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.loop.RowGetter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.shuffle.SortedBatch;
import io.rondo.engine.executed.table.Chunks;
import io.rondo.engine.executed.table.ColumnBuffer;
import io.rondo.engine.executed.table.FlatRows;
import io.rondo.engine.executed.table.Schema;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Shuffle;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.CounterLimits;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.jobmaster.client.profile.Skew;
import io.rondo.jobmaster.client.protocol.FrequentKey;
import io.rondo.jobmaster.client.protocol.ShuffleCounters;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the most frequent key of a task's partitions in a sample of their records. Each sample stands for the records up to
 * the next one, and the distance grows with the records so far. So a million records cost about a thousand samples.
 *
 * <p>Samples are told apart by hashes of their bytes or columns. Only the key that is reported becomes an object, after the
 * task's last record. For one thread.
 */
final class KeyFrequencies {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFrequencies.class);

    /** A sample stands for at most one in so many of the records so far. */
    private static final int PRECISION = 100;

    /** A sample of a chunk takes the decoding of all its keys. */
    private static final int MIN_DISTANCE_IN_CHUNKS = 4096;

    /** A key is frequent with one in so many of the task's records. */
    private static final int FREQUENT = 4;

    /** A longer key is not kept, and so has no text. */
    private static final int MAX_KEY_BYTES = 1 << 20;

    private final StageGraph graph;
    private final Stage stage;
    private final Map<Integer, Long> recordsByHash = new HashMap<>();
    private FrequentKey.Use use;
    private long records;
    private long joined;
    private long nextSample;

    // The most frequent key so far. Its text is null until a key has been sampled twice.
    private int leadingHash;
    private long leadingRecords;
    private Supplier<String> leadingText;

    KeyFrequencies(StageGraph graph, Stage stage) {
        this.graph = graph;
        this.stage = stage;
    }

    /** Takes the chunks or batches of a partition. Ignores those whose keys are not the program's, or are folded. */
    Consumer<Object> watcher(Shuffle shuffle) {
        if (stage.kind() != Stage.Kind.REDUCE || stage.tasks() < 2) {
            return piece -> {};
        }
        Step step = graph.plan().steps().get(shuffle.step());
        boolean otherSide = shuffle.id() != graph.head(stage, 0).shuffle();
        ShuffleFormat format = shuffle.format(graph.plan());
        if (shuffle.content() == Shuffle.Content.RECORDS
                && !format.isRaw()
                && format.fold().isEmpty()) {
            use = useOf(step, format);
            return new Batches(shuffle, step, format, otherSide);
        }
        for (PlanNode node : graph.physical().nodesOf(stage)) {
            if (node.operator() == OperatorKind.BUCKET_JOIN && node.step() == step.id()) {
                use = FrequentKey.Use.JOIN;
                return new JoinChunks(
                        node.input().orElseThrow().bind(graph.plan()).keys(), otherSide);
            }
        }
        return piece -> {};
    }

    private static FrequentKey.Use useOf(Step step, ShuffleFormat format) {
        if (step.verb().equals("join") || step.verb().endsWith("Join")) { // some joins are a union and a reducer
            return FrequentKey.Use.JOIN;
        } else if (step.form() instanceof Form.Windows) {
            return FrequentKey.Use.WINDOW;
        }
        boolean reduces = step.action() instanceof Action.Gather gather && gather.reduces();
        return format.totalOrder() && !reduces ? FrequentKey.Use.SORT : FrequentKey.Use.GROUPS;
    }

    /** Adds what was found to a task's otherwise complete counters, as far as they have room. */
    void count(Map<String, Long> counters) {
        if (joined > 0) {
            addIfAllowed(Map.of(ShuffleCounters.JOINED_RECORDS, joined), counters);
        }
        if (leadingText != null && leadingRecords * FREQUENT >= records && Skew.mayMatter(records, counters)) {
            addIfAllowed(new FrequentKey(text(), leadingRecords, use).counters(), counters);
        }
    }

    private static void addIfAllowed(Map<String, Long> more, Map<String, Long> counters) {
        if (more.size() <= CounterLimits.roomOfEngine(counters.keySet())) {
            counters.putAll(more);
        }
    }

    /** Decoding may run a constructor or a codec of the program, whose failure must not be the task's. */
    private String text() {
        try {
            return leadingText.get();
        } catch (Exception | Error e) {
            LOG.debug("A frequent key cannot be decoded: {}", e.getClass().getName());
            return "";
        }
    }

    /** Counts the next sample. Returns whether its key has taken the lead, so that the caller must keep it. */
    private boolean takesLead(int hash, int minDistance) {
        long distance = Math.max(minDistance, nextSample / PRECISION);
        nextSample += distance;
        long sum = recordsByHash.merge(hash, distance, Long::sum);
        if (sum == distance || sum <= leadingRecords) {
            return false;
        }
        boolean isNew = leadingText == null || hash != leadingHash;
        leadingHash = hash;
        leadingRecords = sum;
        return isNew;
    }

    private void passed(long count, boolean otherSide) {
        records += count;
        joined += otherSide ? count : 0;
    }

    /** Samples a sorted partition, by the part of its keys that makes a group. */
    private final class Batches implements Consumer<Object> {
        private final Shuffle shuffle;
        private final Step step;
        private final FlatRows flat;
        private final Codec<Object> codec;
        private final boolean otherSide;
        private final CRC32C hash = new CRC32C();

        Batches(Shuffle shuffle, Step step, ShuffleFormat format, boolean otherSide) {
            this.shuffle = shuffle;
            this.step = step;
            this.flat = FlatRows.of(shuffle, graph.plan());
            this.codec = shuffle.isAsofInColumns(graph.plan())
                    ? format.keys()
                    : format.receivedKeys().orElse(format.keys());
            this.otherSide = otherSide;
        }

        @Override
        public void accept(Object piece) {
            SortedBatch batch = (SortedBatch) piece;
            long[] further = batch.further(flat);
            long end = records;
            if (further == null) {
                end += batch.count();
                while (nextSample < end) {
                    sample(batch, (int) (nextSample - records));
                }
            }
            for (int row = 0; further != null && row < batch.count(); row++) {
                end += 1 + further[row];
                while (nextSample < end) {
                    sample(batch, row);
                }
            }
            passed(end - records, otherSide);
        }

        private void sample(SortedBatch batch, int row) {
            Column keys = batch.columns()[FlatRows.KEYS];
            int length = keys.length(row);
            int ofGroup = codec.groupLength(keys.packed.bytes, keys.start(row), length);
            hash.reset();
            hash.update(keys.packed.bytes, keys.start(row), ofGroup);
            if (takesLead((int) hash.getValue(), 1)) {
                byte[] key = length > MAX_KEY_BYTES ? null : batch.key(row);
                leadingText = () -> key == null ? "" : text(codec.decode(key), ofGroup < length);
            }
        }

        /** @param partly whether only the key's first components make its group */
        private String text(Object key, boolean partly) {
            Optional<UnaryOperator<Object>> ownKey = step.form() instanceof Form.Asof asof
                    ? Optional.of(asof.ownKey())
                    : shuffle.sortKey(graph.plan()).flatMap(Form.SortKey::ownKey);
            return ownKey.isPresent()
                    ? KeyText.of(ownKey.get().apply(key), "")
                    : KeyText.of(key, partly ? " or one of its group" : "");
        }
    }

    /** Samples one side of a join. Its key columns hold values of the JDK, enums or encodings. */
    private final class JoinChunks implements Consumer<Object> {
        private final Shape shape;
        private final boolean otherSide;

        // Both are made for the first sample.
        private Chunks chunks;
        private ColumnBuffer keys;

        JoinChunks(Shape shape, boolean otherSide) {
            this.shape = shape;
            this.otherSide = otherSide;
            nextSample = Math.max(nextSample, MIN_DISTANCE_IN_CHUNKS / 2);
        }

        @Override
        public void accept(Object piece) {
            ByteView chunk = (ByteView) piece;
            int rows = Chunks.rowsOf(chunk);
            if (nextSample < records + rows) {
                chunks = chunks == null ? new Chunks(new Schema(List.of(shape))) : chunks;
                keys = keys == null ? new ColumnBuffer(shape.width(), Column.BATCH_ROWS) : keys;
                chunks.decodeAlone(chunk, keys);
                sample((int) (nextSample - records));
            }
            passed(rows, otherSide);
        }

        private void sample(int row) {
            Object[] parts = new Object[shape.width()];
            Arrays.setAll(parts, column -> valueAt(keys.columns()[column], row));
            if (takesLead(Arrays.deepHashCode(parts), MIN_DISTANCE_IN_CHUNKS)) {
                Column[] kept = new Column[parts.length];
                Arrays.setAll(kept, column -> only(keys.columns()[column], parts[column]));
                leadingText = () -> {
                    RowGetter getter = shape.getter();
                    getter.bind(kept);
                    return KeyText.of(getter.get(0), "");
                };
            }
        }

        /** A number stays as its column holds it. */
        private static Object valueAt(Column column, int row) {
            return column == null ? null : column.get(row, Long.class);
        }

        private static Column only(Column like, Object value) {
            if (like == null) {
                return null;
            }
            Column one = like.numbers != null && like.compact == null ? Column.ofNumbers(1) : Column.ofObjects(1);
            one.set(0, value);
            return one;
        }
    }
}
