package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.planned.physical.Stage;
import io.rondo.engine.planned.physical.StageGraph;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToLongFunction;

/**
 * Counts the rows that each step of a stage passes on or writes, as {@code rondo.step-1-rows} and so on. Operators count
 * what they take, so a step's rows are those that the first operator of the next step has taken. The client and the
 * tasks derive the same numbers from the physical plan.
 */
public final class StepRows {
    static final String PREFIX = "rondo.step-";

    /** Later steps of a stage are not counted, since the engine's counters are limited in number. */
    private static final int MAX_STEPS = 20;

    private static final Set<OperatorKind> COUNT_THEMSELVES = Set.of(
            OperatorKind.SCAN,
            OperatorKind.SCAN_BYTES,
            OperatorKind.WRITE,
            OperatorKind.WRITE_COLUMNS,
            OperatorKind.JOIN_PIECES);

    /** By step, in the order of their numbers: the nodes that take all its rows, unless a join's strategy leaves them out. */
    private final Map<Integer, List<Integer>> takers = new LinkedHashMap<>();

    public StepRows(StageGraph graph, Stage stage) {
        List<PlanNode> nodes = graph.physical().nodesOf(stage);
        Map<Integer, Set<Integer>> sources = new HashMap<>();
        for (PlanNode node : nodes) {
            node.consumers()
                    .forEach(id -> sources.computeIfAbsent(id, first -> new HashSet<>())
                            .add(node.step()));
        }
        for (PlanNode node : nodes) {
            Set<Integer> from = sources.getOrDefault(node.id(), new HashSet<>());
            from.remove(node.step());
            if (from.size() == 1
                    && node.operator() != OperatorKind.REJECTS) { // after a union it has several steps' rows
                add(from.iterator().next(), node);
            }
            if (COUNT_THEMSELVES.contains(node.operator())) {
                add(node.step(), node);
            }
        }
    }

    private void add(int step, PlanNode taker) {
        if (takers.containsKey(step) || takers.size() < MAX_STEPS) {
            takers.computeIfAbsent(step, first -> new ArrayList<>()).add(taker.id());
        }
    }

    /** The number of a step's counter, or 0 if it has none. */
    int numberOf(int step) {
        return List.copyOf(takers.keySet()).indexOf(step) + 1;
    }

    static String counter(int number) {
        return PREFIX + number + "-rows";
    }

    /** @param taken the rows that a node's operator has taken; 0 if the task has none */
    public Map<String, Long> counters(IntToLongFunction taken) {
        Map<String, Long> counters = new LinkedHashMap<>();
        for (List<Integer> nodes : takers.values()) {
            counters.put(
                    counter(counters.size() + 1),
                    nodes.stream().mapToLong(taken::applyAsLong).max().orElse(0));
        }
        return counters;
    }
}
