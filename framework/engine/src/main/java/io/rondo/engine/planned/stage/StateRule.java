package io.rondo.engine.planned.stage;

import io.rondo.api.Combiner;
import io.rondo.api.Partitioner;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.analysis.Effects;
import io.rondo.engine.planned.analysis.Effects.Effect;
import io.rondo.engine.planned.analysis.LambdaBody;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.analysis.TaskState;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.analysis.state.StateUse;
import io.rondo.engine.planned.analysis.state.StateUse.State;
import io.rondo.engine.recorded.Combining;
import io.rondo.engine.recorded.RawSteps;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides what each step needs so that the state on which its results depend is never cut and never raced. {@link StateUse}
 * finds that state, and its place gives the {@link Need}. A step whose need cannot be met is refused.
 *
 * <p>{@code perTask()} and {@code stateless()} accept a copy of the state in each task. They do not cover a static field
 * that is seen to change, since a task has no copy of its own.
 */
public final class StateRule {
    public enum Need {
        /** One task sees all records in their order: for state in a function or a static field, and for a limit on a rate. */
        ONE_TASK,
        /** The shuffle before a reducer with state has one partition. */
        ONE_REDUCER,
        /** Each task reads one whole file: for a mapper whose state decides what {@code map} emits. */
        WHOLE_FILES,
        /** No task reads several files: for a declared mapper that asks for its input in {@code setup}. */
        ONE_FILE,
        /** Its tasks take turns in each process: for a static scratch object. */
        TURNS
    }

    /**
     * @param cause for people, as what follows the step's name in a sentence, such as {@code depends on the field Sales.last}
     * @param isCertain whether it rests on evidence, and not on a doubt
     * @param isStatic whether a static field is the cause, so that a declaration may not lift it
     */
    public record Limit(Step step, Need need, String cause, boolean isCertain, boolean isStatic) {}

    private final JobPlan plan;
    private final PlanEffects effects;
    private final List<StateUse> uses;
    private final List<Limit> limits = new ArrayList<>();
    private final Map<Integer, Set<Field>> scratch = new HashMap<>();
    private final Map<Integer, Set<Field>> staticState = new TreeMap<>();
    private final Set<String> said = new HashSet<>();

    /** The functions of declared steps that a later call has recorded again, as {@code reducers} does with a sort. */
    private final Set<Object> perTask = Collections.newSetFromMap(new IdentityHashMap<>());

    public StateRule(JobPlan plan, PlanEffects effects) {
        this.plan = plan;
        this.effects = effects;
        List<Step> needed = plan.neededSteps();
        boolean changes = false;
        for (Step step : needed) {
            changes |= effects.of(step).changesSharedState() && !hasOwnStaticFields(step);
        }
        boolean sharedChanges = changes;
        this.uses = StateUse.of(needed, step -> functionsOf(step, sharedChanges));
        for (Step step : plan.steps()) {
            if (step.state().allowsCopies() && !plan.needed().get(step.id())) {
                perTask.addAll(effects.of(step).functions());
            }
        }
        needed.forEach(this::findScratch);
        for (Step step : needed) {
            if (step.state() == StateScope.SEQUENTIAL) {
                add(new Limit(step, Need.ONE_TASK, "is declared sequential", true, false));
            } else if (step.limitsItsRate()) {
                // A rate that is divided among tasks goes unused while some wait for a slot.
                add(new Limit(step, Need.ONE_TASK, "limits its calls per second", true, false));
            }
        }
        uses.forEach(this::judge);
        limits.sort(Comparator.comparing((Limit limit) -> limit.step().id()).thenComparing(Limit::need));
    }

    JobPlan plan() {
        return plan;
    }

    PlanEffects effects() {
        return effects;
    }

    /** In the order of the steps, and for each step in that of the needs. */
    public List<Limit> limits() {
        return Collections.unmodifiableList(limits);
    }

    /** By the ids of steps, the static fields in which they certainly keep state that no declaration covers. */
    public Map<Integer, Set<Field>> staticState() {
        return Collections.unmodifiableMap(staticState);
    }

    public boolean needs(Step step, Need need) {
        return limits.stream().anyMatch(limit -> limit.step().id() == step.id() && limit.need() == need);
    }

    /** The reads and shuffles with which the tasks of a step begin. */
    public List<Step> headsOf(Step step) {
        return ObjectSteps.sameTask(plan, step, any -> true).stream()
                .mapToObj(plan.steps()::get)
                .filter(earlier ->
                        earlier.inputs().isEmpty() || earlier.action().movesRecords())
                .toList();
    }

    private boolean hasOwnStaticFields(Step step) {
        for (Class<?> type : effects.of(step).mappersAndReducers()) {
            if (RawSteps.WithOwnStaticFields.class.isAssignableFrom(type)) {
                return true;
            }
        }
        return false;
    }

