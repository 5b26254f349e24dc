package io.rondo.engine.planned.stage;

import io.rondo.api.Combiner;
import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Copies;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.usage.NeededComponents;
import io.rondo.engine.recorded.aggregate.Accumulator;
import io.rondo.engine.recorded.aggregate.Aggregation;
import io.rondo.engine.recorded.aggregate.Columnar;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * In which columns the records of a plan's steps lie. A batch holds its objects while further rows are made, so a step
 * passes batches on only if their types are known and immutable. Tables take all other records too, as encodings or as
 * copies. All answers follow from the plan's classes, and are the same in each task.
 *
 * <p>A function may return the same mutable object for every record, so steps with such types take single records. A
 * record is taken apart only if its constructor and accessors have no code of their own, since it is rebuilt for each
 * step. Nor do the steps that {@link ObjectSteps} has found work on batches. A plain bean lies in columns from its reader
 * up to the first step that does more than read it, which gets an object of its own.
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
    public record Fold(Shape keys, Shape values, Columnar columnar) {
        /** The table gets copies, since a mapper may emit one object again and again, and a combiner return one. */
        public static Fold ofMutable(Shape keys, Codec<Object> codec, Combiner<Object> merge) {
            UnaryOperator<Object> own = value -> value instanceof Accumulator ? value : Copies.of(value, codec);
            Combiner<Object> owning = (left, right) -> {
                Object merged = merge.combine(left, right);
                return merged == left || merged == right ? merged : own.apply(merged);
            };
            Shape states = Shape.ofMutable(codec, UnaryOperator.identity());
            return new Fold(keys, Shape.ofMutable(codec, own), Columnar.ofValues(owning, states));
        }
    }

    /**
     * A join with a table of its right side.
     *
     * @param result empty if the left records must be collected, and the results are passed on one by one
     */
    public record Join(Layout left, Layout right, Optional<Layout> result) {}

    private final JobPlan plan;
    private final NeededComponents needed;

    private final boolean fewerSorts;
    /** The steps whose records reach an output or a user's mapper without another shuffle. */
    private final BitSet reaching;
    /** Those of them whose order can be seen there. */
    private final BitSet seen;

    private final BitSet takingObjects = new BitSet();

    /** The steps whose values are plain beans as a reader has made them, which no function has changed or kept. */
    private final BitSet freshBeans = new BitSet();

    /** The steps that make the results of folds, by the ids of their shuffles. */
    private final Map<Integer, Step> ends = new HashMap<>();

    /** The shuffles of folds, by the ids of the steps that start them. */
    private final Map<Integer, Step> shuffles = new HashMap<>();

    /** @param fewerSorts see {@link JobSizes#fewerSorts} */
    public Layouts(JobPlan plan, List<ObjectStep> objectSteps, boolean fewerSorts) {
        this.fewerSorts = fewerSorts;
        this.plan = plan;
        objectSteps.forEach(found -> takingObjects.set(found.step()));
        plan.steps().stream()
                .filter(Layouts::isEnd)
                .forEach(end -> ends.put(end.inputs().get(0), end));
        this.needed = NeededComponents.of(plan);
        for (Step step : plan.steps()) {
            freshBeans.set(step.id(), leavesFreshBeans(step));
        }
        plan.steps().stream()
                .filter(step -> step.action() instanceof Action.Gather)
                .forEach(gather -> shuffles.put(gather.inputs().get(0), gather));
        this.reaching = leadingTo(step -> step.action() instanceof Action.Write || runsUsersCode(step));
        this.seen = !fewerSorts
                ? reaching
                : leadingTo(step -> step.action() instanceof Action.Write write
                        ? !plan.outputs().get(write.output()).takesRowsInAnyOrder()
                        : runsUsersCode(step)
                                || (step.action() instanceof Action.Each
                                        && ObjectStep.isAlone(step.id(), objectSteps)));
    }

    private boolean leavesFreshBeans(Step step) {
        if (step.action() instanceof Action.Read read) {
            Class<?> type = step.types().valueClass();

            return !type.isRecord()
                    && PlainRecords.isPlainRow(type)
                    && plan.inputs().get(read.input()).makesFreshRows()
                    && Shape.ofComponents(type).isPresent();
        } else if (freshBeans.isEmpty()) {
            return false;
        }
        Form form = formOf(step.action());
        return (form instanceof Form.Filter || form instanceof Form.KeyBy || step.action() instanceof Action.Union)
                && IntStream.range(0, step.inputs().size())
                        .allMatch(input -> takesFreshBeans(step, input)
                                && input(step, input).types().valueClass()
                                        == step.types().valueClass());
    }

    private boolean takesFreshBeans(Step step, int input) {
        return freshBeans.get(step.inputs().get(input)) && needed.onlyReads(step, input);
    }

    NeededComponents needed() {
        return needed;
    }

    private static boolean runsUsersCode(Step step) {
        return step.action() instanceof Action.Each each
                && (each.code() == Action.Code.USER || each.form() instanceof Form.Pipe);
    }

    /** The steps from which records get to one that passes the test, with no shuffle between them. */
    private BitSet leadingTo(Predicate<Step> test) {
        BitSet found = new BitSet();
        BitSet running = plan.needed();
        for (int id = running.length() - 1; id >= 0; id = running.previousSetBit(id - 1)) {
            Step step = plan.steps().get(id);
            boolean shuffled = step.action() instanceof Action.Gather || step.action() instanceof Action.Broadcast;
            if (test.test(step) || (found.get(id) && !shuffled)) {
                step.inputs().forEach(found::set);
            }
        }
        return found;
    }

    /** Whether a step's records reach an output or a user's mapper without another shuffle. */
    public boolean reachesOutput(Step step) {
        return reaching.get(step.id());
    }

    /** A program that sets the number of its reducers may count on Hadoop's order of keys in their files. */
    boolean isOrderSeen(Step step) {
        boolean numbered =
                step.action() instanceof Action.Gather gather && gather.format().partitions() > 0;
        return (numbered ? reaching : seen).get(step.id());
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
        return layout(step.types(), freshBeans.get(step.id()), needed.after(step.id()));
    }

    /** The records that a step takes from one of its inputs. */
    public Optional<Layout> before(Step step, int input) {
        return layout(input(step, input).types(), takesFreshBeans(step, input), needed.ofSide(step.id(), input))
                .filter(layout -> layout.isImmutable() && !takingObjects.get(step.id()));
    }

    private Step input(Step step, int index) {
        return plan.steps().get(step.inputs().get(index));
    }

    private static Optional<Layout> layout(StepTypes types, boolean beans, BitSet components) {
        return StepTypes.known(types.keys())
                .flatMap(keys -> StepTypes.known(types.values())
                        .map(values -> new Layout(
                                Shape.of(keys.type()),
                                (beans ? Shape.ofComponents(values.type()).orElseThrow() : Shape.of(values.type()))
                                        .with(components))));
    }

    /**
     * The fold that a step begins, if it can take the step's records as they lie in batches: the start of an aggregation
     * or of {@code distinct}, or a shuffle with a fold.
     */
    public Optional<Fold> fold(Step step) {
        return before(step, 0).flatMap(in -> fold(step, in)).filter(fold -> fold.keys.isHashable());
    }

    /** The fold of single records of any types into a sorted shuffle. */
    public Fold foldOfAny(Step step, ShuffleFormat format) {
        Combiner<Object> merge = format.fold().orElseThrow();
        Shape keys = hashableKeys(step, 0)
                .filter(shape -> shape.type() != String.class)
                .orElseGet(() -> Shape.packed(format.keys()));
        return values(step, 0)
                .map(values -> new Fold(keys, values, Columnar.ofValues(merge, values)))
                .orElseGet(() -> Fold.ofMutable(keys, format.values(), merge));
    }

    private Optional<Shape> hashableKeys(Step step, int input) {
        return StepTypes.known(input(step, input).types().keys())
                .map(type -> Shape.of(type.type()))
                .filter(Shape::isHashable);
    }

    private Optional<Shape> values(Step step, int input) {
        return StepTypes.known(input(step, input).types().values())
                .map(type -> Shape.of(type.type()).with(needed.ofSide(step.id(), input)))
                .filter(shape -> shape.isImmutable() && !takingObjects.get(step.id()));
    }

    private Optional<Fold> fold(Step step, Layout in) {
        Action action = step.action();
        if (action instanceof Action.Gather gather) {
            return gather.format()
                    .fold()
                    .map(merge -> new Fold(in.keys, in.values, Columnar.ofValues(merge, Shape.of(in.values.type()))));
        } else if (formOf(action) instanceof Form.Start start) {
            Aggregation aggregation = start.aggregation();
            boolean inChunks = fewerSorts && mayHash(shuffles.get(step.id()));
            return (inChunks ? aggregation.inChunks() : aggregation.columnar())
                    .map(columnar -> new Fold(in.keys, in.values, columnar));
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

    /** Whether the step before a shuffle has folded its records already. */
    boolean isFolded(Step gather) {
        return isStart(input(gather, 0)) && fold(input(gather, 0)).isPresent();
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
        return mayHash(step) && foldFitsChunks(step, gather);
    }

    private boolean mayHash(Step step) {
        return step.action() instanceof Action.Gather gather
                && onlyFolds(gather)
                && step.lookups().isEmpty()
                && !isOrderSeen(step)
                && after(ends.getOrDefault(step.id(), step)).isPresent();
    }

    private static boolean onlyFolds(Action.Gather gather) {
        return gather.reducer().isEmpty() && gather.format().isHashed();
    }

    boolean foldFitsChunks(Step step, Action.Gather gather) {
        return onlyFolds(gather)
                && foldInto(step)
                        .filter(fold -> fewerSorts || !fold.columnar.hasMutableStates())
                        .isPresent();
    }

    /** @param join the step's action, or the same with its sides exchanged */
    public Join join(Step step, Action.Join join) {
        int left = join.exchanged() ? 1 : 0;
        int right = 1 - left;
        if (before(step, left).filter(in -> in.keys.isHashable()).isPresent()
                && before(step, right).isPresent()
                && after(step).isPresent()) {
            return new Join(
                    before(step, left).orElseThrow(), before(step, right).orElseThrow(), after(step));
        }
        Shape keys = hashableKeys(step, left)
                .orElseGet(() -> Shape.encoded(join.left().keys()));
        return new Join(
                new Layout(
                        keys,
                        values(step, left)
                                .orElseGet(() -> Shape.encoded(join.left().values()))),
                new Layout(
                        keys,
                        values(step, right)
                                .orElseGet(() -> Shape.encoded(join.right().values()))),
                Optional.empty());
    }

    boolean joinFitsChunks(Step step, Action.Join join) {
        return !join.type().keepsRight() && join(step, join).result.isPresent();
    }

    /** Whether a join needs its sides sorted neither to run nor for a later step. */
    boolean joinsUnsorted(Step step, Action.Join join) {
        return !isOrderSeen(step) && joinFitsChunks(step, join);
    }
}
