package io.rondo.engine.planned.stage;

import io.rondo.engine.data.bytecode.PlainRecords;
import io.rondo.engine.data.loop.Shape;
import io.rondo.engine.planned.analysis.NeededComponents;
import io.rondo.engine.planned.physical.Fold;
import io.rondo.engine.planned.physical.JoinLayout;
import io.rondo.engine.planned.physical.Layout;
import io.rondo.engine.planned.physical.RowColumns;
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
import java.util.stream.IntStream;

/**
 * In which columns the records of a plan's steps lie. A batch holds its objects while further rows are made, so a step
 * passes batches on only if their types are known and immutable. Tables take all other records too, as encodings or as
 * copies. All answers follow from the plan's classes.
 *
 * <p>A function may return the same mutable object for every record, so steps with such types take single records. A
 * record is taken apart only if its constructor and accessors have no code of their own, since it is rebuilt for each
 * step. Nor do the steps that {@link ObjectSteps} has found work on batches. A plain bean lies in columns from its reader
 * up to the first step that does more than read it, which gets an object of its own. So does a record with mutable
 * components, if its reader gives it only to one output, through filters that read none of them.
 */
public final class Layouts {

    private final JobPlan plan;

    private final NeededComponents needed;

    /** The steps whose records reach an output or a user's mapper without another shuffle. */
    private final BitSet reaching;
    /** Those of them whose order can be seen there. */
    private final BitSet seen;

    private final BitSet takingObjects = new BitSet();

    /** The steps whose values are plain beans as a reader has made them, which no function has changed or kept. */
    private final BitSet freshBeans = new BitSet();

    /** The steps on the way from a reader to one output, where no function sees a part of a record that could change. */
    private final BitSet copying = new BitSet();

    /** The steps that make the results of folds and sorts, by the ids of their shuffles. */
    private final Map<Integer, Step> ends = new HashMap<>();

    /** The shuffles of folds and sorts, by the ids of the steps that start them. */
    private final Map<Integer, Step> shuffles = new HashMap<>();

    public Layouts(JobPlan plan, List<ObjectStep> objectSteps) {

        this.plan = plan;
        objectSteps.forEach(found -> takingObjects.set(found.step()));
        plan.steps().stream()
                .filter(step -> isEnd(step) || step.form() instanceof Form.Unpair)
                .forEach(end -> ends.put(end.inputs().get(0), end));
        this.needed = NeededComponents.of(plan);
        for (Step step : plan.steps()) {
            freshBeans.set(step.id(), leavesFreshBeans(step));
            if (step.action() instanceof Action.Write) {
                copying.set(step.id(), takesUntouchedRows(step));
            }
        }
        plan.steps().stream()
                .filter(step -> step.action() instanceof Action.Gather)
                .forEach(gather -> shuffles.put(gather.inputs().get(0), gather));
        this.reaching = leadingTo(step -> step.action() instanceof Action.Write || runsUsersCode(step));
        this.seen = leadingTo(step -> step.action() instanceof Action.Write write
                ? !plan.outputs().get(write.output()).takesRowsInAnyOrder()
                : runsUsersCode(step)
                        || (step.action() instanceof Action.Each && ObjectStep.isAlone(step.id(), objectSteps)));
    }

    /** If so, it adds the steps before this one to {@link #copying}. */
    private boolean takesUntouchedRows(Step step) {
        Step before = plan.input(step, 0);
        Class<?> type = before.types().valueClass();
        long takers = plan.steps().stream()
                .filter(other -> other.inputs().contains(before.id()))
                .count();
        boolean untouched = takers == 1
                && step.lookups().isEmpty()
                && (before.action() instanceof Action.Read read
                        ? plan.inputs().get(read.input()).makesFreshRows()
                        : before.form() instanceof Form.Filter
                                && !takingObjects.get(before.id())
                                && Shape.of(type)
                                        .with(NeededComponents.readBy(
                                                before.functions().get(0), 0, type))
                                        .isImmutable()
                                && takesUntouchedRows(before));
        copying.set(before.id(), untouched);
        return untouched;
    }

