package io.rondo.engine.planned.job;

import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Partitioner;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.analysis.Effects;
import io.rondo.engine.planned.analysis.Effects.Effect;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.stage.JobSizes;
import io.rondo.engine.planned.stage.ObjectStep;
import io.rondo.engine.recorded.InputSplit;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.OutputPlan;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Finds the steps that could see where a task begins and ends, such as a mapper that skips its first line. Their tasks
 * are <em>fixed</em>: splits have the full split size, and reducers follow {@link ReducerCount#orForState}. Only the
 * tasks of the other steps are fitted to the machine.
 *
 * <p>A step is stateless if its author declares so and it is not seen to change a static field. It is also stateless if
 * {@link PlanEffects#withCallbacks} is certain of it and its class has no field that may change, no {@code setup} and no
 * {@code cleanup}. Any other step is assumed to keep state. The steps that lead to it get fixed tasks too: it may run in
 * their tasks, and their number decides the order in which its values arrive.
 *
 * <p>For one thread.
 */
public final class StatefulSteps {
    /**
     * Whether a step that runs the user's code is stateless.
     *
     * @param reason for people, as a clause
     * @param declarable whether {@code stateless()} after the step would make it stateless
     */
    public record Statefulness(Step step, boolean stateless, String reason, boolean declarable) {}

    private final JobPlan plan;
    private final PlanEffects effects;
    private final List<Statefulness> statefulness = new ArrayList<>();
    private final BitSet fixedSteps = new BitSet();
    private final BitSet fixedInputs = new BitSet();

    public StatefulSteps(JobPlan plan) {
        this.plan = plan;
        this.effects = new PlanEffects(plan);
        List<Step> needed = plan.neededSteps();
        boolean sharedStateChanges = needed.stream()
                .anyMatch(step -> effects.of(step).changesSharedState()
                        || effects.withCallbacks(step).changesSharedState());
        for (Step step : needed) {
            Optional<String> state = stateOf(step, sharedStateChanges);
            if (state.isPresent()) {
                boolean declarable = step.state() == StateScope.UNDECLARED
                        && seenToChange(step).isEmpty();
                statefulness.add(new Statefulness(step, false, state.get(), declarable));
                fixedSteps.or(plan.leadingTo(step.id()));
            } else if (step.state() == StateScope.STATELESS) {
                statefulness.add(new Statefulness(step, true, "the program declares it", false));
            } else if (effects.of(step).callsUser()) {
                statefulness.add(new Statefulness(step, true, "the code keeps nothing", false));
            }
        }
        for (Step step : needed) {
            if (step.action() instanceof Action.Read read && fixesTasksOf(step)) {
                fixedInputs.set(read.input());
            }
        }
    }

    JobPlan plan() {
        return plan;
    }

    PlanEffects effects() {
        return effects;
    }

    /** In the order of the steps. */
    List<Statefulness> statefulness() {
        return List.copyOf(statefulness);
    }

    boolean fixesTasksOf(Step step) {
        return fixedSteps.get(step.id());
    }

    boolean fixesSplitsOf(int input) {
        return fixedInputs.get(input);
    }

    /** @param sharedStateChanges whether any step of the plan may change something that steps share */
    private Optional<String> stateOf(Step step, boolean sharedStateChanges) {
        if (step.state() == StateScope.STATELESS) {
            return seenToChange(step).map(what -> "it changes " + what);
        } else if (step.state() != StateScope.UNDECLARED) {
            return Optional.of("it is declared " + step.state().method());
        }
        Effects own = effects.withCallbacks(step);
        Optional<String> changed = seenToChange(step);
        if (changed.isPresent()) {
            return Optional.of("it changes " + changed.get());
        } else if (own.may(Effect.READ_COUNTER)) {
            return Optional.of("it reads a counter of its task");
        } else if (step.form() instanceof Form.Pipe) {
            return Optional.of("each task starts its command once");
        } else if (step.action() instanceof Action.Gather gather
                && gather.format().partitions() == 0
                && own.functions().stream().anyMatch(Partitioner.class::isInstance)) {
            return Optional.of("its partitioner sees the number of tasks");
        }
        for (Class<?> type : own.mappersAndReducers()) {
            // Effects has seen the fields of an instance that the program has made.
            boolean isGiven = own.functions().stream().anyMatch(type::isInstance);
            Optional<String> state = stateIn(type, !isGiven);
            if (state.isPresent()) {
                return state;
            }
        }
        if (own.useOfTask().isPresent()) {
            return own.useOfTask();
        } else if (own.may(Effect.HOLD_BUFFER)) {
            return Optional.of("it keeps a ByteView or a codec, which may change");
        } else if (own.shared().isPresent() && sharedStateChanges) {
            return Optional.of(
                    "it uses " + own.shared().get() + (own.isCertain() ? "" : ", and Rondo cannot read all its code"));
        }
        return readerOrWriterOf(step)
                .map(Object::getClass)
                .filter(type -> !type.getName().startsWith("io.rondo."))
                .map(type -> "each task opens " + type.getName() + " anew");
    }

    /** What all threads of the step would share and change, such as "the static field Find.brands". */
    private Optional<String> seenToChange(Step step) {
        if (effects.withCallbacks(step).may(Effect.RACE_ON_SHARED_OBJECT)) {
            return Optional.of("an object of TaskContext.shared that is not thread-safe");
        }
        List<String> names = effects.withCallbacks(step).staticFieldsSeenToChange().stream()
                .map(Members::nameOf)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("the static field" + (names.size() > 1 ? "s " : " ") + String.join(", ", names));
    }

    /** What the class of a mapper or reducer shows of state. */
    private static Optional<String> stateIn(Class<?> type, boolean withFields) {
        try {
            if (overrides(type, "cleanup", Emitter.class)) {
                return Optional.of(nameOf(type) + " has a cleanup");
            } else if (overrides(type, "setup", TaskContext.class)) {
                return Optional.of(nameOf(type) + " has a setup");
            }
            for (Class<?> owner = type; withFields && owner != null; owner = owner.getSuperclass()) {
                for (Field field : owner.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers()) && !isConstant(field)) {
                        return Optional.of("the field " + Members.nameOf(field) + " may change");
                    }
                }
            }
            return Optional.empty();
        } catch (NoSuchMethodException | RuntimeException | LinkageError onlyInTasks) {
            return Optional.of("Rondo cannot read the class " + type.getName());
        }
    }

    private static boolean overrides(Class<?> type, String method, Class<?> parameter) throws NoSuchMethodException {
        Class<?> declaring = type.getMethod(method, parameter).getDeclaringClass();
        return declaring != Mapper.class && declaring != Reducer.class;
    }

    private static boolean isConstant(Field field) {
        return Modifier.isFinal(field.getModifiers())
                && (KnownClasses.isConstant(field.getType()) || KnownClasses.isLibraryLogger(field.getType()));
    }

    private static String nameOf(Class<?> type) {
        return type.isAnonymousClass() ? type.getName() : type.getSimpleName();
    }

    /** The format or sink that a step opens. A source cuts its own splits, whatever the machine is. */
    private Optional<Object> readerOrWriterOf(Step step) {
        if (step.action() instanceof Action.Read read) {
            return plan.inputs().get(read.input()).files().map(files -> files.format());
        } else if (step.action() instanceof Action.Write write) {
            OutputPlan<?, ?> output = plan.outputs().get(write.output());
            return output.files().<Object>map(files -> files.format()).or(() -> Optional.of(output.destination()));
        }
        return Optional.empty();
    }

    /** Gives a notice for each call whose {@code stateless()} does not hold. */
    void noteOverruledDeclarations() {
        statefulness.stream()
                .filter(verdict -> !verdict.stateless() && verdict.step().state() == StateScope.STATELESS)
                .map(
                        verdict -> verdict.step().shown() + " is declared stateless, but " + verdict.reason()
                                + ". So it runs as a step with state, on one thread of each task. Its results can still be wrong, since tasks run side by side in one process."
                                + " Keep what changes in a field of a Mapper or Reducer, and use TaskContext.shared only for what is read.")
                .distinct()
                .forEach(Warnings::notice);
    }

    /** Gives a notice for each mapper or reducer with state whose tasks would be more or fewer on another machine. */
    void noteReducersThatFollowSlots(List<List<InputSplit>> splits, ReducerCount reducers, JobSizes sizes) {
        for (Statefulness verdict : statefulness) {
            Step step = verdict.step();
            if (verdict.stateless()
                    || step.state() != StateScope.UNDECLARED
                    || effects.of(step).mappersAndReducers().isEmpty()) {
                continue;
            }
            Step head = step;
            while (!head.action().movesRecords() && !head.inputs().isEmpty()) {
                head = plan.input(head, 0);
            }
            if (head.action() instanceof Action.Gather gather
                    && gather.format().partitions() == 0
                    && !ObjectStep.isAlone(head.id(), sizes.objectSteps())
                    && !FewerTasks.sortsSmallResult(
                            plan, head, sizes.steps().get(head.id()).bytes())
                    && reducers.followsSlots(bytesLeadingTo(head, splits))) {
                Warnings.notice(step.shown() + " may keep state, since " + verdict.reason()
                        + ", and the number of its tasks follows this machine's processors. If its result depends on that number, choose one with .reducers(n). Otherwise add .perTask() after the step"
                        + (verdict.declarable() ? ", or .stateless() if it keeps nothing." : "."));
            }
        }
    }

    private long bytesLeadingTo(Step step, List<List<InputSplit>> splits) {
        long bytes = 0;
        for (int id : plan.leadingTo(step.id()).stream().toArray()) {
            if (plan.steps().get(id).action() instanceof Action.Read read) {
                bytes += ReducerCount.bytes(splits.get(read.input()));
            }
        }
        return bytes;
    }
}
