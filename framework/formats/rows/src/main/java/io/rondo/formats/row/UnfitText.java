package io.rondo.formats.row;

/**
 * A parser's refusal, which {@link ScalarType} words as a {@link BadValue}. The message is advice, or null. It has no
 * stack trace, since a job may set many rows aside.
 */
final class UnfitText extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    final boolean ambiguous;

    /** Whether the message is a clause on the text for the user of a copy, in the place of advice for an author. */
    final boolean hasOptions;

    UnfitText(String advice) {
        this(advice, false, false);
    }

    private UnfitText(String advice, boolean ambiguous, boolean hasOptions) {
        super(advice);
        this.ambiguous = ambiguous;
        this.hasOptions = hasOptions;
    }

    static UnfitText ambiguous(String advice) {
        return new UnfitText(advice, true, false);
    }

    static UnfitText withOptions(String clause) {
        return new UnfitText(clause, false, true);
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
