package io.rondo.engine.data.bytecode;

import java.util.function.Function;

/** Keeps a function's result for each class, for as long as that class is loaded. Thread-safe. */
public final class ByClass<T> extends ClassValue<T> {
    private final Function<Class<?>, T> function;

    public ByClass(Function<Class<?>, T> function) {
        this.function = function;
    }

    @Override
    protected T computeValue(Class<?> type) {
        return function.apply(type);
    }
}
