package io.rondo.mapreduce.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.junit.jupiter.api.Test;

class ReplacedAttemptsTest {
    private static TaskAttemptID attempt(int number) {
        return TaskAttemptID.forName("attempt_1_0001_r_000000_" + number);
    }

    @Test
    void anAttemptReplacesExactlyThoseWithLowerNumbers() {
        int[] numbers = {0, 1, 2, 15, 16, 17, 31, 32, 255, 256, 257, 100_000, 100_001, Integer.MAX_VALUE};
        for (int one : numbers) {
            List<String> notes = ReplacedAttempts.before(attempt(one));
            for (int other : numbers) {
                assertEquals(
                        other < one,
                        ReplacedAttempts.covering(attempt(other)).stream().anyMatch(notes::contains),
                        one + " and " + other);
            }
        }
    }

    @Test
    void aHighNumberNeedsFewNotes() {
        assertEquals(25, ReplacedAttempts.before(attempt(100_000)).size());
    }

    @Test
    void workersOfEarlierReleasesUnderstandTheNotesOfLowNumbers() {
        assertEquals(List.of("replaced-" + attempt(0), "replaced-" + attempt(1)), ReplacedAttempts.before(attempt(2)));
    }
}
