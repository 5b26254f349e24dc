package io.rondo.engine.planned.job;

import io.rondo.engine.planned.position.Move;
import java.util.List;

/** Ends the planning of a job whose incremental inputs have nothing new. Such a run has succeeded, without a job. */
public final class NothingNew extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String jobName;

    private final transient List<Move> moves;

    NothingNew(String jobName, String message, List<Move> moves) {
        super(message, null, false, false);
        this.jobName = jobName;
        this.moves = moves;
    }

    /** Of the positions that have passed something without rows. The caller commits them. */
    public List<Move> moves() {
        return moves;
    }

    public String jobName() {
        return jobName;
    }
}
