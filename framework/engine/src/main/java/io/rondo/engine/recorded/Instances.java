package io.rondo.engine.recorded;

import io.rondo.api.IllegalPlan;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;

/** Creates instances of a mapper's or reducer's class. */
record Instances<T>(Constructor<? extends T> constructor) {
    /** @throws IllegalPlan if the class is abstract or has no constructor without parameters */
    static <T> Instances<T> of(Class<? extends T> type) {
        try {
            if (Modifier.isAbstract(type.getModifiers())) {
                throw new IllegalPlan(type.getName() + " is abstract. Name a class that can be instantiated.");
            }
            Constructor<? extends T> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return new Instances<>(constructor);
        } catch (NoSuchMethodException e) {
            throw new IllegalPlan(
                    type.getName() + " needs a constructor without parameters, and must be static if it is nested.", e);
        }
    }

    T make() {
        try {
            return constructor.newInstance();
        } catch (ReflectiveOperationException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IllegalPlan(
                    "The constructor of " + constructor.getDeclaringClass().getName() + " failed: " + cause, e);
        }
    }
}
