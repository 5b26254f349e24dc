package io.rondo.engine.planned.job;

import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.planned.analysis.Effects.Effect;
import io.rondo.engine.planned.analysis.PlainData;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.Pipeline;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the {@linkplain Pipeline pipelines} of a physical plan, and says why the user's other steps run on one thread.
 *
 * <p>A loop finishes each batch before it passes that on, so it only needs a stateless function that leaves named outputs alone. A chain of operators on
 * single records passes its results on later, while the operators before and beside it go ahead. So nothing after
 * the line may be able to see those operators.
 */
final class Pipelines {
    private static final Set<OperatorKind> LOOPS =
            EnumSet.of(OperatorKind.FILTER, OperatorKind.KEY_BY, OperatorKind.MAP, OperatorKind.MAP_WITH_KEY);

    private final StageGraph graph;
    private final List<PlanNode> nodes;
    private final PlanEffects effects;

    /** The verdict on each step that may keep state, by its id. */
    private final Map<Integer, StatefulSteps.Statefulness> state = new HashMap<>();

    /** The nodes of each kind of task. */
    private final List<BitSet> tasks = new ArrayList<>();

    private final List<Pipeline> found = new ArrayList<>();
    private final List<Pipeline.Obstacle> obstacles = new ArrayList<>();
    private final BitSet inLines = new BitSet();

    private Pipelines(StageGraph graph, StatefulSteps stateful) {
        this.graph = graph;
        this.nodes = graph.physical().nodes();
        this.effects = stateful.effects();
        for (StatefulSteps.Statefulness verdict : stateful.statefulness()) {
            if (!verdict.stateless()) {
                state.put(verdict.step().id(), verdict);
            }
        }
        graph.stages().forEach(stage -> stage.heads().forEach(head -> tasks.add(reachedFrom(head))));
    }

    static StageGraph addTo(StageGraph graph, StatefulSteps stateful) {
        Pipelines pipelines = new Pipelines(graph, stateful);
        pipelines.nodes.forEach(pipelines::examine);
        return new StageGraph(graph.plan(), graph.physical().with(pipelines.found, pipelines.obstacles));
    }

    private void examine(PlanNode node) {
        Step step = graph.step(node);
        if (inLines.get(node.id()) || !callsUser(node)) {
            return;
        }
        boolean loops = LOOPS.contains(node.operator());
        Optional<String> reason =
                obstacleOf(node).or(() -> loops ? effects.withCallbacks(step).useOfTask() : obstacleToWaiting(node));
        if (reason.isEmpty()) {
            found.add(
                    loops
                            ? new Pipeline(
                                    List.of(node.id()),
                                    false,
                                    false,
                                    Pipeline.Results.OBJECTS,
                                    needsDefinition(step),
                                    false)
                            : lineFrom(node));
        } else if (step.state() == StateScope.UNDECLARED || step.state() == StateScope.STATELESS) {
            boolean declarable =
                    state.containsKey(step.id()) && state.get(step.id()).declarable();
            obstacles.add(new Pipeline.Obstacle(node.id(), step.shown() + ", since " + reason.get(), declarable));
        }
    }

    /** Whether the operator only calls a mapper, a reducer or a function of the user, and keeps nothing itself. */
    private boolean callsUser(PlanNode node) {
        Step step = graph.step(node);
        if (node.operator() != OperatorKind.MAPPER
                && node.operator() != OperatorKind.REDUCE
                && !LOOPS.contains(node.operator())) {
            return false;
        } else if (step.form() instanceof Form.Opaque opaque) {
            return opaque.mapperClass().isPresent()
                    || step.verb().equals("reduce")
                    || step.verb().equals("mapGroups");
        }
        return step.form()
                .ofEachRecord()
                .filter(reader -> KnownClasses.isOfUser(reader.function().getClass()))
                .isPresent();
    }

