package io.rondo.engine.planned.stage;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import java.util.List;

/**
 * A step that takes the user's own objects one at a time, since a function could tell a batch from a stream.
 *
 * @param alone whether all its records go through one task, in their order
 * @param cause for people, as a clause
 * @param needsFiles whether it reads for a step that is seen to need its records' files
 */
public record ObjectStep(int step, boolean alone, String cause, boolean needsFiles) {
    public ObjectStep(int step, boolean alone, String cause) {
        this(step, alone, cause, false);
    }

    /** Refuses a job in which a step that is seen to need its records' files would lose them to this one. */
    public void refuseLostFiles() {
        Warnings.refuse(
                Finding.FILES_LOST,
                cause + ", so its input is shuffled into one task. A later step there needs to know where each record"
                        + " stood in its file. Move that step before this one.");
    }

    public static boolean isAlone(int step, List<ObjectStep> all) {
        return all.stream().anyMatch(found -> found.step == step && found.alone);
    }
}
