package io.rondo.engine.recorded;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.codec.Descending;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Decimals;
import io.rondo.engine.data.codec.NullFirstCodec;
import io.rondo.engine.data.codec.Orders;
import io.rondo.engine.data.codec.Pair;
import io.rondo.engine.recorded.aggregate.Top;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Action.Code;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.StepTypes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Records the steps over all records of a dataset. Each shuffles the records under another key, and restores them. */
final class WholeDatasetSteps {
    private static final DataType VOID = DataType.of(Void.class);

    /** A larger limit of sorted records is taken from a real sort, which needs no memory for them. */
    static final int MAX_SELECTED = 1000;

    /** Of a longer record, a digest follows these bytes in its key, since the client holds a sample of the keys. */
    private static final int TIE_BYTES = 64;

    private static final String SORTS_AFTER_DISTINCT = "rondo.sorts-after-distinct";

    private record Untied<R>(R rank, byte[] record) {}

    private record UntiedDescending<R>(@Descending R rank, byte[] record) {}

    private WholeDatasetSteps() {}

    /** @param partitions 0 if the engine chooses their number */
    static Flow distinct(Flow flow, int partitions) {
        Codec<Object> keys = new NullFirstCodec<>(Codecs.key(flow.valueType()));
        if (Decimals.occurIn(flow.valueType())) {
            return distinctWithScales(flow, keys, partitions);
        }
        ShuffleFormat format =
                ShuffleFormat.folded(keys, Codecs.value(DataType.of(Long.class)), (left, right) -> left, partitions);
        return flow.mapKeys("distinct", Flow.INTERNAL, new Form.ValueAsKey(), (key, value, out) -> out.emit(value, 0L))
                .gather("distinct", format, Flow.INTERNAL)
                .mapKeys(
                        "distinct",
                        StepTypes.of(VOID, flow.valueType()),
                        new Form.KeyAsValue(),
                        (value, zero, out) -> out.emit(null, value));
    }

    /**
     * A key loses the scales of its decimals, so each value travels beside it. Of equal values, that with the smallest
     * encoding stays, in whatever order they meet.
     */
    private static Flow distinctWithScales(Flow flow, Codec<Object> keys, int partitions) {
        Codec<Object> values = Codecs.value(flow.valueType());
        ShuffleFormat format = ShuffleFormat.folded(
                keys,
                Codecs.value(DataType.of(byte[].class)),
                (left, right) -> Arrays.compareUnsigned((byte[]) left, (byte[]) right) <= 0 ? left : right,
                partitions);
        return flow.mapKeys(
                        "distinct",
                        Flow.INTERNAL,
                        Form.OPAQUE,
                        (key, value, out) -> out.emit(value, values.encode(value)))
                .gather("distinct", format, Flow.INTERNAL)
                .mapKeys(
                        "distinct",
                        StepTypes.of(VOID, flow.valueType()),
                        Form.OPAQUE,
                        (key, encoded, out) -> out.emit(null, values.decode((byte[]) encoded)));
    }

    /** @param partitions 0 if the engine chooses their number */
    static Flow sortedBy(String verb, Flow flow, RecordOrder order, int partitions) {
        Codec<Object> ranks = Orders.codec(order.type(), verb);
        ShuffleFormat format = ShuffleFormat.inOrder(
                order.descending() ? Orders.reversed(order.type()) : ranks,
                flow.types().pairs(),
                partitions);
        Function2<Object, Object, Object> rank = order.rank();
        return flow.mapKeys(
                        verb,
                        Flow.INTERNAL,
                        order.function(),
                        new Form.SortKey(
                                rank,
                                OrderRanks.readersOf(order.function()),
                                Optional.empty(),
                                new Form.Rank(order.function(), order.type().type()),
                                false),
                        (key, value, out) -> out.emit(rank.apply(key, value), new Pair(key, value)))
                .gather(verb, format, Flow.INTERNAL)
                .mapKeys(verb, flow.types(), new Form.Unpair(), Pair::unpack)
                .withSorted(true);
    }

    /** A sort whose order does not depend on that of its input, since the records' bytes break ties. */
    static Flow sortedWithoutTies(LastShuffle.Sort sort) {
        Flow flow = sort.input();
        RecordOrder order = sort.order();
        Codec<Object> valueFirst = Pair.codec(Codecs.value(flow.valueType()), Codecs.value(flow.keyType()));
        DataType untied =
                new DataType(order.descending() ? UntiedDescending.class : Untied.class, List.of(order.type()));
        ShuffleFormat format =
                ShuffleFormat.inOrder(Codecs.sortKey(untied), flow.types().pairs(), 0);
        Function2<Object, Object, Object> untiedRank = (key, value) -> {
            Object rank = order.rank().apply(key, value);
            byte[] record = shortened(valueFirst.encode(new Pair(value, key)));
            return order.descending() ? new UntiedDescending<>(rank, record) : new Untied<>(rank, record);
        };
        Function1<Object, Object> whole = value -> value;
        var form = new Form.SortKey(
                untiedRank,
                Form.readersOf(List.of(whole)),
                Optional.empty(),
                new Form.Rank(order.function(), untied.type()),
                true);
        return flow.mapKeys(
                        sort.verb(),
                        Flow.INTERNAL,
                        order.function(),
                        form,
                        (key, value, out) -> out.emit(untiedRank.apply(key, value), new Pair(key, value)))
                .gather(sort.verb(), format, Flow.INTERNAL)
                .mapKeys(sort.verb(), flow.types(), new Form.Unpair(), Pair::unpack)
                .withSorted(true);
    }