    /** Those worth reading. The step that finishes an aggregate has the same functions as the one that starts it. */
    private List<Object> functionsOf(Step step, boolean sharedChanges) {
        Effects own = effects.of(step);
        if (!own.callsUser() || Layouts.isStart(step) || hasOwnStaticFields(step)) {
            return List.of();
        }
        boolean mayKeep = (sharedChanges && own.shared().isPresent()) || own.may(Effect.READ_COUNTER);
        List<Object> functions = new ArrayList<>();
        for (Object function : own.functions()) {
            boolean hasLifeCycle = own.mappersAndReducers().contains(function.getClass());
            if (!(function instanceof Partitioner)
                    && (mayKeep || (hasLifeCycle && mayKeep(step, function.getClass())))) {
                functions.add(function);
            }
        }
        for (Class<?> type : own.mappersAndReducers()) {
            if (own.functions().stream().noneMatch(type::isInstance) && (mayKeep || mayKeep(step, type))) {
                functions.add(type);
            }
        }
        return functions;
    }

    private boolean mayKeep(Step step, Class<?> mapperOrReducer) {
        return step.state().allowsCopies()
                ? effects.withCallbacks(step).may(Effect.SEEN_TO_ASK_FOR_INPUT)
                : TaskState.in(mapperOrReducer, true).isPresent();
    }

    private void findScratch(Step step) {
        if (hasOwnStaticFields(step)) {
            return;
        }
        Effects own = effects.withCallbacks(step);
        List<StateUse> ofStep = new ArrayList<>();
        for (StateUse use : uses) {
            // The functions of an aggregate are read at the step that finishes it.
            if (use.step().id() == step.id()
                    || (Layouts.isStart(step) && own.functions().stream().anyMatch(one -> one == use.function()))) {
                ofStep.add(use);
            }
        }
        Set<Field> fields = ofStep.isEmpty()
                ? own.staticFieldsSeenToChange()
                : StateUse.staticScratch(ofStep, own.staticFieldsSeenToChange());
        if (!fields.isEmpty()) {
            scratch.put(step.id(), fields);
            String names = fields.stream().map(Members::nameOf).collect(Collectors.joining(", "));
            takeTurns(step, "changes the static field" + (fields.size() > 1 ? "s " : " ") + names);
        } else if (own.may(Effect.RACE_ON_SHARED_OBJECT)) {
            takeTurns(step, "changes an object of TaskContext.shared that is not thread-safe");
        }
    }

    private void takeTurns(Step step, String cause) {
        if (step.form() instanceof Form.MapConcurrently concurrently
                && concurrently.calls().concurrency() > 1) {
            Warnings.refuse(
                    Finding.STATE_ACROSS_TASKS,
                    step.shown() + " " + cause + " on several threads at once. Make the object within the function,"
                            + " or use it in a synchronized block.");
        }
        add(new Limit(step, Need.TURNS, cause, true, true));
    }

    private void judge(StateUse use) {
        Step step = use.step();
        List<State> inResult = use.inResult();
        if (use.isMapperOrReducer()) {
            inResult.removeIf(state -> isAccepted(use, state));
            judgeLifeCycle(use, inResult);
            inResult.addAll(use.inCleanup());
            inResult.removeIf(state -> isOfInstance(use, state));
        } else if (fitsOneTask(use)) {
            for (State state : use.inSideEffects()) {
                if (!isAccepted(use, state)) {
                    giveOneTask(use, state);
                }
            }
            noteStatic(use, use.inChoiceOfEffects());
        }
        noteStatic(use, inResult);
        for (State state : inResult) {
            if (!isAccepted(use, state)) {
                requireOneTask(use, state);
            }
        }
        if (use.unreadable().isPresent()
                && !use.isMapperOrReducer()
                && step.state() == StateScope.UNDECLARED
                && !perTask.contains(use.function())
                && !needs(step, Need.ONE_TASK)
                && said.add(step.shown())) {
            Warnings.notice(step.shown() + " was not checked for state, since Rondo cannot read "
                    + use.unreadable().get() + ". " + advice(use));
        }
    }

    private void noteStatic(StateUse use, List<State> states) {
        for (State state : states) {
            if (state.isCertain() && !isAccepted(use, state)) {
                state.keptIn()
                        .get()
                        .ifPresent(field -> staticState
                                .computeIfAbsent(use.step().id(), first -> new LinkedHashSet<>())
                                .add(field));
            }
        }
    }

    /** Whether the state is in the fields of a mapper or reducer, which no other function changes. */
    private static boolean isOfInstance(StateUse use, State state) {
        return !state.isStatic() && state.writer().function() == use.function();
    }

    /** Whether the program has declared that each task may have its own. */
    private boolean isAccepted(StateUse use, State state) {
        return allowsCopies(use, state) || allowsCopies(state.writer(), state);
    }

    private boolean allowsCopies(StateUse use, State state) {
        Step step = use.step();
        return (step.state().allowsCopies() || perTask.contains(use.function()))
                && !(state.isStatic()
                        && (scratch.containsKey(step.id())
                                || !effects.withCallbacks(step)
                                        .staticFieldsSeenToChange()
                                        .isEmpty()));
    }

