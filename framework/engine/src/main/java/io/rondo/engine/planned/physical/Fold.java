package io.rondo.engine.planned.physical;

import io.rondo.api.Combiner;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.recorded.aggregate.Accumulator;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A fold in a table.
 *
 * @param values what the parts' functions are given
 */
public record Fold(Shape keys, Shape values, Columnar columnar) {
    /**
     * The fold that a step begins: the start of an aggregation or of {@code distinct}, or a shuffle with a fold. Empty
     * for other steps, and if no table can hold the states.
     *
     * @param inChunks whether the states travel as columns, and not as partial results
     */
    public static Optional<Fold> of(Step step, Layout in, boolean inChunks) {
        Form form = step.form();
        if (step.action() instanceof Action.Gather gather) {
            return gather.format()
                    .fold()
                    .map(merge -> in.values().isCoded()
                            ? ofMutable(in.keys(), gather.format().values(), merge)
                            : new Fold(
                                    in.keys(),
                                    in.values(),
                                    Columnar.ofValues(
                                            merge, Shape.of(in.values().type()))));
        } else if (form instanceof Form.Start start) {
            return (inChunks
                            ? start.aggregation().inChunks()
                            : start.aggregation().columnar())
                    .map(columnar -> new Fold(in.keys(), in.values(), columnar));
        } else if (form instanceof Form.ValueAsKey) {
            return Optional.of(distinct(in.values()));
        } else if (form instanceof Form.PairAsKey) {
            return Optional.of(distinct(Shape.ofPair(in.keys(), in.values())));
        }
        return Optional.empty();
    }

    private static Fold distinct(Shape keys) {
        return new Fold(keys, Shape.NOTHING, new Columnar(List.of(), none -> 0L, Optional.empty()));
    }

    /** The table gets copies, since a mapper may emit one object again and again, and a combiner return one. */
    public static Fold ofMutable(Shape keys, Codec<Object> codec, Combiner<Object> merge) {
        Combiner<Object> owning = (left, right) -> {
            Object merged = merge.combine(left, right);
            return merged == left || merged == right ? merged : own(merged, codec);
        };
        Shape states = Shape.ofMutable(codec, UnaryOperator.identity());
        return new Fold(keys, copies(codec), Columnar.ofValues(owning, states));
    }

    /** The column in which a table gets mutable values. */
    public static Shape copies(Codec<Object> codec) {
        return Shape.ofMutable(codec, value -> own(value, codec));
    }

    private static Object own(Object value, Codec<Object> codec) {
        return value instanceof Accumulator ? value : Copies.of(value, codec);
    }
}
