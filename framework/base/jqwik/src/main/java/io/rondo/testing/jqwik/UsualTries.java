package io.rondo.testing.jqwik;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Gives a costly property fewer tries. In {@code .ci/full} it has those of its {@code @Property}. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@AddLifecycleHook(UsualTries.Hook.class)
public @interface UsualTries {
    int value();

    /** Applies the annotation. */
    final class Hook implements AroundPropertyHook {
        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            if (!Boolean.getBoolean("rondo.long")) {
                context.attributes()
                        .setTries(context.targetMethod()
                                .getAnnotation(UsualTries.class)
                                .value());
            }
            return property.execute();
        }
    }
}
