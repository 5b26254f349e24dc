package io.rondo.engine.planned.analysis;

import java.util.LinkedHashSet;
import java.util.Set;

/** The objects that some code makes or holds, and that it may therefore hand to other code. */
final class Products {
    /** @param type the interface that the lambda implements */
    record Lambda(Class<?> type, LambdaBody body) {}

    final Set<Class<?>> classes = new LinkedHashSet<>();
    final Set<Lambda> lambdas = new LinkedHashSet<>();

    /** Whether there may be others, from code that cannot be seen. */
    boolean incomplete;

    void addAll(Products others) {
        classes.addAll(others.classes);
        lambdas.addAll(others.lambdas);
        incomplete |= others.incomplete;
    }
}
