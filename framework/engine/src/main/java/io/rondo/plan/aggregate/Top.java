package io.rondo.plan.aggregate;

import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.plan.bytes.ByteInput;
import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.codec.Codec;
import io.rondo.plan.codec.Codecs;
import io.rondo.plan.codec.Copies;
import io.rondo.plan.codec.DataType;
import io.rondo.plan.codec.Delimited;
import io.rondo.plan.codec.Orders;
import io.rondo.plan.codec.ValueCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.UnaryOperator;

/** Keeps the values with the largest ranks, in a heap whose head is the smallest of them. */
public final class Top {
    private final int count;
    private final Comparator<Ranked> order;
    private final Delimited<Object> ranks;
    private final Delimited<Object> values;

    private record Ranked(Object rank, Object value) {}

    private final class Heap implements Accumulator {
        private final PriorityQueue<Ranked> kept = new PriorityQueue<>(1, order);

        Heap add(Ranked next) {
            if (kept.size() < count) {
                kept.add(next);
            } else if (order.compare(next, kept.peek()) > 0) {
                kept.poll();
                kept.add(next);
            }
            return this;
        }

        Heap merge(Heap other) {
            for (Ranked next : other.kept) {
                add(next);
            }
            return this;
        }

        List<Ranked> largestFirst() {
            List<Ranked> all = new ArrayList<>(kept);
            all.sort(order.reversed());
            return all;
        }
    }

    private Top(int count, DataType rankType, Codec<Object> codec) {
        this.count = count;
        this.order = Comparator.comparing(Ranked::rank, Orders.comparator(rankType, "top"))
                .thenComparing(Ranked::value, Orders.byBytes(codec).reversed());
        this.ranks = new Delimited<>(Codecs.value(rankType));
        this.values = new Delimited<>(codec);
    }

    /**
     * @param codec encodes the values; of two with equal ranks, that with the smaller encoding comes first
     * @param copy copies a value if it is mutable
     */
    public static Aggregation of(
            int count,
            Function1<Object, Object> rank,
            DataType rankType,
            Codec<Object> codec,
            UnaryOperator<Object> copy) {
        if (count < 1) {
            throw new IllegalPlan("top(" + count + ", …): there must be at least 1.");
        }
        Top top = new Top(count, rankType, codec);
        UnaryOperator<Object> copyRank = Copies.of(rankType);
        return new Aggregation(
                value -> top.new Heap().add(new Ranked(copyRank.apply(rank.apply(value)), copy.apply(value))),
                (left, right) -> ((Heap) left).merge((Heap) right),
                new ValueCodec<>("top(" + count + "," + rankType + "," + codec.name() + ")", top::write, top::read),
                (key, heap, out) -> ((Heap) heap).largestFirst().forEach(one -> out.emit(key, one.value)));
    }

    private void write(Object heap, ByteOutput out) {
        for (Ranked one : ((Heap) heap).largestFirst()) {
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
