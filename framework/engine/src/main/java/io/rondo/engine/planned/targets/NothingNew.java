package io.rondo.engine.planned.targets;

import io.rondo.engine.planned.position.Move;
import java.util.List;

/** Ends the submission of a job whose incremental inputs have nothing new, or whose id has committed. Such a run has succeeded. */
public final class NothingNew extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String jobName;

    private final transient List<Move> moves;

    private final boolean committed;

    NothingNew(String jobName, String message, List<Move> moves) {
        this(jobName, message, moves, false);
    }

    private NothingNew(String jobName, String message, List<Move> moves, boolean committed) {
        super(message, null, false, false);
        this.committed = committed;
        this.jobName = jobName;
        this.moves = moves;
    }

    public static NothingNew committed(String jobName, String message) {
        return new NothingNew(jobName, message, List.of(), true);
    }

    /** Whether an earlier run with the same id, or a recovered one, has done the work. */
    public boolean hasCommitted() {
        return committed;
    }

    /** Of the positions that have passed something without rows. The caller commits them. */
    public List<Move> moves() {
        return moves;
    }

    public String jobName() {
        return jobName;
    }
}
