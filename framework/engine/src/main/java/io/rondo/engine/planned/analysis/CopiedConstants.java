package io.rondo.engine.planned.analysis;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.codec.DataType;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.engine.recorded.graph.StepTypes;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Refuses a plan that compares a record with a constant by {@code ==} after a shuffle or a join, through which the
 * constant itself may have come. What arrives there is a copy, so the comparison would silently be false.
 *
 * <p>In a fold it is only a warning, since there the comparison is often a harmless shortcut, as in
 * {@code if (other == ZERO) return this}.
 */
public final class CopiedConstants {
    private CopiedConstants() {}

    public static void refuse(JobPlan plan, PlanEffects effects) {
        // For each step, the constants that may be among its records, and whether as copies.
        Map<Integer, Map<Constant, Boolean>> leaving = new HashMap<>();
        for (Step step : plan.neededSteps()) {
            Map<Constant, Boolean> copied = new HashMap<>();
            boolean moves = step.action().movesRecords() || step.form() instanceof Form.Numbering;
            for (int input : step.inputs()) {
                leaving.get(input)
                        .forEach((constant, isCopy) -> copied.merge(constant, isCopy || moves, Boolean::logicalOr));
            }
            for (Constant constant : effects.of(step).constantsCompared()) {
                if (copied.getOrDefault(constant, false) && !isOfProtobuf(constant.type())) {
                    report(step, constant);
                }
            }
            effects.of(step).constantsPassed().forEach(constant -> copied.putIfAbsent(constant, false));
            if (step.form() instanceof Form.Filter || step.form() instanceof Form.Start) {
                // A filter or an aggregate that looks for a constant does so to leave it out.
                copied.keySet().removeAll(effects.of(step).constantsCompared());
            }
            copied.keySet().removeIf(constant -> !mayHold(step.types(), constant.type()));
            leaving.put(step.id(), copied);
        }
    }

    private static boolean mayHold(StepTypes types, Class<?> record) {
        Class<?> keys = StepTypes.known(types.keys()).map(DataType::type).orElse(null);
        return (keys != null && mayHold(keys, record, new HashSet<>()))
                || mayHold(types.valueClass(), record, new HashSet<>());
    }

    private static boolean mayHold(Class<?> type, Class<?> record, Set<Class<?>> seen) {
        if (type.isRecord() && seen.add(type)) {
            for (RecordComponent component : type.getRecordComponents()) {
                if (mayHold(component.getType(), record, seen)) {
                    return true;
                }
            }
        }
        return type.isAssignableFrom(record);
    }

    /** Its generated code compares each message with the default instance, only to save a copy. */
    private static boolean isOfProtobuf(Class<?> type) {
        return type.getSuperclass() != null
                && type.getSuperclass().getPackageName().equals("com.google.protobuf");
    }

    private static void report(Step step, Constant constant) {
        String remedy = constant instanceof Constant.InField ? "Write " + constant.name() + ".equals(…)" : "Use equals";
        remedy += constant.type().isRecord() ? "" : ", in a class that has its own equals";
        String message = step.shown() + " compares a " + constant.type().getName() + " with " + constant.name()
                + " by == or !=, after a shuffle or join that has made copies of the records. " + remedy
                + ", or compare before that step.";
        if (step.folds()) {
            Warnings.give(message);
        } else {
            Warnings.refuse(Finding.IGNORED_COMPARISON, message);
        }
    }
}
