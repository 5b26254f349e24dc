package io.rondo.plan;

import io.rondo.api.Function1;
import io.rondo.plan.aggregate.Aggregation;
import io.rondo.plan.aggregate.Top;
import io.rondo.plan.codec.Codecs;
import io.rondo.plan.codec.Copies;
import io.rondo.plan.codec.DataType;
import io.rondo.plan.codec.NullFirstCodec;
import io.rondo.plan.codec.Orders;
import io.rondo.plan.codec.Pair;
import io.rondo.plan.codec.ResultTypes;
import io.rondo.plan.graph.Form;
import io.rondo.plan.graph.ShuffleFormat;
import io.rondo.plan.graph.StepTypes;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Records the steps over all records of a dataset. Each shuffles the records under another key, and restores them. */
final class WholeDatasetSteps {
    private static final DataType VOID = DataType.of(Void.class);

    private WholeDatasetSteps() {}

    /** @param partitions 0 if the engine chooses their number */
    static Flow distinct(Flow flow, int partitions) {
        ShuffleFormat format = new ShuffleFormat(
                new NullFirstCodec<>(Codecs.key(flow.valueType())),
                Codecs.value(DataType.of(Long.class)),
                Optional.of((left, right) -> left),
                Optional.empty(),
                false,
                partitions);
        return flow.mapKeys(
                        "distinct",
                        Flow.INTERNAL,
                        null,
                        new Form.ValueAsKey(),
                        (key, value, out) -> out.emit(value, 0L))
                .gather("distinct", format, Flow.INTERNAL)
                .mapKeys(
                        "distinct",
                        StepTypes.of(VOID, flow.valueType()),
                        null,
                        new Form.KeyAsValue(),
                        (value, zero, out) -> out.emit(null, value));
    }

    /** @param partitions 0 if the engine chooses their number */
    static Flow sortedBy(Flow flow, Function1<Object, Object> order, int partitions) {
        ShuffleFormat format = new ShuffleFormat(
                Orders.codec(ResultTypes.of(order, "sortedBy"), "sortedBy"),
                flow.types().pairs(),
                Optional.empty(),
                Optional.empty(),
                true,
                partitions);
        return flow.mapKeys(
                        "sortedBy",
                        Flow.INTERNAL,
                        order,
                        (key, value, out) -> out.emit(order.apply(value), new Pair(key, value)))
                .gather("sortedBy", format, Flow.INTERNAL)
                .mapKeys("sortedBy", flow.types(), null, Pair::unpack);
    }

    static Flow top(Flow flow, int count, Function1<Object, Object> order) {
        UnaryOperator<Object> keys = Copies.of(flow.keyType());
        UnaryOperator<Object> values = Copies.of(flow.valueType());
        Aggregation top = Top.of(
                count,
                pair -> order.apply(((Pair) pair).value()),
                ResultTypes.of(order, "top"),
                flow.types().pairs(),
                UnaryOperator.identity());
        ShuffleFormat format = new ShuffleFormat(
                Codecs.key(VOID), top.partials(), Optional.of(top.merge()), Optional.empty(), false, 1);
        return flow.mapKeys(
                        "top",
                        Flow.INTERNAL,
                        order,
                        (key, value, out) ->
                                out.emit(null, top.start().apply(new Pair(keys.apply(key), values.apply(value)))))
                .gather("top", format, Flow.INTERNAL)
                .mapKeys("top", Flow.INTERNAL, null, top.finish())
                .mapKeys("top", flow.types(), null, Pair::unpack);
    }
}
