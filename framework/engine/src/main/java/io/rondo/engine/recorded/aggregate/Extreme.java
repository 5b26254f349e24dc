package io.rondo.engine.recorded.aggregate;

import io.rondo.api.Aggregate;
import io.rondo.api.Function1;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.codec.Delimited;
import io.rondo.engine.data.codec.FunctionCodec;
import io.rondo.engine.data.codec.Orders;
import io.rondo.engine.data.codec.ResultTypes;
import java.util.Comparator;
import java.util.function.UnaryOperator;

/** The state of {@code minBy} and {@code maxBy}: the best rank so far, and the result that belongs to it. */
record Extreme(Object rank, Object result) {
    static Function1<Object, Object> extraction(Function1<Object, Object> of, Function1<Object, Object> by) {
        return value -> {
            Object rank = by.apply(value);
            return rank == null ? null : new Extreme(rank, of.apply(value));
        };
    }

    /** Of two results with equal ranks, that with the smaller encoding stays. */
    static Statistic statistic(Aggregate<?, ?> aggregate) {
        boolean largest = aggregate.kind() == Aggregate.Kind.MAX_BY;
        String verb = largest ? "maxBy" : "minBy";
        DataType rankType = ResultTypes.of(Extractions.second(aggregate), verb);
        DataType type = ResultTypes.of(aggregate.of(), verb);
        Comparator<Object> ascending = Orders.comparator(rankType, verb);
        Comparator<Extreme> order = Comparator.comparing(Extreme::rank, largest ? ascending.reversed() : ascending)
                .thenComparing(Extreme::result, Orders.byBytes(Codecs.value(type)));
        if (PrimitiveExtreme.canHold(rankType.type(), type.type())) {
            return PrimitiveExtreme.statistic(type, largest);
        }
        UnaryOperator<Object> copyRank = Copies.of(rankType);
        UnaryOperator<Object> copyResult = Copies.of(type);
        return Statistic.ofStates(
                one -> new Extreme(copyRank.apply(((Extreme) one).rank), copyResult.apply(((Extreme) one).result)),
                (left, right) -> order.compare(right, left) < 0 ? right : left,
                codec(new Delimited<>(Codecs.value(rankType)), new Delimited<>(Codecs.value(type))),
                Extreme::result,
                Statistic.NULL,
                type);
    }

    private static Codec<Extreme> codec(Codec<Object> ranks, Codec<Object> results) {
        return new FunctionCodec<>(
                results.name() + " by " + ranks.name(),
                false,
                (state, out) -> {
                    ranks.write(state.rank, out);
                    results.write(state.result, out);
                },
                in -> new Extreme(ranks.read(in), results.read(in)));
    }
}