    /** Gives a mapper or reducer the tasks that it would have in Hadoop. */
    private void judgeLifeCycle(StateUse use, List<State> inResult) {
        Step step = use.step();
        boolean undeclared = step.state() == StateScope.UNDECLARED && !perTask.contains(use.function());
        Optional<State> state = inResult.stream()
                .filter(found -> undeclared && isOfInstance(use, found))
                .max(Comparator.comparing(State::isCertain));
        List<Step> heads = headsOf(step);
        if (step.hasMapperClass()) {
            boolean readsFiles = heads.stream()
                    .allMatch(head -> head.action() instanceof Action.Read read
                            && plan.inputs().get(read.input()).files().isPresent());
            if (use.asksForInputInSetup() && readsFiles) {
                Need need = undeclared ? Need.WHOLE_FILES : Need.ONE_FILE;
                add(new Limit(step, need, "asks for its input in setup", true, false));
            }
            state.ifPresent(found -> add(limit(step, readsFiles ? Need.WHOLE_FILES : Need.ONE_TASK, found)));
        } else if (undeclared
                && (state.isPresent() || use.emitsInCleanup())
                && !(step.action() instanceof Action.Each each && each.mapper() instanceof Combining)) {
            String cause = state.map(found -> "depends on " + found.name()).orElse("emits in cleanup");
            if (heads.size() != 1 || !(heads.get(0).action() instanceof Action.Gather shuffle)) {
                add(new Limit(step, Need.ONE_TASK, cause, true, false));
            } else if (shuffle.format().partitions() == 0) {
                add(new Limit(step, Need.ONE_REDUCER, cause, true, false));
            }
        }
    }

    private void requireOneTask(StateUse use, State state) {
        Step step = use.step();
        Step writer = state.writer().step();
        if (!fitsOneTask(use)) {
            refuse(
                    state,
                    step.shown() + " depends on " + state.name()
                            + ", which changes from record to record, but cannot run in one task. " + advice(use));
        } else if (!giveOneTask(use, state) && (step.state() != StateScope.SEQUENTIAL || state.isStatic())) {
            refuse(
                    state,
                    step.shown() + " depends on " + state.name() + ", which " + writer.shown()
                            + " changes in another task. Use it in one step, as after a union. If each step may have its own, "
                            + (state.isStatic()
                                    ? "keep it in a field that is not static."
                                    : "add .sequential() or .perTask() after each."));
        }
    }

    /** Returns whether that task also runs the step which changes the state. */
    private boolean giveOneTask(StateUse use, State state) {
        Step step = use.step();
        Step writer = state.writer().step();
        add(limit(step, Need.ONE_TASK, state));
        boolean together = ObjectSteps.sameTask(plan, step, any -> true).get(writer.id())
                || ObjectSteps.sameTask(plan, writer, any -> true).get(step.id());
        if (together && fitsOneTask(state.writer())) {
            add(new Limit(writer, Need.ONE_TASK, "changes " + state.name(), state.isCertain(), state.isStatic()));
        }
        return together;
    }

    private static Limit limit(Step step, Need need, State state) {
        String cause = (state.isCertain() ? "depends on " : "may depend on ") + state.name();
        return new Limit(step, need, cause, state.isCertain(), state.isStatic());
    }

    private void add(Limit limit) {
        if (!needs(limit.step(), limit.need())) {
            limits.add(limit);
        }
    }

    /** The functions of an aggregate, a fold or an order also run before their step's shuffle. */
    private static boolean fitsOneTask(StateUse use) {
        Step step = use.step();
        if (use.function() instanceof Combiner || !leadsTo(step.functions().toArray(), use.function())) {
            return false;
        } else if (step.action() instanceof Action.Gather gather) {
            return gather.reduces()
                    && (gather.format().partitioner().isEmpty()
                            || gather.format().partitions() <= 1);
        }
        return step.action() instanceof Action.Join || step.action() instanceof Action.Each;
    }

    /** Whether only arrays and the engine's lambdas lie between one of a step's objects and a function of the user. */
    private static boolean leadsTo(Object given, Object function) {
        if (given == null || given == function) {
            return given != null;
        } else if (given instanceof Object[] several) {
            return Arrays.stream(several).anyMatch(one -> leadsTo(one, function));
        }
        SerializedLambda lambda = KnownClasses.isOfRondo(given.getClass()) ? LambdaBody.serialized(given) : null;
        return lambda != null
                && IntStream.range(0, lambda.getCapturedArgCount())
                        .anyMatch(i -> leadsTo(lambda.getCapturedArg(i), function));
    }

    private static String advice(StateUse use) {
        return (fitsOneTask(use) && use.step().canBeSequential()
                        ? "Add .sequential() after the step"
                        : "Move the state into a map before it")
                + " to give one task all records in their order, or add .perTask() if each task may have its own state.";
    }

    /** What may be only a cache is no reason to stop a job. */
    private void refuse(State state, String message) {
        if (!said.add(message)) {
            return;
        } else if (state.isCertain()) {
            Warnings.refuse(Finding.STATE_ACROSS_TASKS, message);
        } else {
            Warnings.give(message.replaceFirst(" depends on ", " may depend on "));
        }
    }
}
