package io.rondo.engine.planned.runs;

import java.util.List;
import java.util.Optional;

/**
 * What is known of the earlier tries of a load. It grows while the job is prepared, since a load that is done should not
 * need its input any more: first the targets are asked, then the position, and last the job is compared with dead runs.
 *
 * @param id empty unless the submitter has given one
 * @param input a digest of the input files, of which only as much is given as is known; empty if there are no files to compare
 * @param targets those that remember ids
 * @param position present if the job has incremental inputs
 * @param repeatable whether running after a dead run of the same work does no harm
 * @param deadRuns those that have committed without an id, and whose success nobody has reported
 */
public record Evidence(
        String id,
        String input,
        Reuse reuse,
        List<Target> targets,
        Optional<Position> position,
        boolean repeatable,
        List<DeadRun> deadRuns) {
    /** What a run does whose id has committed, although it is no true retry. */
    public enum Reuse {
        WARN,
        FAIL,
        LOAD
    }

    /** What has become of a load's rows, as far as their target shows it. */
    public enum Fate {
        INTACT,
        REMOVED,
        EMPTIED,
        ROLLED_BACK,
        REPLACED
    }

    /** @param input as above; empty also for a run of 0.6.0 */
    public record Commit(String input, Fate fate) {}

    /**
     * @param holder present while another run may be committing here; says so, and what to do
     * @param commits those under the id
     */
    public record Target(String name, Optional<String> holder, List<Commit> commits) {}

    /**
     * @param news whether an incremental input has something to read
     * @param due whether the job has other work, which harms no output
     * @param idle tells the user that nothing is new
     */
    public record Position(boolean news, boolean due, String idle) {
        /** One that has not been read yet, or has already let the job run. */
        public static final Position OPEN = new Position(true, false, "");
    }

    /**
     * @param sameWork whether it had the job's program, arguments and input
     * @param sameTarget whether the job appends to one of its targets
     * @param sameRows whether it was the same copy, whose source or arguments may have changed since
     * @param recovery the command that ends the memory of the run
     */
    public record DeadRun(boolean sameWork, boolean sameTarget, boolean sameRows, String recovery) {}

    /** Before anything has been asked. */
    public static Evidence of(String id, boolean incremental) {
        return new Evidence(
                id,
                "",
                Reuse.WARN,
                List.of(),
                incremental ? Optional.of(Position.OPEN) : Optional.empty(),
                false,
                List.of());
    }

    public Evidence withTargets(List<Target> found, String digest, Reuse asked) {
        return new Evidence(id, digest, asked, found, position, repeatable, deadRuns);
    }

    public Evidence withPosition(Optional<Position> found) {
        return new Evidence(id, input, reuse, targets, found, repeatable, deadRuns);
    }

    public Evidence withDeadRuns(List<DeadRun> found, boolean harmless) {
        return new Evidence(id, input, reuse, targets, position, harmless, found);
    }
}
