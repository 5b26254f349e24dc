package io.rondo.engine.planned.stage;

import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.ShuffleFormat;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Cuts a plan into stages, step by step. Each input and each shuffle begins a stage, and other steps join the stages of
 * their inputs. A stage is made to wait for another only if that cannot close a cycle.
 */
final class StageCutter {
    private final JobPlan plan;
    private final JobSizes sizes;
    private final Layouts layouts;
    private final GraphDraft graph;
    private final Map<Integer, Shuffle> lookups = new TreeMap<>();
    /** The operator that leaves each step's records. */
    private final PlacedOperator[] results;

    StageCutter(JobPlan plan, JobSizes sizes) {
        this.plan = plan;
        this.sizes = sizes;
        this.graph = new GraphDraft(sizes.fewerSorts());
        this.layouts = new Layouts(plan, sizes.batches() ? sizes.objectSteps() : allSteps(plan), sizes.fewerSorts());
        this.results = new PlacedOperator[plan.steps().size()];
    }

    /** An older client has not looked for functions that can tell a batch from a stream. */
    private static List<ObjectStep> allSteps(JobPlan plan) {
        return plan.steps().stream()
                .map(step -> new ObjectStep(step.id(), false, ""))
                .toList();
    }

    StageGraph cut() {
        BitSet needed = plan.needed();
        needed.andNot(innerUnions());
        for (Step step : plan.steps()) {
            if (needed.get(step.id())) {
                results[step.id()] = place(step);
            }
        }
        return new StageGraph(
                plan,
                sizes,
                StageDraft.finish(graph.stages()),
                graph.operators(),
                lookups,
                new Modes(layouts, graph.operators()));
    }

    private PlacedOperator place(Step step) {
        Action action = step.action();
        if (action instanceof Action.Read read) {
            return graph.begin(
                    step,
                    new Operation.Read(read.input()),
                    Stage.Kind.MAP,
                    sizes.splits().get(read.input()));
        } else if (action instanceof Action.Each each) {
            PlacedOperator input = withLookups(step);
            PlacedOperator mapped = withNamedOutputs(graph.add(step, new Operation.Each(each), input), each.code());
            return each.code() == Action.Code.KEEPS_KEYS ? mapped.sortedAs(input.sortedBy()) : mapped;
        } else if (action instanceof Action.Gather gather) {
            return gather(step, gather);
        } else if (action instanceof Action.Join join) {
            PlacedOperator joined = new JoinCutter(graph, sizes, layouts, step, tables(step))
                    .place(join, input(step, 0), input(step, 1));
            joined.await(tables(step));
            return joined;
        } else if (action instanceof Action.Broadcast broadcast) {
            lookups.put(step.id(), graph.send(step, input(step, 0), broadcast.format(), 1));
            return null;
        } else if (action instanceof Action.Write write) {
            graph.add(step, new Operation.Write(write.output()), withLookups(step))
                    .stages()
                    .forEach(stage -> stage.outputs.add(write.output()));
            return null;
        }
        return graph.add(step, new Operation.Union(), united(step));
    }

    /**
     * The unions that only one other union takes. Placing each link of such a chain would take quadratic time and
     * memory.
     */
    private BitSet innerUnions() {
        BitSet taken = new BitSet();
        BitSet inner = new BitSet();
        for (Step step : plan.steps()) {
            for (int input : step.inputs()) {
                inner.set(
                        input,
                        !taken.get(input)
                                && step.action() instanceof Action.Union
                                && plan.steps().get(input).action() instanceof Action.Union);
                taken.set(input);
            }
        }
        return inner;
    }

    /** The inputs of a union and of its inner unions, from left to right. */
    private PlacedOperator[] united(Step union) {
        Deque<PlacedOperator> found = new ArrayDeque<>();
        for (Deque<Integer> open = new ArrayDeque<>(union.inputs()); !open.isEmpty(); ) {
            int input = open.removeLast();
            if (results[input] == null) {
                open.addAll(plan.steps().get(input).inputs());
            } else {
                found.addFirst(results[input]);
            }
        }
        return found.toArray(PlacedOperator[]::new);
    }

