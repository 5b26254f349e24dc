package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapper;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.engine.data.codec.Orders;
import io.rondo.engine.data.loop.Shape;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * Keeps the first values in the order of their ranks. A partial result is one value with its rank, or a heap whose
 * head is the last of those kept: a value that cannot enter costs one comparison with it. For one thread.
 */
public final class Top {
    /** A table has a place for each value that a group may keep, and finds the place of a new one by a walk. */
    private static final int MAX_IN_COLUMNS = 64;

    private final int count;
    private final Comparator<Object> rankOrder;
    private final Comparator<Ranked> order;
    private final UnaryOperator<Object> copyRank;
    private final Delimited<Object> ranks;
    private final Delimited<Object> values;
    private final String name;

    private record Ranked(Object rank, Object value) implements Accumulator {}

    private final class Heap implements Accumulator {
        private final PriorityQueue<Ranked> kept = new PriorityQueue<>(2, order.reversed());

        /** False if no value with this rank can enter. */
        boolean admits(Object rank) {
            return kept.size() < count || rankOrder.compare(rank, kept.peek().rank) <= 0;
        }

        Heap add(Ranked next) {
            if (kept.size() < count) {
                kept.add(next);
            } else if (order.compare(next, kept.peek()) < 0) {
                kept.poll();
                kept.add(next);
            }
            return this;
        }
    }

    /**
     * @param verb the step, for messages
     * @param descending whether the largest ranks come first
     * @param codec encodes the values; of two with equal ranks, that with the smaller encoding comes first
     */
    public Top(String verb, int count, DataType rankType, boolean descending, Codec<Object> codec) {
        if (count < 1) {
            throw new IllegalPlan(verb + "(" + count + ", …): there must be at least 1.");
        }
        Comparator<Object> ascending = Orders.comparator(rankType, verb);
        Comparator<Object> ties = againstKept(codec);
        this.count = count;
        this.rankOrder = descending ? ascending.reversed() : ascending;
        this.order = (left, right) -> {
            int byRank = rankOrder.compare(left.rank, right.rank);
            return byRank != 0 ? byRank : ties.compare(left.value, right.value);
        };
        this.copyRank = Copies.of(rankType);
        this.ranks = new Delimited<>(Codecs.value(rankType));
        this.values = new Delimited<>(codec);
        this.name = (descending ? "top(" : "bottom(") + count + "," + rankType + "," + codec.name() + ")";
    }

    /** Compares encodings. The right value is mostly the head of the heap, which never changes, so its encoding is kept. */
    private static Comparator<Object> againstKept(Codec<Object> codec) {
        ByteOutput first = new ByteOutput(32);
        ByteOutput second = new ByteOutput(32);
        Object[] encoded = {second};
        return (left, right) -> {
            first.position = 0;
            codec.write(left, first);
            if (right != encoded[0]) {
                encoded[0] = second; // in case the codec throws
                second.position = 0;
                codec.write(right, second);
                encoded[0] = right;
            }
            return Arrays.compareUnsigned(first.bytes, 0, first.position, second.bytes, 0, second.position);
        };
    }

    /**
     * The values of a group with the largest ranks.
     *
     * @param copy copies a value if it is mutable
     */
    public static Aggregation of(
            int count,
            Function1<Object, Object> rank,
            DataType rankType,
            Codec<Object> codec,
            UnaryOperator<Object> copy) {
        Top top = new Top("top", count, rankType, true, codec);
        Columnar.Ranking ranking = new Columnar.Ranking(
                count, rank, Shape.of(rankType.type()), top.rankOrder.reversed(), Orders.byBytes(codec));
        Columnar inColumns = new Columnar(List.of(), none -> null, Optional.empty(), Optional.of(ranking));
        return new Aggregation(
                value -> new Ranked(top.copyRank.apply(rank.apply(value)), copy.apply(value)),
                top::merge,
                top.partials(),
                top::finish,
                Optional.empty(),
                count > MAX_IN_COLUMNS || Copies.needed(rankType) ? Optional.empty() : Optional.of(inColumns),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * A mapper that emits the partial result of all its records at its end, without a key.
     *
     * @param keep makes the value to keep of a record's key and value; it is called only for those that may enter
     */
    public Mapper<Object, Object, Object, Object> selector(
            Function2<Object, Object, Object> rank, BinaryOperator<Object> keep) {
        Heap heap = new Heap();
        return new Mapper<>() {
            @Override
            public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
                Object found = rank.apply(key, value);
                if (heap.admits(found)) {
                    heap.add(new Ranked(copyRank.apply(found), keep.apply(key, value)));
                }
            }

            @Override
            public void cleanup(Emitter<Object, Object> out) {
                if (!heap.kept.isEmpty()) {
                    out.emit(null, heap);
                }
            }
        };
    }

    /** Merges two partial results, and may change the left one. */
    public Object merge(Object left, Object right) {
        Heap heap = left instanceof Heap own ? own : new Heap().add((Ranked) left);
        if (right instanceof Ranked one) {
            return heap.add(one);
        }
        all(right).forEach(heap::add);
        return heap;
    }

    /** Emits the values of a partial result in their order. */
    public void finish(Object key, Object partial, Emitter<Object, Object> out) {
        List<Ranked> sorted = new ArrayList<>(all(partial));
        sorted.sort(order);
        sorted.forEach(one -> out.emit(key, one.value));
    }

    private static Collection<Ranked> all(Object partial) {
        return partial instanceof Heap heap ? heap.kept : List.of((Ranked) partial);
    }

    /** Encodes partial results. A heap is written as it lies, so neither writing nor reading has to sort it. */
    public Codec<Object> partials() {
        return new FunctionCodec<>(name, false, this::write, this::read);
    }

    private void write(Object partial, ByteOutput out) {
        for (Ranked one : all(partial)) {
            ranks.write(one.rank, out);
            values.write(one.value, out);
        }
    }

    private Object read(ByteInput in) {
        Heap heap = new Heap();
        while (in.remaining() > 0) {
            heap.add(new Ranked(ranks.read(in), values.read(in)));
        }
        return heap;
    }
}
