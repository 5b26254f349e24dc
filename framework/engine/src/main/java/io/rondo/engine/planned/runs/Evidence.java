package io.rondo.engine.planned.runs;

import java.util.List;
import java.util.Optional;

/**
 * What is known of the earlier tries of a load. It grows while the job is prepared, since a load that is done should not
 * need its input any more: first the targets are asked, then the position and the files, and last the job is compared with dead runs.
 *
 * @param id empty unless the submitter has given one
 * @param input an {@link InputDigest}; empty if there are no files to compare. For an incremental job it is {@link #NEW_FILES}, {@link #FILES_TO_ADD} or empty
 * @param targets those that remember ids
 * @param position present if the job has incremental inputs
 * @param files what the targets have got of its files
 * @param repeatable whether running after a dead run of the same work does no harm
 * @param deadRuns those that have committed without an id, and whose success nobody has reported
 */
public record Evidence(
        String id,
        String input,
        Reuse reuse,
        List<Target> targets,
        Optional<Position> position,
        Files files,
        boolean repeatable,
        List<DeadRun> deadRuns) {
    /** The input of an incremental job that has files which no run has read. */
    public static final String NEW_FILES = "new";

    /** The same, if a run can add their rows without harm to what earlier runs have written. */
    public static final String FILES_TO_ADD = "add";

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

    /** How a file compares with one that a target has got. */
    public enum Likeness {
        SAME,
        /** Not all of its contents could be compared. */
        ALIKE,
        /** It has the other's path and first row, and so has grown or been corrected. */
        REVISED
    }

    /** @param skipping the command that skips it, or empty */
    public record KnownFile(String file, String target, Likeness likeness, String skipping) {}

    /**
     * @param known some of the files whose contents a target has from this program, and that have not merely moved
     * @param repeated whether all targets have all files from a run with the same code, arguments and untouched inputs
     */
    public record Files(List<KnownFile> known, boolean repeated) {
        public static final int MAX_NAMED = 3;

        public static final Files NONE = new Files(List.of(), false);
    }

    /**
     * @param sameWork whether it had the job's program, arguments and input
     * @param sameTarget whether the job appends to one of its targets
     * @param sameRows whether it was the same copy or the same program on a database, whose source or arguments may have changed since
     * @param recovery the command that ends the memory of the run
     */
    public record DeadRun(boolean sameWork, boolean sameTarget, boolean sameRows, String recovery) {}

    /** Before anything has been asked. */
    public static Evidence of(String id, boolean incremental) {
        return new Evidence(
                id,
                "",
                Reuse.FAIL,
                List.of(),
                incremental ? Optional.of(Position.OPEN) : Optional.empty(),
                Files.NONE,
                false,
                List.of());
    }

    public Evidence withTargets(List<Target> found, String digest, Reuse asked) {
        return new Evidence(id, digest, asked, found, position, files, repeatable, deadRuns);
    }

    public Evidence withPosition(Optional<Position> found) {
        return new Evidence(id, input, reuse, targets, found, files, repeatable, deadRuns);
    }

    public Evidence withFiles(Files found) {
        return new Evidence(id, input, reuse, targets, position, found, repeatable, deadRuns);
    }

    public Evidence withDeadRuns(List<DeadRun> found, boolean harmless) {
        return new Evidence(id, input, reuse, targets, position, files, harmless, found);
    }
}
