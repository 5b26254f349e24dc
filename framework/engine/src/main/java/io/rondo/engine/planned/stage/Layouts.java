package io.rondo.engine.planned.stage;

import io.rondo.api.Function1;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.executed.table.KeyHashes;
import io.rondo.engine.planned.usage.NeededComponents;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.JoinType;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Which steps of a plan can work on batches, and in which columns. A batch holds its objects while further rows are
 * made, so their types must be known and immutable. All answers follow from the plan's classes, and are the same in
 * each task.
 *
 * <p>A function may return the same mutable object for every record, so steps with such types take single records. A
 * record is taken apart only if its constructor and accessors have no code of their own, since it is rebuilt for each
 * step. Nor do the steps that {@link ObjectSteps} has found work on batches.
 */
public final class Layouts {
    /** The columns of a step's records. */
    public record Layout(Shape keys, Shape values) {
        boolean isImmutable() {
            return keys.isImmutable() && values.isImmutable();
        }
    }

    /**
     * A fold in a table.
     *
     * @param values what the parts' functions are given
     */
    public record Fold(Shape keys, Shape values, Columnar columnar) {}

    /** A join with a table of its right side. */
    public record Join(Layout left, Layout right, Layout result) {}

    private static final Function1<Object, Object> SAME = value -> value;

    private final JobPlan plan;
    private final NeededComponents needed;

    /** The steps whose records reach an output or a user's mapper in their order. */
    private final BitSet seen = new BitSet();

    private final BitSet takingObjects = new BitSet();

    /** The steps that make the results of folds, by the ids of their shuffles. */
    private final Map<Integer, Step> ends = new HashMap<>();

    public Layouts(JobPlan plan, List<ObjectStep> objectSteps) {
        this.plan = plan;
        objectSteps.forEach(found -> takingObjects.set(found.step()));
        plan.steps().stream()
                .filter(Layouts::isEnd)
                .forEach(end -> ends.put(end.inputs().get(0), end));
        this.needed = NeededComponents.of(plan);
        BitSet running = plan.needed();
        for (int id = running.length() - 1; id >= 0; id = running.previousSetBit(id - 1)) {
            Action action = plan.steps().get(id).action();
            boolean shuffles = action instanceof Action.Gather || action instanceof Action.Broadcast;
            if (action instanceof Action.Write
                    || (action instanceof Action.Each each && each.code() == Action.Code.USER)
                    || (action instanceof Action.Each pipe && pipe.form() instanceof Form.Pipe)
                    || (seen.get(id) && !shuffles)) {
                plan.steps().get(id).inputs().forEach(seen::set);
            }
        }
    }

    /** Whether a step's records reach an output or a user's mapper without another shuffle. */
    public boolean isOrderSeen(Step step) {
        return seen.get(step.id());
    }

    /** Whether a step is a fold or a join whose shuffles need not sort. */
    public boolean isUnsorted(Step step) {
        return step.action() instanceof Action.Gather gather
                ? foldsUnsorted(step, gather)
                : step.action() instanceof Action.Join join && joinsUnsorted(step, join);
    }

    /** The records that a step leaves. */
    public Optional<Layout> after(Step step) {
        return evenIfMutable(step).filter(layout -> layout.isImmutable() && !takingObjects.get(step.id()));
    }

    /** The same for records that nobody else has, as a reader makes them. */
    public Optional<Layout> evenIfMutable(Step step) {
        return layout(step.types(), needed.after(step.id()));
    }

    /** The records that a step takes from one of its inputs. */
    public Optional<Layout> before(Step step, int input) {
        return layout(input(step, input).types(), needed.ofSide(step.id(), input))
                .filter(layout -> layout.isImmutable() && !takingObjects.get(step.id()));
    }

    private Step input(Step step, int index) {
        return plan.steps().get(step.inputs().get(index));
    }

