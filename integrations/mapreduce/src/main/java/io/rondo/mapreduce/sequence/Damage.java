package io.rondo.mapreduce.sequence;

import io.rondo.plan.format.RecordLimit;
import java.io.IOException;

/** What is wrong with a file's bytes, as opposed to a failure of its storage. The reader adds file and position. */
final class Damage extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param problem a clause without a full stop */
    Damage(String problem) {
        super(problem);
    }

    Damage(String problem, Throwable cause) {
        super(problem + " (" + cause.toString().lines().findFirst().orElse("") + ")", cause);
    }

    Damage(RecordLimit.Exceeded tooLong) {
        super(tooLong.getMessage(), tooLong);
    }
}
