package io.rondo.jobmaster.client.protocol;

import io.rondo.engine.planned.stage.JobLimits;
import java.util.Arrays;
import java.util.List;

/**
 * What a planning task has chosen: the strategy of a join, or the key ranges of a total order. The master journals it
 * before a stage starts that awaits it, and it never changes.
 *
 * @param content for the tasks of those stages; the master reads only that of a replayed {@link Replanning}
 * @param skipped those of them that are not needed, and have no tasks from now on
 */
public record Choice(byte[] content, List<Integer> skipped) {
    public static final int MAX_BYTES = JobLimits.MAX_CHOICE_BYTES;

    @Override
    public boolean equals(Object other) {
        return other instanceof Choice that && Arrays.equals(content, that.content) && skipped.equals(that.skipped);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(content) + skipped.hashCode();
    }

    @Override
    public String toString() {
        return "Choice[content=" + Arrays.toString(content) + ", skipped=" + skipped + "]";
    }
}
