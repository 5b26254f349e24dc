package io.rondo.client.engine;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;

/** Finds the method with which a class is started as an application. */
public final class MainMethods {
    private MainMethods() {}

    /** Runs no code of the class. Throws {@link LinkageError} if one of its public methods names a missing class. */
    public static Optional<Method> of(Class<?> type) {
        try {
            return Optional.of(type.getMethod("main", String[].class))
                    .filter(main -> Modifier.isStatic(main.getModifiers()));
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }
}
