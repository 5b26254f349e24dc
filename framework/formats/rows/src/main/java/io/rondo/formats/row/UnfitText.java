package io.rondo.formats.row;

/**
 * A parser's refusal, which {@link ScalarType} words as a {@link BadValue}. The message is advice, or null. It has no
 * stack trace, since a job may set many rows aside.
 */
final class UnfitText extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    final boolean ambiguous;

    UnfitText(String advice) {
        this(advice, false);
    }

    private UnfitText(String advice, boolean ambiguous) {
        super(advice);
        this.ambiguous = ambiguous;
    }

    static UnfitText ambiguous(String advice) {
        return new UnfitText(advice, true);
    }

    static void require(boolean valid) {
        require(valid, null);
    }

    static void require(boolean valid, String advice) {
        if (!valid) {
            throw new UnfitText(advice);
        }
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
