package io.rondo.plan.operator;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.codec.ByteView;
import io.rondo.plan.CounterNames;
import io.rondo.plan.batch.BatchWriter;
import io.rondo.plan.graph.Action;
import io.rondo.plan.graph.Form;
import io.rondo.plan.graph.Step;
import io.rondo.plan.loop.Shape;
import io.rondo.plan.shuffle.Groups;
import io.rondo.plan.stage.JoinStrategy;
import io.rondo.plan.stage.Layouts;
import io.rondo.plan.stage.Layouts.Layout;
import io.rondo.plan.stage.Operation;
import io.rondo.plan.stage.Operator;
import io.rondo.plan.stage.Shuffle;
import io.rondo.plan.stage.Stage;
import io.rondo.plan.stage.StageGraph;
import io.rondo.plan.table.KeyFilter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operators of one attempt that work on batches. Records stay in batches as long as the next operator can take
 * them. Single records are collected into batches for a table, and for a function of record classes. For one thread.
 */
public final class BatchPipeline implements Closeable {
    /** The same attempt's operators as they take single records. */
    public interface Singles {
        /** The operators that work on an operator's records. */
        List<Operator> consumers(Operator operator);

        /** Gives records to an operator, one by one. */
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
    private static final int RECEIVER_TABLE = 4;

    /** Sorted records are measured as bytes. As objects they may take this part of the limit for broadcasts. */
    private static final int SHARE_OF_UNMEASURED_TABLE = 4;

    private final StageGraph graph;
    private final Stage stage;
    private final int task;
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
    private final List<BroadcastSide> sides = new ArrayList<>();

    private ChunkReceiver receiver;

    public BatchPipeline(StageGraph graph, Stage stage, int task, BatchHost host, Singles singles) {
        this.task = task;
        this.graph = graph;
        this.stage = stage;
        this.layouts = graph.layouts().orElseThrow();
        this.host = host;
        this.singles = singles;
        this.narrow = new NarrowSteps(host.cursor());
    }

    /** Takes the batches of a task's readers. Empty if the records cannot be built of columns. */
    public Optional<BatchSource> source(Operator read) throws Exception {
        Layout layout = layouts.evenIfMutable(read.step()).orElse(null);
        if (layout == null
                || layout.keys().type() != Long.class
                || !layout.values().type().isRecord()) {
            return Optional.empty();
        }
        Shape rows = layout.values();
        Optional<Shape> components = rows.isRecord() ? Optional.of(rows) : Shape.ofComponents(rows.type());
        if (components.isEmpty()) {
            return Optional.empty();
        }
        BatchSink next =
                layouts.after(read.step()).isPresent() ? output(read) : narrow.into(layout, singles.output(read));
        return Optional.of(new BatchSource(components.get(), rows, host.cursor(), next));
    }

    /** Takes the records of a shuffle that is in chunks. */
    public Emitter<Object, Object> receiver(Operator receive) throws Exception {
        long maxBytes = (long) RECEIVER_TABLE * graph.sizes().foldBuffer();
        Operator next = singles.consumers(receive).get(0);
        if (receive.step().action() instanceof Action.Join) {
            Operation.BucketJoin join = (Operation.BucketJoin) next.operation();
            Layouts.Join layout = layouts.join(next.step(), join.join()).orElseThrow();
            receiver =
                    new BucketJoin(join.join(), layout, maxBytes, host, singles.partition(join.right()), output(next));
        } else if (holds(receive.step())) {
            Layout layout = layouts.before(receive.step(), 0).orElseThrow();
            receiver = HeldRecords.receiver(layout, host, output(receive, layout));
        } else {
            Layouts.Fold fold = layouts.foldInto(receive.step()).orElseThrow();
            receiver = new FoldReceiver(fold, maxBytes, host, afterFold(fold, receive, next));
        }
        ends.put(receive.id(), receiver::finish);
        return receiver;
    }

    /** Whether a step's shuffle in chunks only holds its input for a lookup. */
    private static boolean holds(Step step) {
        return !(step.action() instanceof Action.Gather || step.action() instanceof Action.Join);
    }