    private Optional<String> obstacleOf(PlanNode node) {
        Step step = graph.step(node);
        if (state.containsKey(step.id())) {
            return Optional.of(state.get(step.id()).reason());
        }
        for (int lookup : step.lookups()) {
            if (!isPlain(graph.plan().steps().get(lookup).types())) {
                return Optional.of("your code decodes the records of its lookup");
            }
        }
        for (PlanNode other : nodesIn(tasksOf(node))) {
            Step beside = graph.step(other);
            boolean mayRead = effects.of(beside).may(Effect.READ_COUNTER)
                    || !effects.of(beside).isCertain();
            if (mayRead && effects.of(step).may(Effect.COUNT) && beside.state() != StateScope.STATELESS) {
                return Optional.of(beside.shown() + " may read its counter");
            } else if (needsDefinition(step) && state.containsKey(beside.id())) { // which define might reset
                return Optional.of("it is given no class, and " + beside.shown() + " may keep state");
            }
        }
        return Optional.empty();
    }

    private Optional<String> obstacleToWaiting(PlanNode first) {
        if (first.operator() == OperatorKind.REDUCE && !anyThreadDecodes(first)) {
            return Optional.of("your code partitions or decodes its groups");
        }
        BitSet behind = reachedFrom(first.id());
        BitSet ahead = tasksOf(first);
        ahead.andNot(behind);
        boolean seesOrder = false;
        for (PlanNode node : nodesIn(behind)) {
            if (node.operator() == OperatorKind.REJECTS) {
                return Optional.of("a later step keeps rejects");
            }
            seesOrder |= mayHaveEffects(node);
        }
        for (PlanNode node : nodesIn(ahead)) {
            if (!node.shownBy().isEmpty() && reachedFrom(node.id()).get(first.id())) {
                return Optional.of("only its first records are shown");
            } else if (node.consumers().stream().anyMatch(id -> id != first.id() && behind.get(id))) {
                return Optional.of("its records meet those of another branch");
            } else if (inLines.get(node.id())
                    && !reachedFrom(node.id()).get(first.id())) { // which of two failures came first would be unknown
                return Optional.of("another branch has the idle cores");
            } else if (seesOrder && mayHaveEffects(node)) {
                return Optional.of(
                        "it must keep in step with " + graph.step(node).shown());
            }
        }
        return Optional.empty();
    }

    /** A mapper that is declared stateless may still write to a named output. */
    private boolean mayHaveEffects(PlanNode node) {
        Step step = graph.step(node);
        return state.containsKey(step.id())
                || (step.state() == StateScope.STATELESS
                        && graph.plan().outputs().size() > 1);
    }

    private Pipeline lineFrom(PlanNode first) {
        List<PlanNode> line = new ArrayList<>(List.of(first));
        for (PlanNode next = onlyConsumer(first); next != null; ) {
            boolean copies = next.operator() == OperatorKind.COPY
                    && isPlain(graph.step(next).types());
            if (!copies
                    && !(next.operator() == OperatorKind.MAPPER
                            && callsUser(next)
                            && obstacleOf(next).isEmpty())) {
                break;
            }
            line.add(next);
            next = onlyConsumer(next);
        }
        line.forEach(node -> inLines.set(node.id()));
        Step step = graph.step(first);
        boolean reduces = first.operator() == OperatorKind.REDUCE;
        return new Pipeline(
                line.stream().map(PlanNode::id).toList(),
                !reduces
                        && graph.plan().input(step, 0).types().mayChange()
                        && !producersOf(first).allMatch(this::leavesFreshObjects),
                reduces,
                resultsOf(line),
                line.stream().map(graph::step).anyMatch(this::needsDefinition),
                reduces);
    }

    private Step beforeShuffle(Step step) {
        Step before = graph.plan().input(step, 0);
        return before.form() instanceof Form.SortKey ? graph.plan().input(before, 0) : before;
    }

