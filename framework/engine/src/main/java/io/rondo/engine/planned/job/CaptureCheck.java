package io.rondo.engine.planned.job;

import io.rondo.api.Program;
import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.planned.analysis.CapturedValues;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.analysis.TaskCode;
import io.rondo.engine.planned.analysis.ValueSlot;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Compares the definitions of one job in a process with the client's {@link Captures}. Static fields, and objects that definitions
 * share, are compared only with the first definition from a class loader, since no step has run before it. The program's code is read
 * only at a difference, to tell whether the value is more than logged. Thread-safe.
 */
public final class CaptureCheck {
    private static final String ADVICE =
            " Each task runs define and the classes' initialisers again, and does not run main."
                    + " Take the time from plan.startTime(), give a random value a fixed seed, sort what comes from a Set.of or Map.of,"
                    + " and pass anything else as an argument.";

    private final Captures client;

    /** The identities of the objects of each loader's first definition. Guarded by this object, as {@link #matters} is. */
    private final Map<ClassLoader, Set<Integer>> firsts = new WeakHashMap<>();

    /** By the names of the slots that have differed. */
    private final Map<String, Boolean> matters = new HashMap<>();

    public CaptureCheck(Captures client) {
        this.client = client;
    }

    /** For tasks that have the client's classes, and may have its program. */
    public CaptureCheck(Captures.Taken client, ClassLoader classes) {
        this(client.captures());
        firsts.put(classes, client.identities());
    }

    /** Refuses a definition with other values, as {@link Finding#DEFINE_DIFFERS}. To be called before any of its functions. */
    public void require(Program program, JobPlan plan, ClassLoader classes) {
        if (client.digests().isEmpty()) {
            return;
        }
        Set<Integer> shared;
        synchronized (this) {
            shared = firsts.get(classes);
            if (shared == null) {
                CapturedValues first = ofSteps(program, plan, Set.of());
                client.statics().forEach(field -> addStatic(first, field, classes));
                compare(first, program, plan);
                firsts.put(classes, first.identities());
                return;
            }
        }
        compare(ofSteps(program, plan, shared), program, plan);
    }

    private static CapturedValues ofSteps(Program program, JobPlan plan, Set<Integer> shared) {
        CapturedValues values = new CapturedValues(program, shared);
        for (Step step : plan.steps()) {
            values.addStep(plan, step);
        }
        return values;
    }

    private static void addStatic(CapturedValues values, Captures.StaticField field, ClassLoader classes) {
        try {
            Class<?> type = Class.forName(field.type(), false, classes);
            if (Captures.identityOf(type) != field.identity()) {
                values.addStatic(field.slot(), type.getDeclaredField(field.name()));
            }
        } catch (ReflectiveOperationException | LinkageError missing) {
            // A step fails with its own message if it gets there.
        }
    }

    private void compare(CapturedValues values, Program program, JobPlan plan) {
        List<ValueSlot> different = new ArrayList<>();
        for (Map.Entry<String, ValueSlot> slot : values.slots().entrySet()) {
            Long ofClient = client.digests().get(slot.getKey());
            if (ofClient != null && ofClient != client.digestOf(slot.getValue())) {
                different.add(slot.getValue());
            }
        }
        TaskCode code = different.isEmpty() ? null : new TaskCode(program, new PlanEffects(plan));
        for (ValueSlot slot : different) {
            if (!followsFromElements(slot, different) && matters(slot, code)) {
                Warnings.refuse(
                        Finding.DEFINE_DIFFERS,
                        client.places().get(slot.name().split("/", 2)[0]) + " uses " + slot.shown()
                                + ", which is not the same in a task as at the submitter." + ADVICE);
                return;
            }
        }
    }

    /** The hash of a list's order differs with any of its elements. */
    private static boolean followsFromElements(ValueSlot order, List<ValueSlot> different) {
        return order.orderOf() != null
                && different.stream()
                        .anyMatch(other ->
                                other.orderOf() == null && (other.name() + "/").startsWith(order.orderOf() + "/"));
    }

    private synchronized boolean matters(ValueSlot slot, TaskCode code) {
        return matters.computeIfAbsent(slot.name(), first -> slot.matters(code));
    }
}