    private BatchSink afterFold(Layouts.Fold fold, Operator receive, Operator next) throws Exception {
        Form form = Layouts.formOf(next.step().action());
        if (form instanceof Form.Finish) {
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
            Optional<Layout> in = wanted(operator);
            if (in.isEmpty() || sink(operator).isEmpty()) {
                return Optional.empty();
            }
            collectors.put(
                    operator.id(), new Collector(in.get(), host, sink(operator).orElseThrow()));
        }
        return Optional.of(collectors.get(operator.id()).emitter());
    }

    private Optional<Layout> wanted(Operator operator) {
        Operation operation = operator.operation();
        Step step = operator.step();
        if (operation instanceof Operation.HashJoin join) {
            return layouts.join(step, join.join()).map(Layouts.Join::left);
        } else if (operation instanceof Operation.Measure measure
                && measure.table().inChunks()) {
            return Optional.of(new Layout(Shape.NOTHING, Shape.NOTHING));
        } else if (operation instanceof Operation.Send send && step.action() instanceof Action.Join) {
            return send.shuffle().inChunks() ? Optional.of(sideOf(step, send.shuffle())) : Optional.empty();
        } else if (operation instanceof Operation.Send send && send.shuffle().inChunks() && holds(step)) {
            return layouts.before(step, 0);
        } else if (operation instanceof Operation.Send send && folds(step, send.shuffle())) {
            return layouts.before(step, 0)
                    .filter(in -> send.shuffle().inChunks() || in.values().isRecord());
        } else if (operation instanceof Operation.Each) {
            boolean records =
                    layouts.after(step).filter(out -> out.values().isRecord()).isPresent();
            return layouts.before(step, 0).filter(in -> records || in.values().isRecord() || mustFoldInTable(operator));
        }
        return Optional.empty();
    }

    private static boolean folds(Step step, Shuffle shuffle) {
        return shuffle.inChunks()
                ? step.action() instanceof Action.Gather
                : shuffle.format().fold().isPresent();
    }

    /** A mere count is as quick in the buffer of a sorted shuffle. */
    private boolean mustFoldInTable(Operator start) {
        return layouts.fold(start.step()).isPresent()
                && (start.step().verb().equals("aggregate")
                        || shuffleAfter(start).filter(Shuffle::inChunks).isPresent());
    }

    private Optional<Shuffle> shuffleAfter(Operator start) {
        List<Operator> next = singles.consumers(start);
        return next.size() == 1 && next.get(0).operation() instanceof Operation.Send send
                ? Optional.of(send.shuffle())
                : Optional.empty();
    }

    /** The join in whose stage a shuffle in chunks ends. */
    private Operation.BucketJoin joinOf(Step step) {
        return graph.operators().stream()
                .filter(operator ->
                        operator.step().id() == step.id() && operator.operation() instanceof Operation.BucketJoin)
                .map(operator -> (Operation.BucketJoin) operator.operation())
                .findFirst()
                .orElseThrow();
    }

    private Layout sideOf(Step step, Shuffle shuffle) {
        Operation.BucketJoin join = joinOf(step);
        Layouts.Join layout = layouts.join(step, join.join()).orElseThrow();
        return join.right().id() == shuffle.id() ? layout.right() : layout.left();
    }

    /** Takes the batches that an operator leaves. */
    private BatchSink output(Operator operator) throws Exception {
        return output(operator, layouts.after(operator.step()).orElseThrow());
    }

    private BatchSink output(Operator operator, Layout layout) throws Exception {
        List<BatchSink> all = new ArrayList<>();
        for (Operator consumer : singles.consumers(operator)) {
            Optional<BatchSink> sink = sink(consumer);
            all.add(sink.isPresent() ? sink.get() : singly(consumer, layout));
        }
        return BatchSink.toAll(all);
    }

    private BatchSink singly(Operator consumer, Layout layout) throws Exception {
        Emitter<Object, Object> input = singles.input(consumer);
        return singles.link(consumer)
                .map(link -> narrow.through(link.mapper, layout, link.out))
                .orElseGet(() -> narrow.into(layout, input));
    }

    /** An operator as it takes batches. Empty if it cannot. */
    private Optional<BatchSink> sink(Operator operator) throws Exception {
        if (!sinks.containsKey(operator.id())) {
            sinks.put(operator.id(), Optional.ofNullable(open(operator)));
        }
        return sinks.get(operator.id());
    }