    /** The task's thread checks each key against a partitioner, and a copy of a format lacks its received keys. */
    private boolean anyThreadDecodes(PlanNode reduce) {
        ShuffleFormat format = formatOf(reduce);
        Step step = graph.step(reduce);
        return format.copies().isPresent()
                && PlainData.is(beforeShuffle(step).types().values())
                && !format.callsFunctions()
                && format.receivedKeys().isEmpty()
                && PlainData.is(beforeShuffle(step).types().keys())
                && (!(graph.plan().input(step, 0).form() instanceof Form.SortKey order)
                        || PlainData.is(() -> DataType.of(order.rank().type())));
    }

    private Pipeline.Results resultsOf(List<PlanNode> line) {
        PlanNode last = line.get(line.size() - 1);
        StepTypes types = graph.step(last).types();
        PlanNode next =
                last.consumers().size() == 1 ? nodes.get(last.consumers().get(0)) : null;
        if (next != null
                && next.operator() == OperatorKind.ENCODE
                && formatOf(next).copies().isPresent()
                && isPlain(types)) {
            return Pipeline.Results.ENCODED;
        } else if (!types.mayChange()
                || last.operator() == OperatorKind.COPY
                || line.stream().allMatch(this::returnsOneResult)) {
            return Pipeline.Results.OBJECTS;
        }
        boolean folds = next != null
                && next.operator() == OperatorKind.TO_COLUMNS
                && graph.step(next).folds();
        return folds && isPlain(types) ? Pipeline.Results.COPIED : Pipeline.Results.SNAPSHOTS;
    }

    /** A function that provably keeps nothing cannot change its result after it has returned. */
    private boolean returnsOneResult(PlanNode node) {
        Step step = graph.step(node);
        return step.state() == StateScope.UNDECLARED
                && ((step.form().ofEachRecord().isPresent() && !(step.form() instanceof Form.FlatMap))
                        || step.verb().equals("mapGroups"));
    }

    private boolean leavesFreshObjects(PlanNode node) {
        return node.operator() == OperatorKind.TO_OBJECTS
                || (node.operator() == OperatorKind.SCAN
                        && graph.step(node).action() instanceof Action.Read read
                        && graph.plan().inputs().get(read.input()).makesFreshRows());
    }

    /** The fields of a declared instance or lambda may hold a parser, and only {@code define} can make another. */
    private boolean needsDefinition(Step step) {
        return step.state() == StateScope.STATELESS
                && effects.of(step).functions().stream()
                        .map(Object::getClass)
                        .anyMatch(type -> !type.isHidden() || type.getDeclaredFields().length > 0);
    }

    private static boolean isPlain(StepTypes types) {
        return PlainData.is(types.keys()) && PlainData.is(types.values());
    }

    private ShuffleFormat formatOf(PlanNode node) {
        return graph.physical().shuffle(node.shuffle()).format(graph.plan());
    }

    /** Null unless the node has one consumer, which always runs and has no other producer. */
    private PlanNode onlyConsumer(PlanNode node) {
        PlanNode next =
                node.consumers().size() == 1 ? nodes.get(node.consumers().get(0)) : null;
        return next != null && next.branch().isEmpty() && producersOf(next).count() == 1 ? next : null;
    }

    private Stream<PlanNode> producersOf(PlanNode node) {
        return nodes.subList(0, node.id()).stream()
                .filter(other -> other.consumers().contains(node.id()));
    }

    /** The nodes of all tasks that run this one. */
    private BitSet tasksOf(PlanNode node) {
        BitSet all = new BitSet();
        tasks.stream().filter(task -> task.get(node.id())).forEach(all::or);
        return all;
    }

    private BitSet reachedFrom(int head) {
        BitSet ids = new BitSet();
        graph.physical().reachedFrom(List.of(head), node -> true).forEach(node -> ids.set(node.id()));
        return ids;
    }

    private List<PlanNode> nodesIn(BitSet ids) {
        return ids.stream().mapToObj(nodes::get).toList();
    }
}
