package io.rondo.testing.jqwik;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Seeds every property from {@code -Drondo.seed}, like the other random tests. jqwik has no setting for that, and finds
 * this hook as a service. Without the system property it chooses a fresh seed, and reports it with a failure.
 */
public final class PropertySeed implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        Long seed = Long.getLong("rondo.seed");
        if (seed != null && context.attributes().seed().isEmpty()) {
            context.attributes().setSeed(seed.toString());
        }
        return property.execute();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
