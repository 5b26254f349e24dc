package io.rondo.engine.executed.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.codec.ByteView;
import io.rondo.engine.data.batch.BatchWriter;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.data.shuffle.Groups;
import io.rondo.engine.executed.table.JoinTable;
import io.rondo.engine.executed.table.KeyFilter;
import io.rondo.engine.planned.stage.JoinStrategy;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.planned.stage.Layouts.Layout;
import io.rondo.engine.planned.stage.Modes;
import io.rondo.engine.planned.stage.Operation;
import io.rondo.engine.planned.stage.Operator;
import io.rondo.engine.planned.stage.Shuffle;
import io.rondo.engine.planned.stage.Stage;
import io.rondo.engine.planned.stage.StageGraph;
import io.rondo.engine.recorded.CounterNames;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.Step;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The operators of one attempt that work on batches, as the plan's {@link Modes} say. For one thread.
 */
public final class BatchPipeline implements Closeable {
    /** The same attempt's operators as they take single records. */
    public interface Singles {
        /** The operators that work on an operator's records. */
        List<Operator> consumers(Operator operator);

        /** Gives records to an operator, one by one and without a {@link Collector}. */
        Emitter<Object, Object> input(Operator operator) throws Exception;

        /** Takes the records that an operator leaves. */
        Emitter<Object, Object> output(Operator operator) throws Exception;

        /** The mapper behind {@link #input} and the emitter that it gets, if there is one. */
        Optional<Link> link(Operator operator);

        Optional<BatchWriter> writer(int output);

        Groups<ByteView, ByteView> partition(Shuffle shuffle) throws Exception;

        /** What a planning stage has chosen, by its first operator. */
        JoinStrategy strategy(int planner);

        /** Adds one to a counter of the engine. */
        void count(String counter);
    }

    /** A mapper, and where its records go. */
    public record Link(Mapper<Object, Object, Object, Object> mapper, Emitter<Object, Object> out) {}

    private interface End {
        void run() throws Exception;
    }

    // The memory of a table, in fold buffers. A sender may have a buffer for sorting too.
    private static final int SENDER_TABLE = 2;
    /** It holds no key as an object, so its estimate is close. */
    private static final int PACKED_TABLE = 3;

    private static final int RECEIVER_TABLE = 4;

    private final StageGraph graph;
    private final Stage stage;
    private final int task;
    private final Modes modes;
    private final Layouts layouts;
    private final BatchHost host;
    private final Singles singles;
    private final NarrowSteps narrow;

    // By the operators' ids.
    private final Map<Integer, Optional<BatchSink>> sinks = new HashMap<>();
    private final Map<Integer, Collector> collectors = new HashMap<>();
    private final Map<Integer, End> ends = new HashMap<>();

    /** By the shuffles' ids. */
    private final Map<Integer, JoinSender> senders = new HashMap<>();

    /** The host keeps a shared table only while some task does. */
    private final List<JoinTable> tables = new ArrayList<>();

    private ChunkReceiver receiver;

    public BatchPipeline(StageGraph graph, Stage stage, int task, BatchHost host, Singles singles) {
        this.task = task;
        this.graph = graph;
        this.stage = stage;
        this.modes = graph.modes();
        this.layouts = modes.layouts();
        this.host = host;
        this.singles = singles;
        this.narrow = new NarrowSteps(host.cursor());
    }

    /** Opens the loops from the last to the first, since a thousand that open each other would overflow the stack. */
    public void prepare(Operator head) throws Exception {
        NavigableMap<Integer, Operator> reached = new TreeMap<>(Map.of(head.id(), head));
        for (Integer id = head.id(); id != null; id = reached.higherKey(id)) {
            singles.consumers(reached.get(id)).forEach(next -> reached.put(next.id(), next));
        }
        for (Operator operator : reached.descendingMap().values()) {
            if (operator.operation() instanceof Operation.Each
                    && modes.takesBatches(operator)
                    && modes.worksOnBatches(operator)) {
                sink(operator);
            }
        }
    }

    /** Takes the batches of a task's readers. Empty if the records cannot be built of columns. */
    public Optional<BatchSource> source(Operator read) throws Exception {
        Optional<Shape> components = modes.columnsRead(read);
        if (components.isEmpty()) {
            return Optional.empty();
        }
        Layout layout = layouts.evenIfMutable(read.step()).orElseThrow();
        BatchSink next =
                layouts.after(read.step()).isPresent() ? output(read) : narrow.into(layout, singles.output(read));
        return Optional.of(new BatchSource(components.get(), layout.values(), host.cursor(), next));
    }

    /** Takes the records of a shuffle that is in chunks. */
    public Emitter<Object, Object> receiver(Operator receive) throws Exception {
        long maxBytes = (long) RECEIVER_TABLE * graph.sizes().foldBuffer();
        Operator next = singles.consumers(receive).get(0);
        if (receive.step().action() instanceof Action.Join) {
            Operation.BucketJoin join = (Operation.BucketJoin) next.operation();
            Layouts.Join layout = layouts.join(next.step(), join.join());
            receiver =
                    new BucketJoin(join.join(), layout, maxBytes, host, singles.partition(join.right()), output(next));
        } else if (Modes.holds(receive.step())) {
            Layout layout = layouts.before(receive.step(), 0).orElseThrow();
            receiver = HeldRecords.receiver(layout, host, output(receive, layout));
        } else {
            Layouts.Fold fold = layouts.foldInto(receive.step()).orElseThrow();
            receiver = new FoldReceiver(fold, maxBytes, host, afterFold(fold, receive, next));
        }
        ends.put(receive.id(), receiver::finish);
        return receiver;
    }