    private boolean fitsBatches(Step step, Layout layout) {
        return (layout.isImmutable()
                        || (copying.get(step.id()) && layout.values().isRecord()))
                && !takingObjects.get(step.id());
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
        return (step.form().keepsValues() || step.action() instanceof Action.Union)
                && IntStream.range(0, step.inputs().size())
                        .allMatch(input -> takesFreshBeans(step, input)
                                && plan.input(step, input).types().valueClass()
                                        == step.types().valueClass());
    }

    private boolean takesFreshBeans(Step step, int input) {
        return freshBeans.get(step.inputs().get(input)) && needed.onlyReads(step, input);
    }

    NeededComponents needed() {
        return needed;
    }

    private static boolean runsUsersCode(Step step) {
        return step.isUsersMapper() || step.form() instanceof Form.Pipe;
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
        return evenIfMutable(step).filter(layout -> fitsBatches(step, layout));
    }

    /** The same for records that nobody else has, as a reader makes them. */
    public Optional<Layout> evenIfMutable(Step step) {
        return layout(step.types(), freshBeans.get(step.id()), needed.after(step.id()));
    }

    /** The records that a step takes from one of its inputs. */
    public Optional<Layout> before(Step step, int input) {
        return layout(plan.input(step, input).types(), takesFreshBeans(step, input), needed.ofSide(step.id(), input))
                .filter(layout -> fitsBatches(step, layout));
    }

    /** Whether batches can hold both what a step takes and what it leaves. */
    boolean fitsLoop(Step step) {
        return before(step, 0).isPresent() && after(step).isPresent();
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
        return before(step, 0)
                .flatMap(in -> Fold.of(step, in, isStart(step) && mayHash(shuffles.get(step.id()))))
                .filter(fold -> fold.keys().isHashable());
    }

    /** The columns in which a table gets single records of any types, which it folds for a sorted shuffle. */
    Layout foldOfAny(Step step, ShuffleFormat format) {
        Shape keys = hashableKeys(step, 0)
                .filter(shape -> shape.type() != String.class)
                .orElseGet(() -> Shape.packed(format.keys()));
        return new Layout(keys, values(step, 0).orElseGet(() -> Fold.copies(format.values())));
    }

    private Optional<Shape> hashableKeys(Step step, int input) {
        return StepTypes.known(plan.input(step, input).types().keys())
                .map(type -> Shape.of(type.type()))
                .filter(Shape::isHashable);
    }

    private Optional<Shape> values(Step step, int input) {
        return StepTypes.known(plan.input(step, input).types().values())
                .map(type -> Shape.of(type.type()).with(needed.ofSide(step.id(), input)))
                .filter(shape -> shape.isImmutable() && !takingObjects.get(step.id()));
    }

    /** The step that gives the records of a sorted shuffle their keys: the step before it, or else the shuffle itself. */
    Step startOfSort(Step gather) {
        return plan.input(gather, 0).form() instanceof Form.SortKey ? plan.input(gather, 0) : gather;
    }

    /** The step that leaves a sorted shuffle's results: the step after it, or else the shuffle itself. */
    Step endOfSort(Step gather) {
        return ends.getOrDefault(gather.id(), gather);
    }

    /** The columns in which the records of a sorted shuffle travel. Empty if each value is encoded whole. */
    Optional<RowColumns> sortedColumns(Step step) {
        if (step.form() instanceof Form.Asof asof) {
            return asofColumns(step, asof);
        }
        if (!(step.action() instanceof Action.Gather gather)
                || takesRowsInTurn(step)
                || gather.format().fold().isPresent()
                || (gather.format().callsFunctions() && !step.lookups().isEmpty())
                || (gather.passesOn() && after(endOfSort(step)).isEmpty())) {
            return Optional.empty();
        }
        Step start = startOfSort(step);
        return before(start, 0)
                .filter(in -> in.values().isRecord())
                .map(in -> RowColumns.of(
                        start, 0, new Layout(in.keys(), in.values().with(needed.ofSide(step.id(), 0)))));
    }

