package io.rondo.engine.planned.job;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * Refuses a {@code limit} after a step that has thrown away the order of a sort, since it would take other records than the first.
 * Before an output or a {@code show}, a sort without another use gets a warning: it may be needless, or its order may have been meant.
 */
final class LostOrders {
    private static final Set<String> SORTS = Set.of("sortedBy", "sortedByDescending", "orderBy");
    private static final Set<String> SELECTIONS = Set.of("top", "bottom", "limit", "show");

    /**
     * The last order that a step's records were given.
     *
     * @param selects whether the sort has also chosen the records, so that it has a use without its order
     * @param lostAt null while the order holds
     * @param ofTies null, or the order that this sort has replaced. A stream would keep that among ties
     */
    private record Order(Step sort, boolean selects, Step lostAt, Order ofTies) {
        Order(Step sort, boolean selects, Step lostAt) {
            this(sort, selects, lostAt, null);
        }

        Order lost(Step step) {
            return lostAt == null ? new Order(sort, selects, step) : this;
        }
    }

    private final JobPlan plan;
    /** By the ids of the steps; null without an order. */
    private final Order[] orders;
    /** The sorts whose order reaches a step that can tell. */
    private final BitSet used = new BitSet();

    /** The orders that do not reach an output or a show. */
    private final List<Order> lostBeforeEnd = new ArrayList<>();

    /** The orders that a second sort has replaced before a limit. */
    private final List<Order> replacedBeforeLimit = new ArrayList<>();

    private LostOrders(JobPlan plan) {
        this.plan = plan;
        this.orders = new Order[plan.steps().size()];
    }

    static void check(JobPlan plan) {
        new LostOrders(plan).check();
    }

    private void check() {
        for (Step step : plan.neededSteps()) {
            if (!step.inputs().isEmpty()) {
                orders[step.id()] = after(step, before(step));
            }
        }
        for (Order order : replacedBeforeLimit) {
            if (!used.get(order.sort.id())) {
                Warnings.refuse(
                        Finding.LOST_ORDER,
                        "A second sort does not keep the order of " + order.sort.shown()
                                + " among ties, so limit would take any of them. Sort once, by both, with orderBy.");
            }
        }
        for (Order order : lostBeforeEnd) {
            if (!order.selects && !used.get(order.sort.id())) {
                Warnings.give(loss(order) + ", so its records come in any order. Sort after that step, or sort each"
                        + " group with groupBy(…).sortedBy(…).");
            }
        }
    }

    /** The order of the first input, or else that of another which was sorted for nothing but its order. */
    private Order before(Step step) {
        for (int input : step.inputs()) {
            Order order = orders[input];
            if (order != null && (input == step.inputs().get(0) || !order.selects)) {
                return order;
            }
        }
        return null;
    }

    private Order after(Step step, Order order) {
        Action action = step.action();
        if (action instanceof Action.Gather gather) {
            boolean replaces = order != null && !order.selects && order.lostAt == null;
            if (gather.format().totalOrder()) {
                return takesTasksInTurn(step)
                        ? inTurn(step, order)
                        : new Order(step, false, null, replaces ? order.lost(step) : null);
            } else if (SELECTIONS.contains(step.verb())
                    && gather.format().keys().fixedLength() == 0) {
                if (replaces && step.verb().equals("limit")) { // which does the work of the sort before it
                    replacedBeforeLimit.add(order.lost(step));
                }
                return new Order(step, true, null);
            }
        }
        if (order == null) {
            return null;
        } else if (action.isEnd() && !step.verb().equals("check") && order.lostAt != null) {
            lostBeforeEnd.add(order);
        } else if (order.lostAt == null && seesOrder(step)) {
            used.set(order.sort.id());
        } else if (groups(step)) {
            return order.selects ? null : new Order(order.sort, false, step);
        } else if (action instanceof Action.Join || step.verb().equals("distinct")) {
            return order.lost(step);
        } else if (action instanceof Action.Gather || action instanceof Action.Union) {
            return order.selects ? null : order.lost(step);
        }
        return order;
    }

    /** Whether a shuffle with a total order sorts only by the numbers of the tasks, as that of {@code limit} does. */
    private boolean takesTasksInTurn(Step step) {
        Step before = plan.steps().get(step.inputs().get(0));
        return !SORTS.contains(step.verb())
                && before.verb().equals(step.verb())
                && before.action() instanceof Action.Each each
                && each.code() == Action.Code.CHANGES_KEYS;
    }

    private Order inTurn(Step step, Order order) {
        if (order == null || !step.verb().equals("limit")) {
            return order;
        } else if (order.lostAt != null) {
            Warnings.refuse(
                    Finding.LOST_ORDER,
                    loss(order) + ", so " + step.shown()
                            + " would take any records instead of the first. Sort right before it.");
            return null;
        } else if (order.ofTies != null) {
            replacedBeforeLimit.add(order.ofTies);
        }
        used.set(order.sort.id());
        return new Order(step, true, null);
    }

    private static boolean seesOrder(Step step) {
        return step.action() instanceof Action.Write
                || step.verb().equals("rowNumber")
                || step.isUsersMapper()
                || step.form() instanceof Form.Pipe
                || step.form() instanceof Form.Print;
    }

    private static boolean groups(Step step) {
        return step.verb().equals("cogroup")
                || (step.action() instanceof Action.Gather gather
                        && !step.verb().equals("distinct")
                        && (gather.reduces() || gather.format().fold().isPresent()));
    }

    private static String loss(Order order) {
        return order.lostAt.shown() + " does not keep the order of " + order.sort.shown();
    }
}
