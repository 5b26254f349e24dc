package io.rondo.engine.recorded;

import io.rondo.api.Function2;
import io.rondo.base.text.Excerpt;
import io.rondo.engine.recorded.reject.RowText;
import java.util.Optional;
import java.util.stream.Stream;

/** Added to an exception of the user's code as a suppressed one, to say at which row or key it was thrown. */
public final class FailedAt extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int MAX_ROW_LENGTH = 200;

    public FailedAt(String where) {
        super(where, null, false, false);
    }

    /** What such a note of the failure says, if it has one. */
    public static Optional<String> in(Throwable failure) {
        return Stream.of(failure.getSuppressed())
                .filter(FailedAt.class::isInstance)
                .map(Throwable::getMessage)
                .findFirst();
    }

    /** Calls a function with a row that has come through a shuffle, where the task's position would not identify it. */
    static Object call(Function2<Object, Object, Object> function, Object row, Object other) throws Exception {
        try {
            return function.apply(row, other);
        } catch (Exception | Error e) {
            e.addSuppressed(row(row));
            throw e;
        }
    }

    public static FailedAt row(Object row) {
        return new FailedAt("the row " + textOf(row));
    }

    /** A user's {@code toString} may fail too, and must not hide the original failure. */
    private static String textOf(Object row) {
        try {
            return Excerpt.shortened(RowText.of(row), MAX_ROW_LENGTH);
        } catch (RuntimeException | StackOverflowError e) {
            return "of class " + row.getClass().getName();
        }
    }
}
