package io.rondo.engine.recorded.reject;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Mapper;
import io.rondo.base.error.RondoException;
import io.rondo.plan.bytes.Utf8;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Maps values by a function, and rejects those for which it throws one of the named exceptions. */
public final class RejectingMapper implements Mapper<Object, Object, Object, Object> {
    /** Causes may form a ring. */
    private static final int MAX_CAUSES = 100;

    private final Function1<Object, Object> function;
    private final List<Class<?>> named;
    private final RejectTap tap;
    private final Optional<TappedInput> input;
    private long records;

    /** @param input the one from which the records come straight, if there is one */
    public RejectingMapper(
            Function1<Object, Object> function, List<Class<?>> named, RejectTap tap, Optional<TappedInput> input) {
        this.function = function;
        this.named = named;
        this.tap = tap;
        this.input = input;
    }

    /** Refuses classes that would never reject a record. */
    public static void check(List<Class<?>> named) {
        if (named.isEmpty()) {
            throw new IllegalPlan("mapWithRejects names no exception. Name those that mean a bad record, such as"
                    + " NumberFormatException.class.");
        }
        for (Class<?> type : named) {
            if (!Exception.class.isAssignableFrom(type)) {
                throw new IllegalPlan("mapWithRejects takes classes of exceptions, and " + type.getName()
                        + " is none. Name Exception.class, or better a subclass.");
            } else if (type == IOException.class || type == UncheckedIOException.class) {
                throw new IllegalPlan("mapWithRejects cannot reject for " + type.getSimpleName()
                        + ", which may be a failed read of a good record. Name the subclass that your parser throws.");
            }
        }
    }

    @Override
    public void map(Object key, Object value, Emitter<Object, Object> out) throws Exception {
        records++;
        Object result;
        try {
            result = function.apply(value);
        } catch (Exception e) {
            if (!isNamed(e)) {
                throw e;
            }
            reject(key, value, e.toString());
            return;
        }
        out.emit(key, result); // what later steps throw is not the function's
    }

    /**
     * Exception and RuntimeException do not stand for a failure of I/O, of the engine or of the JVM, nor for an
     * interrupt, however it is wrapped.
     */
    private boolean isNamed(Exception e) {
        boolean covered = named.stream().anyMatch(type -> type.isInstance(e));
        Throwable cause = e;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            if (cause instanceof InterruptedException
                    || cause instanceof CancellationException
                    || cause instanceof RondoException
                    || cause instanceof VirtualMachineError) {
                return false;
            } else if (isNamedClosely(cause)) {
                return covered || (depth == 1 && e instanceof UncheckedIOException);
            } else if (cause instanceof IOException) {
                return false;
            }
        }
        return covered;
    }

    private boolean isNamedClosely(Throwable thrown) {
        return named.stream()
                .anyMatch(type -> type.isInstance(thrown) && type != Exception.class && type != RuntimeException.class);
    }

    private void reject(Object key, Object value, String reason) {
        String text = value instanceof byte[] bytes ? Utf8.decode(bytes, 0, bytes.length) : RowText.of(value);
        if (input.filter(TappedInput::isReading).isPresent()) {
            input.get().reject(tap, key, text, reason);
        } else {
            tap.add(text, null, reason);
        }
    }

    @Override
    public void cleanup(Emitter<Object, Object> out) {
        tap.end(RowLocation.NO_FILE, 0, 0, records);
    }
}
