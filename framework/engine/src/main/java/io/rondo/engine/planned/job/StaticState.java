package io.rondo.engine.planned.job;

import io.rondo.engine.data.codec.ImmutableTypes;
import io.rondo.engine.planned.analysis.code.Members;
import io.rondo.engine.planned.physical.PhysicalPlan;
import io.rondo.engine.planned.stage.StateRule;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** The static fields in which steps keep state. Their names travel to the tasks as an internal setting of the job. */
public final class StaticState {
    private static final String SETTING = "rondo.static-state";

    private StaticState() {}

    static void addTo(Map<String, String> settings, StateRule rule) {
        List<String> entries = new ArrayList<>();
        rule.staticState()
                .forEach((step, fields) -> fields.forEach(field ->
                        entries.add(step + ":" + field.getDeclaringClass().getName() + ":" + field.getName())));
        if (!entries.isEmpty()) {
            settings.put(SETTING, String.join(",", entries.stream().sorted().toList()));
        }
    }

    /**
     * What the fields of a task that begins with this node hold now, by their names for people. A value is present only if it is
     * so plain that equal values mean equal state.
     */
    public static Map<String, Optional<String>> valuesFrom(
            int head, PhysicalPlan plan, Map<String, String> settings, ClassLoader classes) {
        Map<String, Optional<String>> values = new HashMap<>();
        String entries = settings.get(SETTING);
        for (String entry : entries == null ? List.<String>of() : List.of(entries.split(",", -1))) {
            String[] parts = entry.split(":", -1);
            int step = Integer.parseInt(parts[0]);
            if (plan.reachedFrom(List.of(head), node -> true).stream().anyMatch(node -> node.step() == step)) {
                try {
                    Field field = Class.forName(parts[1], false, classes).getDeclaredField(parts[2]);
                    values.put(Members.nameOf(field), plain(Members.valueOf(field, null)));
                } catch (ReflectiveOperationException | RuntimeException unreadable) {
                    values.put(parts[1] + "." + parts[2], Optional.empty());
                }
            }
        }
        return values;
    }

    private static Optional<String> plain(Object value) {
        if (value instanceof AtomicReference<?> reference) {
            return plain(reference.get());
        } else if (value == null) {
            return Optional.of("null");
        } else if ((value instanceof Collection<?> elements && elements.isEmpty())
                || (value instanceof Map<?, ?> map && map.isEmpty())) {
            return Optional.of("empty");
        } else if (ImmutableTypes.isImmutable(value)
                || value instanceof Number
                || value instanceof AtomicBoolean
                || value instanceof CharSequence) {
            return Optional.of("=" + value);
        }
        return Optional.empty();
    }
}
