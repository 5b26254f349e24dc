package io.rondo.engine.planned.stage;

import io.rondo.base.log.Warnings;
import java.util.List;

/**
 * A step that takes the user's own objects one at a time, since a function could tell a batch from a stream.
 *
 * @param alone whether all its records go through one task, in their order
 * @param cause for people, as a clause
 */
public record ObjectStep(int step, boolean alone, String cause) {
    public void warnOfLostPlaces() {
        Warnings.give(
                cause
                        + ", so its input is shuffled into one task. Mappers and rejects in that task will not know where a record stood in its file: put them before that step.");
    }

    public static boolean isAlone(int step, List<ObjectStep> all) {
        return all.stream().anyMatch(found -> found.step == step && found.alone);
    }
}