    private PlacedOperator input(Step step, int index) {
        return results[step.inputs().get(index)];
    }

    /** The stages that make the tables which a step asks. */
    private Set<StageDraft> tables(Step step) {
        Set<StageDraft> stages = new LinkedHashSet<>();
        for (int lookup : step.lookups()) {
            stages.addAll(graph.senders(lookups.get(lookup)));
        }
        return stages;
    }

    private PlacedOperator withLookups(Step step) {
        return withLookups(step, plan.steps().get(step.inputs().get(0)).types()::pairs);
    }

    /** A step's input, in stages that wait for the step's lookups. */
    private PlacedOperator withLookups(Step step, Supplier<Codec<Object>> pairs) {
        PlacedOperator input = sizes.isAlone(step) ? inOneTask(step, pairs) : input(step, 0);
        Set<StageDraft> tables = tables(step);
        if (!StageDraft.mayWait(input.stages(), tables)) {
            Codec<Object> codec = pairs.get(); // refuses records that cannot travel
            boolean inChunks = !(step.action() instanceof Action.Gather)
                    && sizes.batches()
                    && layouts.before(step, 0).isPresent();
            input = inChunks
                    ? graph.receive(step, graph.sendInChunks(step, input, heldPartitions(step, input)))
                    : graph.hold(step, input, codec, heldPartitions(step, input));
        }
        input.await(tables);
        return input;
    }

    private PlacedOperator inOneTask(Step step, Supplier<Codec<Object>> pairs) {
        PlacedOperator input = input(step, 0);
        boolean isOne = input.stages().stream().mapToInt(stage -> stage.tasks).sum() == 1;
        return isOne ? input : graph.hold(step, input, pairs.get(), 1);
    }

    /** Records from one shuffle keep its partitions, which the program may have chosen. */
    private int heldPartitions(Step step, PlacedOperator input) {
        StageDraft first = input.stages().iterator().next();
        return input.stages().size() == 1 && (first.kind == Stage.Kind.REDUCE || sizes.isAlone(step))
                ? first.tasks
                : sizes.steps().get(step.id()).partitions();
    }

    private PlacedOperator withNamedOutputs(PlacedOperator placed, Action.Code code) {
        for (int output = 0; code == Action.Code.USER && output < plan.outputs().size(); output++) {
            if (!plan.outputs().get(output).main()) {
                for (StageDraft stage : placed.stages()) {
                    stage.outputs.add(output);
                }
            }
        }
        return placed;
    }

    private PlacedOperator gather(Step step, Action.Gather gather) {
        ShuffleFormat format = gather.format();
        int partitions = sizes.partitions(step.id(), format);
        PlacedOperator input = format.callsFunctions() ? withLookups(step, format::pairs) : input(step, 0);
        Shuffle shuffle;
        if (sizes.batches() && layouts.foldsUnsorted(step, gather)) {
            shuffle = graph.sendInChunks(step, input, partitions);
        } else if (format.totalOrder() && partitions > 1) {
            shuffle = sendInRanges(step, input, format, partitions);
        } else {
            shuffle = graph.send(step, input, format, partitions);
        }
        PlacedOperator received =
                graph.receive(step, new Operation.Receive(shuffle, gather.reducer(), gather.code()), Stage.Kind.REDUCE);
        received.await(tables(step));
        return withNamedOutputs(received, gather.code());
    }

    /** If the client could not sample the keys, the records are held until a planning task has chosen the ranges. */
    private Shuffle sendInRanges(Step step, PlacedOperator input, ShuffleFormat format, int partitions) {
        List<byte[]> boundaries = sizes.steps().get(step.id()).boundaries();
        if (!boundaries.isEmpty()) {
            return graph.send(step, input, format, partitions, boundaries, Operator.NONE);
        }
        PlacedOperator sample = graph.add(step, new Operation.Sample(format, partitions), input);
        PlacedOperator planner = graph.plan(step, sample, new Operation.ChooseRanges(partitions));
        PlacedOperator held = graph.hold(step, input, format.pairs(), partitions);
        held.await(planner.stages());
        held.await(tables(step));
        return graph.send(step, held, format, partitions, List.of(), planner.operator());
    }
}
