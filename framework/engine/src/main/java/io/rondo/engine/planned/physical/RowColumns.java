package io.rondo.engine.planned.physical;

import io.rondo.engine.data.bytecode.Component;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A {@link Layout} as a plan stores it: with the steps that have the types and codecs, in place of classes. */
public record RowColumns(Part keys, Part values) {
    /** Stands for a step's results, where one of its inputs could be named. */
    public static final int RESULTS = -1;

    /** The kinds of {@link Shape}. */
    public enum Encoding {
        WHOLE,
        COMPONENTS,
        ENCODED,
        PACKED,
        COPIED
    }

    /**
     * The columns of the keys or of the values.
     *
     * @param input a position among the step's inputs, or {@link RowColumns#RESULTS}
     * @param components the positions of the components that are there
     */
    public record Part(int step, int input, Encoding encoding, List<Integer> components) {
        public static Part of(Step step, int input, Shape shape) {
            List<Integer> components = new ArrayList<>();
            for (int column = 0; shape.isRecord() && column < shape.width() - 1; column++) {
                if (shape.has(column)) {
                    components.add(column);
                }
            }
            return new Part(step.id(), input, encodingOf(shape), components);
        }

        private static Encoding encodingOf(Shape shape) {
            if (!shape.isCoded()) {
                return shape.isRecord() ? Encoding.COMPONENTS : Encoding.WHOLE;
            } else if (shape.isPacked()) {
                return Encoding.PACKED;
            }
            return shape.type() == byte[].class ? Encoding.ENCODED : Encoding.COPIED;
        }

        private Shape bind(JobPlan plan, boolean ofKeys) {
            return switch (encoding) {
                case WHOLE -> Shape.of(type(plan, ofKeys));
                case COMPONENTS -> {
                    BitSet present = new BitSet();
                    components.forEach(present::set);
                    Shape whole = Shape.of(type(plan, ofKeys));
                    yield (whole.isRecord()
                                    ? whole
                                    : Shape.ofComponents(whole.type()).orElseThrow())
                            .with(present);
                }
                case ENCODED -> Shape.encoded(codec(plan, ofKeys));
                case PACKED -> Shape.packed(codec(plan, ofKeys));
                case COPIED -> Fold.copies(codec(plan, ofKeys));
            };
        }

        private Class<?> type(JobPlan plan, boolean ofKeys) {
            Step owner = plan.steps().get(step);
            StepTypes types = (input == RESULTS ? owner : plan.input(owner, input)).types();
            return (ofKeys ? types.keys() : types.values()).get().type();
        }

        private Codec<Object> codec(JobPlan plan, boolean ofKeys) {
            ShuffleFormat format = plan.steps().get(step).action().formatOf(input);
            return ofKeys ? format.keys() : format.values();
        }

        private String text(JobPlan plan, boolean ofKeys) {
            if (encoding == Encoding.COMPONENTS) {
                List<Component> all = Component.allOf(type(plan, ofKeys));
                return components.stream()
                        .map(position -> all.get(position).name())
                        .collect(Collectors.joining(", ", type(plan, ofKeys).getSimpleName() + "(", ")"));
            }
            return encoding == Encoding.WHOLE
                    ? type(plan, ofKeys).getSimpleName()
                    : encoding.name().toLowerCase(Locale.ROOT);
        }
    }

    public static RowColumns of(Step step, int input, Layout layout) {
        return new RowColumns(Part.of(step, input, layout.keys()), Part.of(step, input, layout.values()));
    }

    /** The layout with the classes and codecs of one definition of the program. */
    public Layout bind(JobPlan plan) {
        return new Layout(keys.bind(plan, true), values.bind(plan, false));
    }

    /** The same for the rows of an as-of join, which have the right side's values in place of keys. */
    Layout bindSides(JobPlan plan) {
        return new Layout(keys.bind(plan, false), values.bind(plan, false));
    }

    /** Such as {@code String: Sale(shop, cents)}. */
    public String text(JobPlan plan) {
        return keys.text(plan, true) + ": " + values.text(plan, false);
    }
}
