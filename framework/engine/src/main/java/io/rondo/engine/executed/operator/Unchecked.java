package io.rondo.engine.executed.operator;

/** Lets the exceptions of a step pass through the emitters of earlier steps as they are. */
public final class Unchecked {
    private Unchecked() {}

    /** Never returns; the result lets a caller write {@code throw}. */
    @SuppressWarnings("unchecked")
    public static <E extends Throwable> RuntimeException rethrow(Throwable e) throws E {
        throw (E) e;
    }
}