    private static Optional<Layout> layout(StepTypes types, BitSet components) {
        return StepTypes.known(types.keys())
                .flatMap(keys -> StepTypes.known(types.values())
                        .map(values -> new Layout(
                                Shape.of(keys.type()), Shape.of(values.type()).with(components))));
    }

    /** The fold that a step begins: the start of an aggregation or of {@code distinct}, or a shuffle with a fold. */
    public Optional<Fold> fold(Step step) {
        return before(step, 0).flatMap(in -> fold(step.action(), in)).filter(fold -> KeyHashes.supports(fold.keys));
    }

    private static Optional<Fold> fold(Action action, Layout in) {
        if (action instanceof Action.Gather gather) {
            DataType type = DataType.of(in.values.type());
            Function1<Object, Object> present = value -> Objects.requireNonNull(value, "a value to be folded is null");
            return gather.format()
                    .fold()
                    .map(merge -> new Columnar.Part(present, SAME, merge, type, SAME, type))
                    .map(part -> new Columnar(List.of(part), states -> states[0], Optional.empty()))
                    .map(columnar -> new Fold(in.keys, in.values, columnar));
        } else if (formOf(action) instanceof Form.Start start) {
            return start.aggregation().columnar().map(columnar -> new Fold(in.keys, in.values, columnar));
        } else if (formOf(action) instanceof Form.ValueAsKey) {
            return Optional.of(distinct(in.values));
        } else if (formOf(action) instanceof Form.PairAsKey) {
            return Optional.of(distinct(Shape.ofPair(in.keys, in.values)));
        }
        return Optional.empty();
    }

    private static Fold distinct(Shape keys) {
        return new Fold(keys, Shape.NOTHING, new Columnar(List.of(), none -> 0L, Optional.empty()));
    }

    /** The form of a step's mapper; opaque if it has none. */
    public static Form formOf(Action action) {
        return action instanceof Action.Each each ? each.form() : Form.OPAQUE;
    }

    /** The fold of a shuffle, which may have begun in the step before it. */
    public Optional<Fold> foldInto(Step gather) {
        return isStart(input(gather, 0)) ? fold(input(gather, 0)) : fold(gather);
    }

    /** Whether a step prepares records for the fold of the shuffle after it. */
    public static boolean isStart(Step step) {
        Form form = formOf(step.action());
        return form instanceof Form.Start || form instanceof Form.ValueAsKey || form instanceof Form.PairAsKey;
    }

    /** Whether a step makes the results of the fold of the shuffle before it. */
    static boolean isEnd(Step step) {
        Form form = formOf(step.action());
        return form instanceof Form.Finish || form instanceof Form.KeyAsValue || form instanceof Form.KeyAsPair;
    }

    /** Whether a shuffle only brings equal keys together to fold them, and no step sees their order. */
    boolean foldsUnsorted(Step step, Action.Gather gather) {
        return gather.reducer().isEmpty()
                && gather.format().isHashed()
                && step.lookups().isEmpty()
                && !seen.get(step.id())
                && foldInto(step).isPresent()
                && after(ends.getOrDefault(step.id(), step)).isPresent();
    }

    /** @param join the step's action, or the same with its sides exchanged */
    public Optional<Join> join(Step step, Action.Join join) {
        JoinType type = join.type();
        Optional<Layout> left = before(step, join.exchanged() ? 1 : 0);
        Optional<Layout> right = before(step, join.exchanged() ? 0 : 1);
        Optional<Layout> result = after(step);
        return !type.keepsRight() && left.isPresent() && right.isPresent() && result.isPresent()
                ? Optional.of(new Join(left.get(), right.get(), result.get()))
                        .filter(found -> KeyHashes.supports(found.left.keys))
                : Optional.empty();
    }

    /** Whether a join needs its sides sorted neither to run nor for a later step. */
    boolean joinsUnsorted(Step step, Action.Join join) {
        return !seen.get(step.id()) && join(step, join).isPresent();
    }
}
