package io.rondo.engine.planned.physical;

import io.rondo.engine.planned.analysis.NoNulls;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How a job runs: its stages, and the operators of their tasks. The client makes it once and stores it with the job. It
 * holds no class or function of the user, but refers to the program's steps by their ids.
 *
 * @param version the feature level of the planner; a task refuses a plan of a level that it does not know
 * @param nodes by their ids; each node comes after the nodes that feed it
 * @param splits the number of splits of each input
 * @param lookups the id of the shuffle that holds a lookup's records, by the step that makes the lookup
 * @param withoutNulls what the client has found out about the inputs
 */
public record PhysicalPlan(
        int version,
        List<Stage> stages,
        List<PlanNode> nodes,
        List<Integer> splits,
        Map<Integer, Integer> lookups,
        Buffers buffers,
        List<Pipeline> pipelines,
        List<Pipeline.Obstacle> obstacles,
        List<NoNulls> withoutNulls) {
    public PhysicalPlan with(List<Pipeline> found, List<Pipeline.Obstacle> ofOthers) {
        return new PhysicalPlan(version, stages, nodes, splits, lookups, buffers, found, ofOthers, withoutNulls);
    }

    /** The pipeline that begins with a node. */
    public Optional<Pipeline> pipelineAt(int node) {
        for (Pipeline pipeline : pipelines) {
            if (pipeline.nodes().get(0) == node) {
                return Optional.of(pipeline);
            }
        }
        return Optional.empty();
    }

    public Shuffle shuffle(int id) {
        for (Stage stage : stages) {
            for (Shuffle sent : stage.sends()) {
                if (sent.id() == id) {
                    return sent;
                }
            }
        }
        throw new IllegalArgumentException("no stage sends shuffle " + id);
    }

    /** The shuffle that holds the records of the lookup that a step makes. */
    public Shuffle lookup(int step) {
        return shuffle(lookups.get(step));
    }

    /** All nodes that a stage's tasks may run, in the order of their ids. */
    public List<PlanNode> nodesOf(Stage stage) {
        return reachedFrom(stage.heads(), node -> true);
    }

    /** The heads, and the nodes that they feed through nodes that run, in the order of their ids. */
    public List<PlanNode> reachedFrom(List<Integer> heads, Predicate<PlanNode> runs) {
        List<PlanNode> found = new ArrayList<>();
        BitSet reached = new BitSet();
        heads.forEach(reached::set);
        for (int id = reached.nextSetBit(0); id >= 0; id = reached.nextSetBit(id + 1)) {
            if (runs.test(nodes.get(id))) {
                found.add(nodes.get(id));
                nodes.get(id).consumers().forEach(reached::set);
            }
        }
        return found;
    }
}
