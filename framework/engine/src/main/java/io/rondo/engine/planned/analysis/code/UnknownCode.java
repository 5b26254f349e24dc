package io.rondo.engine.planned.analysis.code;

/** Ends an analysis that has met code which it cannot read or has no rule for. The catcher must assume the worst. */
public final class UnknownCode extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnknownCode() {
        this(null);
    }

    public UnknownCode(Throwable cause) {
        super(null, cause, false, false);
    }

    public static void require(boolean known) {
        if (!known) {
            throw new UnknownCode();
        }
    }
}
