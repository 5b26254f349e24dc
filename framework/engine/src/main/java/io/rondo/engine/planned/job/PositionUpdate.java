package io.rondo.engine.planned.job;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.engine.planned.position.Move;
import java.util.List;

/**
 * The program of a job whose only outputs are positions. So a position that moves without rows is reserved, decided and
 * recovered as any other, on each storage and engine.
 *
 * <p>Journals and the records of runs store the name of a job's program, so this class must keep its name and its package.
 */
public final class PositionUpdate implements Program {
    private final List<Move> moves;

    /** For tasks, which find the positions in the job's file. */
    public PositionUpdate() {
        this(List.of());
    }

    public PositionUpdate(List<Move> moves) {
        this.moves = List.copyOf(moves);
    }

    public List<Move> moves() {
        return moves;
    }

    @Override
    public void define(Plan plan, Args args) {
        plan.name("position update").read(Range.of(1, 1)).check("one task runs", nothing -> true);
    }
}