    private static byte[] shortened(byte[] record) throws NoSuchAlgorithmException {
        if (record.length <= TIE_BYTES) {
            return record;
        }
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(record);
        byte[] both = Arrays.copyOf(record, TIE_BYTES + digest.length);
        System.arraycopy(digest, 0, both, TIE_BYTES, digest.length);
        return both;
    }

    /** The first records of an order. Each task keeps its own first ones in memory, and sends only these. */
    static Flow first(String verb, Flow flow, int count, RecordOrder order) {
        UnaryOperator<Object> keys = Copies.of(flow.keyType());
        UnaryOperator<Object> values = Copies.of(flow.valueType());
        Top top = new Top(
                verb, count, order.type(), order.descending(), flow.types().pairs());
        Action select = new Action.Each(
                () -> top.selector(order.rank(), (key, value) -> new Pair(keys.apply(key), values.apply(value))),
                Code.CHANGES_KEYS);
        ShuffleFormat format = ShuffleFormat.folded(Codecs.key(VOID), top.partials(), top::merge, 1);
        return flow.then(verb, select, Flow.INTERNAL, order.function())
                .gather(verb, format, Flow.INTERNAL)
                .mapKeys(verb, Flow.INTERNAL, Form.OPAQUE, top::finish)
                .mapKeys(verb, flow.types(), Form.OPAQUE, Pair::unpack)
                .withSorted(true);
    }

    /**
     * The first records as they are: those of the first task, then those of the second. That keeps the order of a
     * sort, whose tasks have the ranges in turn.
     *
     * @param last the shuffle that the records come straight from; null if there is none
     */
    static Flow limit(Flow flow, LastShuffle last, int count) {
        return selected("limit", flow, last, count)
                .or(() -> afterDistinct(flow, last)
                        .map(sort -> inTurn("limit", sortedBy(sort.verb(), sort.input(), sort.order(), 0), count)))
                .orElseGet(() -> inTurn("limit", flow, count));
    }

    /** The sort that a {@code distinct} has just undone, moved behind it. */
    private static Optional<LastShuffle.Sort> afterDistinct(Flow flow, LastShuffle last) {
        if (last instanceof LastShuffle.ByOtherKey shuffle
                && shuffle.undone() != null
                && flow.plan().isKnownToSubmitter(SORTS_AFTER_DISTINCT)) {
            LastShuffle.Sort sort = shuffle.undone();
            return Optional.of(
                    new LastShuffle.Sort(sort.verb(), distinct(sort.input().calling("distinct", ""), 0), sort.order()));
        }
        return Optional.empty();
    }

    /** The first records of a sort, found without it. Empty unless they come straight from one, and are few. */
    static Optional<Flow> selected(String verb, Flow flow, LastShuffle last, int count) {
        if (count > 0 && count <= MAX_SELECTED) {
            if (last instanceof LastShuffle.ByOtherKey shuffle && shuffle.sort() != null) {
                return Optional.of(first(
                        verb, shuffle.sort().input(), count, shuffle.sort().order()));
            }
            if (last instanceof LastShuffle.ByKey sort
                    && sort.grouping().totalOrder()
                    && sort.grouping().combiner() == null
                    && !Decimals.occurIn(flow.keyType())) { // only a shuffle gives these their shortest form
                return Optional.of(
                        first(verb, sort.input().replacing(flow), count, RecordOrder.byKeys(flow.keyType())));
            }
            return afterDistinct(flow, last).map(sort -> first(verb, sort.input(), count, sort.order()));
        }
        return Optional.empty();
    }

    /** Brings the first records together in one partition: those of the first task, then those of the second. */
    static Flow inTurn(String verb, Flow flow, long count) {
        ShuffleFormat format = ShuffleFormat.inOrder(
                Codecs.key(DataType.of(Integer.class)), flow.types().pairs(), 1);
        return flow.then(verb, new Action.Each(() -> Limit.packing(count), Code.CHANGES_KEYS), Flow.INTERNAL)
                .gather(verb, format, Flow.INTERNAL)
                .then(verb, new Action.Each(() -> Limit.unpacking(count), Code.CHANGES_KEYS), flow.types())
                .withSorted(flow.sorted());
    }

    /** Passes on the first records of a task, and drops the others. */
    private static final class Limit extends MapperOfTask {
        private final boolean packs;
        private long remaining;

        private Limit(long count, boolean packs) {
            this.remaining = count;
            this.packs = packs;
        }

        /** Emits each record as a {@link Pair} under the task's number. */
        static Limit packing(long count) {
            return new Limit(count, true);
        }

        /** Takes such pairs, and emits their records. */
        static Limit unpacking(long count) {
            return new Limit(count, false);
        }

        @Override
        public void map(Object key, Object value, Emitter<Object, Object> out) {
            if (remaining == 0) {
                return;
            }
            remaining--;
            if (packs) {
                out.emit(task, new Pair(key, value));
            } else {
                Pair.unpack(key, value, out);
            }
        }
    }
}
