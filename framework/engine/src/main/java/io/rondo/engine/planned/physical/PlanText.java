package io.rondo.engine.planned.physical;

import io.rondo.engine.recorded.graph.JobPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A physical plan for people, as {@code bin/submit --explain --json} lists it. */
public final class PlanText {
    private PlanText() {}

    /** A line for each stage, and one for each of its nodes. */
    public static List<String> lines(StageGraph graph) {
        List<String> lines = new ArrayList<>();
        for (Stage stage : graph.stages()) {
            lines.add(TaskNames.stage(graph, stage));
            graph.physical().nodesOf(stage).forEach(node -> lines.add("  " + line(node, graph.plan())));
        }
        return lines;
    }

    private static String line(PlanNode node, JobPlan plan) {
        StringBuilder line = new StringBuilder(node.id() + " " + node.operator().label());
        node.branch().ifPresent(branch -> line.append(branch.broadcast() ? " if broadcast" : " unless broadcast"));
        if (node.shuffle() != PlanNode.NONE) {
            line.append(" of shuffle ").append(node.shuffle());
        }
        node.output()
                .or(node::input)
                .ifPresent(
                        columns -> line.append(" {").append(columns.text(plan)).append('}'));
        if (!node.consumers().isEmpty()) {
            line.append(node.consumers().stream().map(String::valueOf).collect(Collectors.joining(", ", " -> ", "")));
        }
        return node.reason().isEmpty() ? line.toString() : line + " [" + node.reason() + "]";
    }
}
