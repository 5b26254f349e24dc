package io.rondo.engine.planned.stage;

import io.rondo.engine.planned.physical.OperatorKind;
import io.rondo.engine.planned.physical.PlanNode;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Connects the operators of a physical plan, and adds the conversions and copies between them.
 *
 * <p>Logical nodes are visited in the order of their ids. When a node is visited, all its producers have said whether
 * they leave columns or objects, so each edge into it is known. Unions and branches become edges, and have no operator.
 */
final class Wiring {
    private final List<LogicalNode> logical;
    private final Predicate<LogicalNode> runs;

    /** By the id of the logical node that they lead to. */
    private final Map<Integer, List<Edge>> incoming = new HashMap<>();

    private final List<Outlet> outlets = new ArrayList<>();

    /** The nodes that were made for each logical node, each before the nodes that feed it. */
    private final Map<Integer, List<NodeDraft>> drafts = new TreeMap<>();

    private final Map<Integer, PlanNode.Branch> branches = new HashMap<>();

    /**
     * The rows that a node leaves for the consumers of its logical node.
     *
     * @param reused whether user code emits the objects, and may use them again
     */
    private record Outlet(LogicalNode source, NodeDraft producer, boolean columns, boolean reused, List<Edge> edges) {}

    private static final class Edge {
        final Outlet outlet;
        NodeDraft target;

        Edge(Outlet outlet) {
            this.outlet = outlet;
        }
    }

    Wiring(List<LogicalNode> logical, Predicate<LogicalNode> runs) {
        this.logical = logical;
        this.runs = runs;
    }

    /** Adds an operator for a logical node. Among those of one logical node, a consumer must be added first. */
    NodeDraft add(LogicalNode node, OperatorKind operator) {
        return add(node, new NodeDraft(operator, node.step()));
    }

    NodeDraft add(LogicalNode node, NodeDraft draft) {
        draft.branch = Optional.ofNullable(branches.get(node.id()));
        drafts.computeIfAbsent(node.id(), id -> new ArrayList<>()).add(draft);
        return draft;
    }

    /** Lets an operator give batches to the consumers of its logical node, and returns the operator. */
    NodeDraft leavesColumns(LogicalNode node, NodeDraft producer) {
        return leaves(new Outlet(node, producer, true, false, new ArrayList<>()));
    }

    /** The same for single records that the engine emits. */
    NodeDraft leavesObjects(LogicalNode node, NodeDraft producer) {
        return leavesObjects(node, producer, Action.Code.CHANGES_KEYS);
    }

    NodeDraft leavesObjects(LogicalNode node, NodeDraft producer, Action.Code emitter) {
        return leaves(new Outlet(node, producer, false, emitter == Action.Code.USER, new ArrayList<>()));
    }

    private NodeDraft leaves(Outlet outlet) {
        outlets.add(outlet);
        addEdges(outlet, outlet.source());
        return outlet.producer();
    }

    private void addEdges(Outlet outlet, LogicalNode from) {
        for (int id : from.consumers()) {
            LogicalNode next = logical.get(id);
            if (next.operation() instanceof Operation.When when) {
                next.consumers()
                        .forEach(chosen -> branches.put(chosen, new PlanNode.Branch(when.planner(), when.broadcast())));
                addEdges(outlet, next);
            } else if (next.operation() instanceof Operation.Union) {
                addEdges(outlet, next);
            } else if (runs.test(next)) {
                Edge edge = new Edge(outlet);
                outlet.edges().add(edge);
                incoming.computeIfAbsent(id, first -> new ArrayList<>()).add(edge);
            }
        }
    }

    boolean isFed(LogicalNode node) {
        return incoming.containsKey(node.id());
    }

    boolean getsColumns(LogicalNode node) {
        return incoming.get(node.id()).stream().anyMatch(edge -> edge.outlet.columns());
    }

    boolean getsObjects(LogicalNode node) {
        return incoming.get(node.id()).stream().anyMatch(edge -> !edge.outlet.columns());
    }

    /** The first operator that feeds a logical node. */
    NodeDraft producer(LogicalNode node) {
        return incoming.get(node.id()).get(0).outlet.producer();
    }

    /** Gives all rows of a logical node to one operator, converted to what that operator takes. */
    void feed(LogicalNode node, NodeDraft operator) {
        boolean collects = operator.operator.takes() == OperatorKind.Takes.COLUMNS && getsObjects(node);
        feed(node, operator, collects ? collector(node, operator) : operator);
    }

    /** Gives the batches of a logical node to one operator, and its single records to another. */
    void feed(LogicalNode node, NodeDraft forColumns, NodeDraft forObjects) {
        OperatorKind.Takes takes = forColumns.operator.takes();
        for (Edge edge : incoming.get(node.id())) {
            if (!edge.outlet.columns()) {
                edge.target = forObjects;
            } else if (takes == OperatorKind.Takes.COLUMNS || takes == OperatorKind.Takes.NOTHING) {
                edge.target = forColumns;
            } else {
                edge.target = add(node, OperatorKind.TO_OBJECTS)
                        .taking(edge.outlet.producer().output.orElseThrow())
                        .into(forColumns);
            }
        }
    }

    /** Adds the conversion of single records into the columns that an operator takes. */
    NodeDraft collector(LogicalNode node, NodeDraft operator) {
        return add(node, OperatorKind.TO_COLUMNS)
                .leaving(operator.input.orElseThrow())
                .into(operator);
    }

    /** Connects and numbers all operators. Each comes after those that feed it. */
    List<NodeDraft> finish() {
        outlets.forEach(this::connect);
        List<NodeDraft> all = new ArrayList<>();
        for (List<NodeDraft> ofNode : drafts.values()) {
            for (int i = ofNode.size() - 1; i >= 0; i--) {
                ofNode.get(i).id = all.size();
                all.add(ofNode.get(i));
            }
        }
        return all;
    }

    /** After {@link #finish}, the id of a logical node's first operator. */
    int firstOperator(int node) {
        return node == PlanNode.NONE
                ? node
                : drafts.get(node).get(drafts.get(node).size() - 1).id;
    }

    /**
     * Consumers that only borrow a record get it first. Of the others, the last gets the record itself and the rest get
     * copies, so that none sees what another has changed.
     */
    private void connect(Outlet outlet) {
        List<NodeDraft> owners = new ArrayList<>();
        for (Edge edge : outlet.edges()) {
            OperatorKind.Takes takes = edge.target.operator.takes();
            if (takes == OperatorKind.Takes.OWN_OBJECTS) {
                owners.add(edge.target);
            } else if (takes != OperatorKind.Takes.NOTHING
                    || !outlet.producer().consumers.contains(edge.target)) {
                outlet.producer().consumers.add(edge.target);
            }
        }
        Step step = outlet.source().step();
        for (int i = 0; i < owners.size(); i++) {
            NodeDraft consumer = owners.get(i);
            boolean last = i == owners.size() - 1;
            if ((!last || outlet.reused()) && step.types().mayChange()) {
                consumer = new NodeDraft(last ? OperatorKind.COPY : OperatorKind.COPY_FOR_BRANCH, step).into(consumer);
                drafts.get(outlet.source().id()).add(0, consumer);
            }
            outlet.producer().consumers.add(consumer);
        }
    }
}
