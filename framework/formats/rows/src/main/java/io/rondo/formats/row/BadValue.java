package io.rondo.formats.row;

import io.rondo.engine.recorded.Advice;
import io.rondo.plan.format.RecordLimit;
import java.util.List;

/** A value or a column does not fit the record. The message is a clause; the caller adds the file and the place. */
public final class BadValue extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;
    private static final int QUOTED_CHARS = 80;

    private final String column;
    private final String problem;
    private final boolean ambiguous;

    public BadValue(String problem) {
        this("", problem, null, false);
    }

    public BadValue(String problem, Throwable cause) {
        this("", problem, cause, false);
    }

    public BadValue(RecordLimit.Exceeded tooLong) {
        this(tooLong.getMessage(), tooLong);
    }

    private BadValue(String column, String problem, Throwable cause, boolean ambiguous) {
        super(column.isEmpty() ? problem : "in column " + column + ", " + problem, cause);
        this.column = column;
        this.problem = problem;
        this.ambiguous = ambiguous;
    }

    /** @param refusal what the parser has thrown */
    static BadValue unfit(String text, ScalarType wanted, RuntimeException refusal) {
        String problem = quoted(text) + " cannot be read as " + wanted;
        if (refusal instanceof UnfitText unfit && unfit.hasOptions) {
            return new BadValue(quoted(text) + " " + unfit.getMessage());
        } else if (!wanted.isOfRecord()) {
            return refusal instanceof UnfitText unfit && unfit.ambiguous
                    ? ambiguous(problem + " without a pattern, since it has several meanings")
                    : new BadValue(problem + (wanted.isLossless() ? " without a change" : ""));
        }
        return refusal instanceof UnfitText unfit && unfit.getMessage() != null
                ? new BadValue("", problem + ". " + unfit.getMessage(), null, unfit.ambiguous)
                : new BadValue(problem
                        + (Number.class.isAssignableFrom(wanted.javaClass()) ? amountAdvice(text, wanted) : ""));
    }

    private static String amountAdvice(String text, ScalarType wanted) {
        var amount = new AmountGuess();
        amount.add(text);
        List<String> patterns = amount.patterns();
        return patterns.isEmpty() || patterns.contains(wanted.pattern())
                ? ""
                : ". If it is an amount, declare it with " + amount.annotations();
    }

    /** A problem for which {@link #isAmbiguous} holds. */
    public static BadValue ambiguous(String problem) {
        return new BadValue("", problem, null, true);
    }

    /** The path of the column; empty if the problem is not in one. */
    public String column() {
        return column;
    }

    /** The message without the column. */
    public String problem() {
        return problem;
    }

    /** Whether the value has several meanings. It is the program, and not the row, that must then change. */
    public boolean isAmbiguous() {
        return ambiguous;
    }

    /** There is no stack trace: the place in the file says more, and a job may set many rows aside. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }

    /** The same problem within a column. Calls from the inside out give a path such as {@code address.zip}. */
    public BadValue in(String outer) {
        return Advice.ON_TYPES.on(Advice.pass(
                this, new BadValue(column.isEmpty() ? outer : outer + "." + column, problem, getCause(), ambiguous)));
    }

    /** The data has another shape than the record, such as a list in the place of a number. */
    public static BadValue mismatch(String found, ColumnType wanted) {
        return new BadValue(found + " cannot be read as " + wanted);
    }

    static String quoted(String text) {
        return '"' + (text.length() > QUOTED_CHARS ? text.substring(0, QUOTED_CHARS) + "..." : text) + '"';
    }
}
