package io.rondo.engine.planned.physical;

import java.util.ArrayList;
import java.util.List;

/**
 * A node of a physical plan for people, as {@code bin/submit --explain --json} lists it.
 *
 * @param columns those that the node leaves, or else takes; empty if it works on objects
 */
public record NodeDescription(
        String stage, int id, String operator, String columns, List<Integer> consumers, String reason) {
    /** Stage by stage, so a node after a union may come several times. */
    public static List<NodeDescription> allOf(StageGraph graph) {
        List<NodeDescription> all = new ArrayList<>();
        for (Stage stage : graph.stages()) {
            String name = TaskNames.stage(graph, stage);
            for (PlanNode node : graph.physical().nodesOf(stage)) {
                String columns = node.output()
                        .or(node::input)
                        .map(rows -> rows.text(graph.plan()))
                        .orElse("");
                all.add(new NodeDescription(
                        name, node.id(), node.operator().label(), columns, node.consumers(), node.reason()));
            }
        }
        return all;
    }
}