    /** Null if the operator takes no batches. */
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
        } else if (operation instanceof Operation.Measure measure
                && measure.table().inChunks()) {
            Emitter<Object, Object> out = singles.output(operator);
            ends.put(
                    operator.id(),
                    () -> out.emit(new byte[0], (double)
                            senders.get(measure.table().id()).tableBytes()));
            return batch -> {};
        }
        return null;
    }

    private BatchSink each(Operator operator, Form form) throws Exception {
        Layout in = layouts.before(operator.step(), 0).orElse(null);
        Layout out = layouts.after(operator.step()).orElse(null);
        if (Layouts.isStart(operator.step())) {
            Layouts.Fold fold = layouts.fold(operator.step()).orElse(null);
            if (fold == null) {
                return null;
            }
            Shuffle shuffle = shuffleAfter(operator).orElse(null);
            BatchSink table = folding(operator, fold, shuffle, singles.output(operator));
            if (form instanceof Form.PairAsKey) {
                return batch -> table.accept(batch.withPairsAsKeys(in.keys(), in.values()));
            }
            return form instanceof Form.Start ? table : narrow.keyBy(value -> value, in.values(), fold.keys(), table);
        } else if (in == null || out == null) {
            return null;
        } else if (form instanceof Form.Filter filter) {
            return narrow.filter(filter.test(), in.values(), output(operator));
        } else if (form instanceof Form.KeyBy keyBy) {
            return narrow.keyBy(keyBy.function(), in.values(), out.keys(), output(operator));
        } else if (form instanceof Form.MapValue map) {
            return narrow.map(map.function(), in.values(), out.values(), output(operator));
        } else if (form instanceof Form.MapWithKey map) {
            return narrow.mapWithKey(map.function(), in, out.values(), output(operator));
        }
        return null;
    }

    private BatchSink folding(Operator operator, Layouts.Fold fold, Shuffle shuffle, Emitter<Object, Object> out) {
        long maxBytes = (long) SENDER_TABLE
                * graph.sizes().foldBuffer()
                / ((stage.sends().size() + 1) / 2);
        FoldSender sender = new FoldSender(fold, maxBytes, host, shuffle, out);
        ends.put(operator.id(), sender::finish);
        return sender;
    }

    private BatchSink sender(Operator operator, Shuffle shuffle) throws Exception {
        Step step = operator.step();
        if (folds(step, shuffle)) {
            Optional<Layouts.Fold> fold = layouts.fold(step);
            return fold.isEmpty() ? null : folding(operator, fold.get(), shuffle, singles.input(operator));
        } else if (!shuffle.inChunks()) {
            return null;
        } else if (holds(step)) {
            int partition = (int) ((long) task * shuffle.partitions() / stage.tasks());
            return HeldRecords.sender(
                    layouts.before(step, 0).orElseThrow(), shuffle, partition, host, singles.input(operator));
        }
        Operation.BucketJoin join = joinOf(step);
        boolean onlyKeys = join.join().type().filters() && join.right().id() == shuffle.id();
        JoinSender sender = new JoinSender(
                sideOf(step, shuffle),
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
        return Optional.of(host.shared(send.id(), KeyFilter.class, crew -> {
            KeyFilter.Builder keys =
                    new KeyFilter.Builder(sideOf(send.step(), filter.side()).keys());
            host.readAll(filter.side(), (bucket, chunk) -> keys.add(chunk));
            return keys.build();
        }));
    }

    private BatchSink broadcastJoin(Operator operator, Operation.HashJoin join) throws Exception {
        Layouts.Join layout = layouts.join(operator.step(), join.join()).orElse(null);
        if (layout == null) {
            return null;
        }
        long maxBytes = graph.sizes().broadcastLimit() / SHARE_OF_UNMEASURED_TABLE;
        BroadcastSide side = host.shared(
                operator.id(),
                BroadcastSide.class,
                crew -> BroadcastSide.load(layout.right(), join, maxBytes, host, crew));
        sides.add(side);
        if (side.table().isEmpty()) {
            return null;
        }
        JoinProbe probe = new JoinProbe(join.join(), layout, host, output(operator));
        probe.use(side.table().get(), join.join().type());
        return probe;
    }

    private BatchSink writer(Operator operator, int output) throws Exception {
        Emitter<Object, Object> records = singles.input(operator);
        Layout in = layouts.before(operator.step(), 0).orElse(null);
        BatchWriter writer = in == null || !in.values().isRecord()
                ? null
                : singles.writer(output).orElse(null);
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
