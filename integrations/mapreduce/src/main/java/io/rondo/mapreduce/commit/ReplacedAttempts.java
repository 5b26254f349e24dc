package io.rondo.mapreduce.commit;

import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.mapreduce.TaskAttemptID;

/**
 * Names the {@link Notes} by which an attempt keeps the earlier attempts of its task from committing. Spark numbers the
 * attempts of all tasks in one series, so a note stands for one attempt, or for an aligned block of 16, 256 and so on.
 */
final class ReplacedAttempts {
    private static final int RADIX = 16;

    private ReplacedAttempts() {}

    /** The notes that cover all attempts with lower numbers. */
    static List<String> before(TaskAttemptID id) {
        List<String> notes = new ArrayList<>();
        for (long size = 1; size <= id.getId(); size *= RADIX) {
            long own = id.getId() / size;
            for (long block = own - own % RADIX; block < own; block++) {
                notes.add(note(id, block, size));
            }
        }
        return notes;
    }

    /** The notes of which any one says that this attempt is replaced. */
    static List<String> covering(TaskAttemptID id) {
        List<String> notes = new ArrayList<>();
        for (long size = 1; size <= Integer.MAX_VALUE; size *= RADIX) {
            notes.add(note(id, id.getId() / size, size));
        }
        return notes;
    }

    private static String note(TaskAttemptID id, long block, long size) {
        return "replaced-" + new TaskAttemptID(id.getTaskID(), (int) (block * size)) + (size == 1 ? "" : "-" + size);
    }
}
