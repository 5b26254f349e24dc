package io.rondo.engine.planned.analysis;

import io.rondo.api.Function1;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.Ranges.Limit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the {@link Ranges} of the filters that follow a read, also behind maps and joins. It follows a row along each of its
 * {@link FunctionPaths}. A path on which a filter returns false is dropped. One that passes all filters, or comes to anything that is
 * not certain to be harmless, is an alternative with the limits that it has by then. So is a path on which the row's
 * constructor or a check may fail.
 */
public final class FilterRanges implements FunctionPaths.Doubts {
    private final Class<?> record;
    private final Set<List<Limit>> alternatives = new LinkedHashSet<>();

    /** Null for a filter on its own, as are the next two. */
    private final JobPlan plan;

    private final BitSet beforeFilters;
    private final CarriedValues carried;
    private final FunctionPaths paths;

    /** Why the widest alternative is one, and the number of its bounds. */
    private String obstacle = "";

    private long obstacleBounds = Long.MAX_VALUE;

    private FilterRanges(
            Class<?> record, JobPlan plan, BitSet beforeFilters, Moment moment, Predicate<NoNulls> isKnown) {
        this.record = record;
        this.plan = plan;
        this.beforeFilters = beforeFilters;
        this.paths = new FunctionPaths(record, plan, moment, NoNulls.asking(isKnown), this);
        this.carried = plan == null ? null : new CarriedValues(plan, moment);
    }

    /** The ranges of the filters before any join, for the task that reads one of a plan's inputs. */
    public static Ranges of(JobPlan plan, int input) {
        return search(plan, input, false, Moment.IN_TASK, any -> false).found();
    }

    /**
     * Ranges that hold in every task of the job, whenever it runs.
     *
     * @param isKnown is asked about the values of other inputs at which a function would throw if they were null
     */
    public static Ranges atSubmission(JobPlan plan, int input, Predicate<NoNulls> isKnown) {
        return search(plan, input, true, Moment.AT_SUBMISSION, isKnown).found();
    }

    /** The same, if filters behind a join rule out more rows than those before it. They may run in another task. */
    public static Optional<Ranges> behindJoins(JobPlan plan, int input, Predicate<NoNulls> isKnown) {
        if (beforeFilters(plan, true).equals(beforeFilters(plan, false))) {
            return Optional.empty();
        }
        return Optional.of(atSubmission(plan, input, isKnown))
                .filter(all -> !all.isAll()
                        && !all.equals(search(plan, input, false, Moment.AT_SUBMISSION, isKnown)
                                .found()));
    }

    /** Why the filters of an input rule out no row, as a clause. Empty if they do, or if it has no filter. */
    public static Optional<String> obstacle(JobPlan plan, int input, Predicate<NoNulls> isKnown) {
        FilterRanges search = search(plan, input, true, Moment.IN_TASK, isKnown);
        return Optional.of(search.obstacle)
                .filter(cause -> !cause.isEmpty() && search.found().isAll());
    }

    private static FilterRanges search(
            JobPlan plan, int input, boolean throughJoins, Moment moment, Predicate<NoNulls> isKnown) {
        List<Step> reads = plan.steps().stream()
                .filter(step -> step.action() instanceof Action.Read read && read.input() == input)
                .toList();
        BitSet beforeFilters = beforeFilters(plan, throughJoins);
        boolean filtered = reads.size() == 1 && beforeFilters.get(reads.get(0).id());
        var search = new FilterRanges(
                filtered ? reads.get(0).types().valueClass() : Object.class, plan, beforeFilters, moment, isKnown);
        if (!filtered) {
            search.alternatives.add(List.of());
        } else if (search.paths.construct()) {
            search.after(reads.get(0), Term.ROW, List.of());
        }
        return search;
    }

    /** The filters, and the steps whose records may come to one without a shuffle, or with none but those of joins. */
    private static BitSet beforeFilters(JobPlan plan, boolean throughJoins) {
        BitSet found = new BitSet();
        for (int id = plan.steps().size() - 1; id >= 0; id--) {
            Step step = plan.steps().get(id);
            if (step.action().movesRecords() && !(throughJoins && step.action() instanceof Action.Join)) {
                found.clear(id);
            } else if (found.get(id) || step.form() instanceof Form.Filter) {
                found.set(id);
                step.inputs().forEach(found::set);
            }
        }
        return found;
    }

    /** The ranges of one filter. */
    public static <R> Ranges of(Function1<R, Boolean> test, Class<R> record) {
        var search = new FilterRanges(record, null, null, Moment.IN_TASK, any -> false);
        if (search.paths.construct()) {
            search.paths.test("the filter", test, Term.ROW, true, List.of(), search.alternatives::add);
        }
        return search.found();
    }

    private Ranges found() {
        return alternatives.contains(List.of()) ? Ranges.ALL : Ranges.anyOf(alternatives);
    }

    @Override
    public void mayThrow(List<Limit> path) {
        alternatives.add(path);
    }

    /** Notes that the rows of a path must be read. */
    @Override
    public void unknown(List<Limit> path, String cause) {
        alternatives.add(path);
        long bounds = path.stream()
                .filter(limit -> limit.outcomes() != Ranges.NOT_NULL)
                .count();
        if (bounds < obstacleBounds) {
            obstacleBounds = bounds;
            obstacle = cause;
        }
    }

    /** @param value what the step leaves for the row */
    private void after(Step step, Term value, List<Limit> path) {
        for (Step next : plan.steps()) {
            for (int side = 0; side < next.inputs().size(); side++) {
                if (next.inputs().get(side) == step.id() && !(next.form() instanceof Form.Rejects)) {
                    into(next, side, value, path);
                }
            }
        }
    }

    private void into(Step step, int side, Term value, List<Limit> path) {
        Form form = step.form();
        boolean leadsOn = beforeFilters.get(step.id());
        if (form instanceof Form.Filter filter) {
            paths.test(step.shown(), filter.test(), value, true, path, passed -> after(step, value, passed));
        } else if (form instanceof Form.Check check) {
            paths.test(
                    step.shown(),
                    check.test(),
                    value,
                    false,
                    path,
                    failed -> unknown(failed, step.shown() + " may fail for any row"));
        } else if (leadsOn && form instanceof Form.KeyBy key) {
            if (value.equals(Term.ROW)
                    && Accessors.componentOf(key.function(), record).isPresent()) {
                after(step, value, path);
            } else {
                paths.call(
                        step.shown(),
                        key.function(),
                        List.of(value),
                        path,
                        (any, limits) -> after(step, value, limits));
            }
        } else if (!leadsOn
                || !carried.through(step, side, value, paths, path, (result, limits) -> after(step, result, limits))) {
            Step before = plan.input(step, side);
            unknown(
                    path,
                    before.form() instanceof Form.Filter
                            ? before.shown() + " accepts rows without comparing a column with a fixed bound"
                            : step.shown() + " takes the rows unfiltered");
        }
    }
}