    private Optional<RowColumns> asofColumns(Step step, Form.Asof asof) {
        if (after(step).isEmpty() || !Shape.of(asof.leftTime().type()).isImmutable()) {
            return Optional.empty();
        }
        return records(Form.Asof.side(plan, step, false))
                .flatMap(right -> records(Form.Asof.side(plan, step, true)).map(left -> new RowColumns(right, left)));
    }

    private Optional<RowColumns.Part> records(Step side) {
        return before(side, 0)
                .map(Layout::values)
                .filter(Shape::isRecord)
                .map(values -> RowColumns.Part.of(side, 0, values));
    }

    /** Whether a step has windows whose functions must all have seen a row before any sees the next. */
    boolean takesRowsInTurn(Step step) {
        return takingObjects.get(step.id())
                && step.form() instanceof Form.Windows windows
                && windows.hasOtherFunctions()
                && !windows.looksAhead();
    }

    /** Whether the operators of a shuffle in columns do this step's work too. */
    boolean isPartOfSort(Step step) {
        Form form = step.form();
        return (form instanceof Form.SortKey
                        && sortedColumns(shuffles.get(step.id())).isPresent())
                || (form instanceof Form.Unpair
                        && sortedColumns(plan.input(step, 0)).isPresent());
    }

    /** The step that begins the fold of a shuffle: the shuffle itself, or the step before it. */
    Step startOfFold(Step gather) {
        return isStart(plan.input(gather, 0)) ? plan.input(gather, 0) : gather;
    }

    /** Whether the step before a shuffle has folded its records already. */
    boolean isFolded(Step gather) {
        return isStart(plan.input(gather, 0)) && fold(plan.input(gather, 0)).isPresent();
    }

    /** Whether a step prepares records for the fold of the shuffle after it. */
    public static boolean isStart(Step step) {
        Form form = step.form();
        return form instanceof Form.Start || form instanceof Form.ValueAsKey || form instanceof Form.PairAsKey;
    }

    /** Whether a step makes the results of the fold of the shuffle before it. */
    static boolean isEnd(Step step) {
        Form form = step.form();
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
        return !gather.reduces() && gather.format().isHashed();
    }

    boolean foldFitsChunks(Step step, Action.Gather gather) {
        return onlyFolds(gather) && fold(startOfFold(step)).isPresent();
    }

    /** @param join the step's action, or the same with its sides exchanged */
    public JoinLayout join(Step step, Action.Join join) {
        int left = join.leftInput();
        int right = join.rightInput();
        Optional<Layout> probing = before(step, left).filter(in -> in.keys().isHashable());
        if (probing.isPresent()
                && before(step, right).isPresent()
                && after(step).isPresent()) {
            return new JoinLayout(probing.get(), before(step, right).orElseThrow(), after(step));
        }
        Shape keys = hashableKeys(step, left)
                .orElseGet(() -> Shape.encoded(join.left().keys()));
        Shape leftValues =
                values(step, left).orElseGet(() -> Shape.encoded(join.left().values()));
        Shape rightValues =
                values(step, right).orElseGet(() -> Shape.encoded(join.right().values()));
        return new JoinLayout(new Layout(keys, leftValues), new Layout(keys, rightValues), Optional.empty());
    }

    boolean joinFitsChunks(Step step, Action.Join join) {
        return !join.type().keepsRight() && join(step, join).result().isPresent();
    }

    /** Whether a join needs its sides sorted neither to run nor for a later step. */
    boolean joinsUnsorted(Step step, Action.Join join) {
        return !isOrderSeen(step) && joinFitsChunks(step, join);
    }
}
