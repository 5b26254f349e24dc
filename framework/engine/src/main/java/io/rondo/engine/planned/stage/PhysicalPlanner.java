package io.rondo.engine.planned.stage;

import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.PhysicalPlan;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.StageGraph;
import io.rondo.engine.recorded.graph.JobPlan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * Makes a job's physical plan: {@code StageCutter} places the steps in stages, {@code OperatorChoice} chooses their
 * operators, and {@code Wiring} connects those.
 */
public final class PhysicalPlanner {
    private PhysicalPlanner() {}

    /** @throws io.rondo.api.IllegalPlan if records must be held for a lookup, and their types are not known */
    public static StageGraph plan(JobPlan plan, JobSizes sizes) {

        Layouts layouts = new Layouts(plan, sizes.objectSteps());
        GraphDraft graph = new StageCutter(plan, sizes, layouts).cut();
        Wiring wiring = new Wiring(graph.nodes(), JoinChoice::needsRows);
        Reasons reasons = new Reasons(plan, sizes.objectSteps(), layouts);
        graph.nodes().forEach(new OperatorChoice(plan, graph.nodes(), layouts, reasons, wiring)::choose);
        return finish(plan, sizes, graph, wiring);
    }

    /**
     * A plan whose map tasks only send the keys of a sort, one record after the other and unfolded.
     *
     * @param sort a step that only steps without a shuffle precede
     */
    public static StageGraph forSample(JobPlan plan, JobSizes sizes, int sort) {
        // With any ranges at all, the map stages send their records straight to the sort's shuffle.
        JobSizes ranged = sizes.with(sort, List.of(new byte[0])).plain();
        BitSet steps = plan.leadingTo(sort);
        List<ObjectStep> onObjects = new ArrayList<>(sizes.objectSteps());
        steps.stream().forEach(step -> onObjects.add(new ObjectStep(step, false, "it runs on a sample")));
        GraphDraft graph = new StageCutter(plan, ranged, new Layouts(plan, onObjects)).cut();
        Wiring wiring = new Wiring(graph.nodes(), node -> steps.get(node.step().id()));
        for (LogicalNode node : graph.nodes()) {
            Operation operation = node.operation();
            if (operation instanceof Operation.Read) {
                wiring.leavesObjects(node, wiring.add(node, OperatorKind.SCAN));
            } else if (operation instanceof Operation.Receive) {
                wiring.add(node, OperatorKind.RECEIVE);
            } else if (wiring.isFed(node)) {
                wiring.feed(node, sampling(node, wiring));
            }
        }
        return finish(plan, sizes, graph, wiring);
    }

    private static NodeDraft sampling(LogicalNode node, Wiring wiring) {
        if (node.operation() instanceof Operation.Each each) {
            return wiring.leavesObjects(
                    node, wiring.add(node, OperatorKind.MAPPER), each.each().code());
        }
        return wiring.add(node, OperatorKind.ENCODE).with(((Operation.Send) node.operation()).shuffle());
    }

    private static StageGraph finish(JobPlan plan, JobSizes sizes, GraphDraft graph, Wiring wiring) {
        IntUnaryOperator physical = wiring::firstOperator;
        List<PlanNode> nodes =
                wiring.finish().stream().map(node -> node.finish(physical)).toList();
        Map<Integer, Integer> lookups = new TreeMap<>();
        graph.lookups.forEach((step, shuffle) -> lookups.put(step, shuffle.id()));
        return new StageGraph(
                plan,
                new PhysicalPlan(
                        JobLevel.CURRENT,
                        StageDraft.finish(graph.stages(), physical),
                        nodes,
                        sizes.splits(),
                        lookups,
                        sizes.buffers(),
                        List.of(),
                        List.of(),
                        sizes.drops().withoutNulls()));
    }
}
