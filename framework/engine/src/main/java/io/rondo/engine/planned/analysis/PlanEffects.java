package io.rondo.engine.planned.analysis;

import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.planned.analysis.code.Callee;
import io.rondo.engine.planned.analysis.code.KnownClasses;
import io.rondo.engine.recorded.graph.Action;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.StateScope;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The {@link Effects} of each step of a plan, found when they are first asked for. For one thread. */
public final class PlanEffects {
    private final JobPlan plan;

    // By the ids of the steps.
    private final Map<Integer, ReachableCode> codes = new HashMap<>();
    private final Map<Integer, Effects> ofCalls = new HashMap<>();
    private final Map<Integer, Effects> withCallbacks = new HashMap<>();

    /** The classes of beans that only readers make, so that no value is of a subclass. */
    private final List<Class<?>> exactRows = new ArrayList<>();

    public PlanEffects(JobPlan plan) {
        this.plan = plan;
        for (Step step : plan.steps()) {
            Class<?> type = step.types().valueClass();
            if (step.action() instanceof Action.Read
                    && !type.isRecord()
                    && !KnownClasses.isOfJdk(type)
                    && plan.steps().stream().noneMatch(other -> mayMake(plan, other, type))) {
                exactRows.add(type);
            }
        }
    }

    private static boolean mayMake(JobPlan plan, Step step, Class<?> type) {
        if (!type.isAssignableFrom(step.types().valueClass())) {
            return false;
        } else if (step.action() instanceof Action.Read read) {
            return step.types().valueClass() != type
                    || !plan.inputs().get(read.input()).makesFreshRows();
        }
        return !step.functions().isEmpty() && !(step.form().keepsValues() || step.form() instanceof Form.Check);
    }

    /** The effects of what the step's functions call themselves. */
    public Effects of(Step step) {
        if (!codes.containsKey(step.id())) {
            ReachableCode code = new ReachableCode(exactRows);
            ofCalls.put(step.id(), code.followCalls(step.functions()));
            codes.put(step.id(), code);
        }
        return ofCalls.get(step.id());
    }

    /** The same with all that others may call on the objects that the step makes, reads, emits or looks up. */
    public Effects withCallbacks(Step step) {
        Effects own = of(step);
        if (!own.callsUser()) {
            return own;
        } else if (!withCallbacks.containsKey(step.id())) {
            withCallbacks.put(step.id(), codes.get(step.id()).followCallbacks(rowsOf(step), productsBefore(step)));
        }
        return withCallbacks.get(step.id());
    }

    /** The program's own methods that the steps may run. */
    List<Callee> ownMethods() {
        return plan.neededSteps().stream()
                .flatMap(step -> ownMethods(step).stream())
                .toList();
    }

    List<Callee> ownMethods(Step step) {
        withCallbacks(step);
        return codes.get(step.id()).ownMethods();
    }

    private List<DataType> rowsOf(Step step) {
        Stream<StepTypes> given = Stream.concat(step.inputs().stream(), step.lookups().stream())
                .map(id -> plan.steps().get(id).types());
        return Stream.concat(given, Stream.of(step.types()))
                .flatMap(types -> Stream.of(types.keys(), types.values()))
                .map(PlanEffects::declared)
                .toList();
    }

    private static DataType declared(Supplier<DataType> type) {
        try {
            return type.get();
        } catch (RuntimeException | LinkageError unknown) {
            return DataType.of(Object.class);
        }
    }

    /** A step that is declared stateless vouches for the objects that its libraries make. */
    private Products productsBefore(Step step) {
        Products products = new Products();
        for (int id : plan.leadingTo(step.id()).stream().toArray()) {
            Step earlier = plan.steps().get(id);
            if (earlier.action() instanceof Action.Read read) {
                products.incomplete |= !plan.inputs().get(read.input()).makesFreshRows() && hasOpenRows(earlier);
            } else if (id != step.id()) {
                products.incomplete |= !withCallbacks(earlier).isCertain() && earlier.state() != StateScope.STATELESS;
                products.addAll(codes.get(id).products());
            }
        }
        return products;
    }

    private boolean hasOpenRows(Step read) {
        try {
            TypeParts parts = new TypeParts();
            rowsOf(read).forEach(parts::add);
            return parts.openToAnyCode().isPresent();
        } catch (RuntimeException | LinkageError unknown) {
            return true;
        }
    }
}
