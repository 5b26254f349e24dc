package io.rondo.engine.planned.stage;

import io.rondo.api.Combiner;
import io.rondo.api.Mapper;
import io.rondo.api.Partitioner;
import io.rondo.api.Reducer;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.analysis.Effects;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.state.RunningCounts;
import io.rondo.engine.planned.analysis.state.StateUse;
import io.rondo.engine.planned.classloading.Organisations;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * State belongs to a task unless its step is sequential. A step is sequential if the program declares it, or if it uses
 * one of the idioms that the manual lists. Any other state that a result depends on gets a warning.
 */
final class StateRule {
    private final PlanEffects effects;
    private final BiPredicate<Step, Step> inOneTask;
    private final List<StateUse> uses;
    private final Set<String> said = new HashSet<>();

    /** The functions of declared steps that a later call has recorded again, as {@code reducers} does with a sort. */
    private final Set<Object> perTask = Collections.newSetFromMap(new IdentityHashMap<>());

    /** @param inOneTask whether the first step hands its objects on to the second, or is that step */
    StateRule(JobPlan plan, PlanEffects effects, List<Step> needed, BiPredicate<Step, Step> inOneTask) {
        this.effects = effects;
        this.inOneTask = inOneTask;
        boolean changes = false;
        for (Step step : needed) {
            changes |= effects.of(step).leavesTrace() && !functionsOf(step).isEmpty();
        }
        this.uses = changes ? StateUse.of(needed, this::functionsOf) : List.of();
        for (Step step : plan.steps()) {
            if (step.state().allowsCopies() && !plan.needed().get(step.id())) {
                perTask.addAll(effects.of(step).functions());
            }
        }
    }

    /** The step that finishes an aggregate has the same functions as the one that starts it. */
    private List<Object> functionsOf(Step step) {
        if (effects.of(step).shared().isEmpty() || Layouts.isStart(step)) {
            return List.of();
        }
        return effects.of(step).functions().stream()
                .filter(function -> !(function instanceof Partitioner))
                .filter(function ->
                        function.getClass().isHidden() || !(function instanceof Mapper || function instanceof Reducer))
                .toList();
    }

    /** Gives the step's warnings and notices, and returns why it is sequential, if it is. */
    Optional<String> apply(Step step) {
        if (step.state().allowsCopies()) {
            return Optional.empty();
        }
        if (step.state() == StateScope.UNDECLARED) {
            noteStaticFields(step);
        }
        List<StateUse> own = new ArrayList<>();
        boolean hasIdiom = false;
        for (StateUse use : uses) {
            if (use.step().id() == step.id() && !perTask.contains(use.function())) {
                own.add(use);
                hasIdiom |= hasIdiom(use);
            }
        }
        if (!hasIdiom && effects.of(step).leavesTrace() && ObjectSteps.mayCount(step)) {
            boolean onlyLogs = !own.isEmpty() && own.stream().allMatch(use -> use.onlyLogsItsState(uses));
            hasIdiom = RunningCounts.occurIn(step.functions().toArray(), !onlyLogs);
        }
        boolean declared = step.state() == StateScope.SEQUENTIAL;
        for (StateUse use : own) {
            report(use, (declared || hasIdiom) && isDirect(use));
        }
        return declared || hasIdiom
                ? Optional.of(step.shown() + (declared ? " is declared sequential" : " depends on the records before"))
                : Optional.empty();
    }

    /** {@link StateUse} does not read mappers and reducers, whose authors may expect a JVM for each task. */
    private void noteStaticFields(Step step) {
        Effects own = effects.of(step);
        for (Class<?> type : own.mappersAndReducers()) {
            List<String> fields = own.staticFieldsThatMayChange().stream()
                    .filter(field -> Organisations.of(field.getDeclaringClass().getName())
                            .equals(Organisations.of(type.getName())))
                    .map(Members::nameOf)
                    .toList();
            if (!fields.isEmpty() && said.add("static " + fields)) {
                Warnings.notice(
                        step.shown() + " uses the static field" + (fields.size() > 1 ? "s " : " ")
                                + String.join(", ", fields)
                                + ". Tasks in one process share static fields, and those in other processes have their own. Use an instance field for what changes or is not thread-safe, or add .perTask() after the step to accept that.");
            }
        }
    }

    private boolean hasIdiom(StateUse use) {
        return ObjectSteps.mayCount(use.step())
                && isDirect(use)
                && (idiomIn(use.inResult(), use).isPresent()
                        || idiomIn(use.inSideEffects(), use).isPresent());
    }

    private Optional<StateUse.State> idiomIn(List<StateUse.State> states, StateUse use) {
        return states.stream()
                .filter(state -> state.kind() == StateUse.Kind.IDIOM
                        && !state.writer().step().state().allowsCopies()
                        && inOneTask.test(state.writer().step(), use.step()))
                .findFirst();
    }

    /** The functions of an aggregate, a fold or an order also run before their step's shuffle. */
    private static boolean isDirect(StateUse use) {
        return !(use.function() instanceof Combiner)
                && RunningCounts.leadsTo(use.step().functions().toArray(), use.function());
    }

    private void report(StateUse use, boolean isSequential) {
        Step step = use.step();
        Optional<String> doubt = use.unreadable()
                .map(code -> "cannot read " + code)
                .or(() -> idiomIn(use.inPossibleSideEffects(), use)
                        .map(state -> "cannot tell whether each task may decide a call or a failure by its own copy of "
                                + state.name()));
        for (StateUse.State state : use.inResult()) {
            Step writer = state.writer().step();
            if (state.kind() == StateUse.Kind.UNKNOWN) {
                doubt = Optional.of("cannot tell whether " + state.name() + " only saves work");
            } else if (writer.state().allowsCopies() && !isSequential) {
                continue;
            } else if (!isSequential
                    && (writer.state() != StateScope.SEQUENTIAL || !isDirect(use) || !inOneTask.test(writer, step))) {
                warn(
                        step,
                        "depends on " + state.name()
                                + ", which changes from record to record. Each task or process has its own, so the result may change with the size of the input. "
                                + advice(use));
            } else if (step.state() == StateScope.UNDECLARED && !isTogether(use, state.writer())) {
                warn(
                        step,
                        "depends on " + state.name() + ", which " + writer.shown()
                                + " changes too, perhaps in another task with its own copy. Use it in one step, as after a union. If each step may have its own, add .sequential() or .perTask() after each.");
            }
        }
        if (!isSequential && use.race().isPresent()) {
            warn(
                    step,
                    "uses " + use.race().get()
                            + ", which is static and not thread-safe, and tasks share a process. Create it in define, so that each task has its own. Or add .sequential() after the step, or .perTask() if each task has its own JVM.");
        }
        if (!isSequential && doubt.isPresent() && said.add("unread " + step.shown())) {
            Warnings.notice(
                    step.shown() + " was not checked for state, since Rondo " + doubt.get() + ". " + advice(use));
        }
    }

    private boolean isTogether(StateUse one, StateUse other) {
        return inOneTask.test(one.step(), other.step()) || inOneTask.test(other.step(), one.step());
    }

    private static String advice(StateUse use) {
        return (isDirect(use) && use.step().canBeSequential()
                        ? "Add .sequential() after the step"
                        : "Move the state into a map with .sequential()")
                + " to give one task all records in their order, or add .perTask() if each task may have its own state.";
    }

    private void warn(Step step, String problem) {
        String message = step.shown() + " " + problem;
        if (said.add(message)) {
            Warnings.give(message);
        }
    }
}
