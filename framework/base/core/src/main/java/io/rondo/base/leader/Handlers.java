package io.rondo.base.leader;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Calls the handler that is registered for a message's class. A core cannot be made if a permitted type has no handler,
 * so a new request without one fails each test of that core.
 */
public final class Handlers<M, R> {
    private final Map<Class<?>, Handler<M, R>> byType;

    private Handlers(Map<Class<?>, Handler<M, R>> byType) {
        this.byType = Map.copyOf(byType);
    }

    /** Handles messages of one type. */
    @FunctionalInterface
    public interface Handler<T, R> {
        /** @param now the leader's time in milliseconds */
        R handle(T message, long now);
    }

    /** @param type a sealed interface of records */
    public static <M, R> Builder<M, R> of(Class<M> type) {
        return new Builder<>(type);
    }

    public R handle(M message, long now) {
        return byType.get(message.getClass()).handle(message, now);
    }

    /** Collects the handlers. */
    public static final class Builder<M, R> {
        private final Class<M> type;
        private final Map<Class<?>, Handler<M, R>> byType = new HashMap<>();
        private Consumer<M> check = message -> {};

        private Builder(Class<M> type) {
            this.type = type;
        }

        /** Adds a check that throws if a message cannot be handled now. It holds for the handlers added after it. */
        public Builder<M, R> requiring(Consumer<M> condition) {
            check = check.andThen(condition);
            return this;
        }

        public <T extends M> Builder<M, R> on(Class<T> message, Handler<T, R> handler) {
            Consumer<M> required = check;
            Handler<M, R> before = byType.put(message, (any, now) -> {
                required.accept(any);
                return handler.handle(message.cast(any), now);
            });
            if (before != null) {
                throw new IllegalStateException(message + " has two handlers");
            }
            return this;
        }

        /** @throws IllegalStateException if a permitted type has no handler */
        public Handlers<M, R> build() {
            requireAll(type, byType.keySet());
            return new Handlers<>(byType);
        }
    }

    /** Throws an IllegalStateException unless each alternative of the sealed interface is among the handled ones. */
    public static void requireAll(Class<?> type, Set<Class<?>> handled) {
        List<Class<?>> missing = new ArrayList<>(List.of(type.getPermittedSubclasses()));
        missing.removeAll(handled);
        if (!missing.isEmpty()) {
            throw new IllegalStateException("there is no handler for " + missing);
        }
    }
}