    private BatchSink afterFold(Layouts.Fold fold, Operator receive, Operator next) throws Exception {
        Form form = Layouts.formOf(next.step().action());
        if (fold.columnar().ranking().isPresent()) {
            int rankWidth = fold.columnar().ranking().get().ranks().width();
            BatchSink values = output(next);
            return batch -> values.accept(batch.withValuesFrom(rankWidth));
        } else if (form instanceof Form.Finish) {
            return new FoldResults(
                    fold.columnar(), layouts.after(next.step()).orElseThrow(), host.cursor(), output(next));
        } else if (form instanceof Form.KeyAsValue) {
            BatchSink values = output(next);
            return batch -> values.accept(batch.withKeysAsValues());
        } else if (form instanceof Form.KeyAsPair) {
            int keyWidth = layouts.after(next.step()).orElseThrow().keys().width();
            BatchSink pairs = output(next);
            return batch -> pairs.accept(batch.withKeysAsPairs(keyWidth));
        }
        return output(receive);
    }

    /** Takes single records for an operator, if that must have batches or is much quicker with them. */
    public Optional<Emitter<Object, Object>> collector(Operator operator) throws Exception {
        if (!collectors.containsKey(operator.id())) {
            Optional<Layout> in = modes.collects(operator);
            if (in.isEmpty()) {
                return Optional.empty();
            }
            collectors.put(
                    operator.id(), new Collector(in.get(), host, sink(operator).orElseThrow()));
        }
        return Optional.of(collectors.get(operator.id()).emitter());
    }

    /** Takes the batches that an operator leaves. */
    private BatchSink output(Operator operator) throws Exception {
        return output(operator, layouts.after(operator.step()).orElseThrow());
    }

    private BatchSink output(Operator operator, Layout layout) throws Exception {
        List<BatchSink> all = new ArrayList<>();
        for (Operator consumer : singles.consumers(operator)) {
            Optional<BatchSink> sink = modes.takesBatches(consumer) ? sink(consumer) : Optional.empty();
            all.add(sink.isPresent() ? sink.get() : singly(consumer, layout));
        }
        return BatchSink.toAll(all);
    }

    private BatchSink singly(Operator consumer, Layout layout) throws Exception {
        Optional<Emitter<Object, Object>> collector = collector(consumer);
        Emitter<Object, Object> input = collector.isPresent() ? collector.get() : singles.input(consumer);
        return singles.link(consumer)
                .map(link -> narrow.through(link.mapper, layout, link.out))
                .orElseGet(() -> narrow.into(layout, input));
    }

    /** An operator as it takes batches, from a step or from its collector. */
    private Optional<BatchSink> sink(Operator operator) throws Exception {
        if (!sinks.containsKey(operator.id())) {
            sinks.put(operator.id(), Optional.ofNullable(open(operator)));
        }
        return sinks.get(operator.id());
    }

    /** Null if an output turns out to take no batches. */
    private BatchSink open(Operator operator) throws Exception {
        Operation operation = operator.operation();
        if (operation instanceof Operation.Each each) {
            return each(operator, each.each().form());
        } else if (operation instanceof Operation.HashJoin join) {
            return broadcastJoin(operator, join);
        } else if (operation instanceof Operation.Send send) {
            return sender(operator, send.shuffle());
        } else if (operation instanceof Operation.Write write) {
            return writer(operator, write.output());
        }
        return measure(operator, ((Operation.Measure) operation).table());
    }

    /** Emits what the task's records would take in a {@link JoinTable}. */
    private BatchSink measure(Operator operator, Shuffle table) throws Exception {
        Emitter<Object, Object> out = singles.output(operator);
        if (table.inChunks()) {
            ends.put(
                    operator.id(),
                    () -> out.emit(TableWeight.CONTENT.key(), (double)
                            senders.get(table.id()).tableBytes()));
            return batch -> {};
        }
        BuildSide.Size size = new BuildSide.Size(
                modes.broadcastJoin(operator.step()).right(), graph.sizes().broadcastLimit());
        ends.put(operator.id(), () -> size.emit(out));
        return size;
    }

    private BatchSink each(Operator operator, Form form) throws Exception {
        Layout in = layouts.before(operator.step(), 0).orElseThrow();
        if (Layouts.isStart(operator.step())) {
            Layouts.Fold fold = layouts.fold(operator.step()).orElseThrow();
            Shuffle shuffle = modes.shuffleAfter(operator).orElse(null);
            BatchSink table = folding(operator, fold, shuffle, singles.output(operator));
            if (form instanceof Form.PairAsKey) {
                return batch -> table.accept(batch.withPairsAsKeys(in.keys(), in.values()));
            }
            return form instanceof Form.Start ? table : narrow.keyBy(value -> value, in.values(), fold.keys(), table);
        }
        Layout out = layouts.after(operator.step()).orElseThrow();
        if (form instanceof Form.Filter filter) {
            return narrow.filter(filter.test(), in.values(), output(operator));
        } else if (form instanceof Form.KeyBy keyBy) {
            return narrow.keyBy(keyBy.function(), in.values(), out.keys(), output(operator));
        } else if (form instanceof Form.MapValue map) {
            return narrow.map(map.function(), in.values(), out.values(), output(operator));
        }
        return narrow.mapWithKey(((Form.MapWithKey) form).function(), in, out.values(), output(operator));
    }

    private BatchSink folding(Operator operator, Layouts.Fold fold, Shuffle shuffle, Emitter<Object, Object> out) {
        long maxBytes = (long) (fold.keys().isPacked() ? PACKED_TABLE : SENDER_TABLE)
                * graph.sizes().foldBuffer()
                / ((stage.sends().size() + 1) / 2);
        FoldSender sender = new FoldSender(fold, maxBytes, host, shuffle, out);
        ends.put(operator.id(), sender::finish);
        return sender;
    }

    private BatchSink sender(Operator operator, Shuffle shuffle) throws Exception {
        Step step = operator.step();
        if (modes.folds(operator)) {
            return folding(operator, modes.foldOf(operator), shuffle, singles.input(operator));
        } else if (Modes.holds(step)) {
            int partition = (int) ((long) task * shuffle.partitions() / stage.tasks());
            return HeldRecords.sender(
                    layouts.before(step, 0).orElseThrow(), shuffle, partition, host, singles.input(operator));
        }
        Operation.BucketJoin join = modes.joinOf(step);
        boolean onlyKeys = join.join().type().filters() && join.right().id() == shuffle.id();
        JoinSender sender = new JoinSender(
                modes.sideOf(step, shuffle),
                onlyKeys,
                keyFilter(operator, join, shuffle),
                host,
                shuffle,
                singles.input(operator));
        senders.put(shuffle.id(), sender);
        ends.put(operator.id(), sender::finish);
        return sender;
    }

    /** The keys of the join's other side, if they filter this one. */
    private Optional<KeyFilter> keyFilter(Operator send, Operation.BucketJoin join, Shuffle shuffle) throws Exception {
        Operation.BucketJoin.Filter filter = join.filter().orElse(null);
        if (filter == null
                || filter.side().id() == shuffle.id()
                || singles.strategy(filter.planner()) == JoinStrategy.SORT_MERGE) {
            return Optional.empty();
        }
        singles.count(CounterNames.KEY_FILTERS);
        return Optional.of(host.shared(send.id(), KeyFilter.class, threads -> {
            KeyFilter.Builder keys = new KeyFilter.Builder(
                    modes.sideOf(send.step(), filter.side()).keys());
            host.readAll(filter.side(), (bucket, chunk) -> keys.add(chunk));
            return keys.build();
        }));
    }

    private BatchSink broadcastJoin(Operator operator, Operation.HashJoin join) throws Exception {
        Layouts.Join layout = modes.broadcastJoin(operator.step());
        JoinTable table = host.shared(
                operator.id(), JoinTable.class, threads -> BuildSide.load(layout.right(), join, host, threads));
        tables.add(table);
        if (layout.result().isEmpty()) {
            return new ObjectProbe(join.join(), layout, table, host, singles.output(operator));
        }
        JoinProbe probe = new JoinProbe(join.join(), layout, host, output(operator));
        probe.use(table, join.join().type());
        return probe;
    }

    private BatchSink writer(Operator operator, int output) throws Exception {
        Emitter<Object, Object> records = singles.input(operator);
        Layout in = layouts.before(operator.step(), 0).orElseThrow();
        BatchWriter writer = singles.writer(output).orElse(null);
        if (writer == null) {
            return null;
        }
        BatchSink singly = narrow.into(in, records);
        return batch -> {
            var columns = batch.values(in.values());
            if (in.values().nullsAmong(columns) != null) {
                singly.accept(batch); // the format says what becomes of a record that is null
                return;
            }
            try {
                writer.write(Arrays.copyOf(columns, columns.length - 1), batch.rows(), batch.count());
            } catch (IOException | RuntimeException e) {
                batch.enter(host.cursor()).row = Math.max(batch.rows()[0], writer.refusedRow());
                throw e;
            }
        };
    }

    /** Lets an operator pass on all that it holds. To be called in the order of the ids, before a mapper's cleanup. */
    public void finish(int operator) throws Exception {
        if (collectors.containsKey(operator)) {
            collectors.get(operator).flush();
        }
        if (ends.containsKey(operator)) {
            ends.get(operator).run();
            host.cursor().leave();
        }
    }

    /** Throws the failure of a step that an earlier mapper or reducer has caught. */
    public void check() {
        collectors.values().forEach(Collector::check);
    }

    /** Deletes temporary files. */
    @Override
    public void close() throws IOException {
        if (receiver != null) {
            receiver.close();
        }
    }
}
