package io.rondo.tests.limits;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the {@link CapTrials}, which take minutes and need 8 GiB of free memory. */
@Tag("faults")
class CapsTest {
    @ParameterizedTest
    @CsvSource({"record, 7168", "lookup, 7168", "tasks, 512"})
    void theCapsThatNeedALargerHeapHold(String trial, int heapMebibytes, @TempDir Path directory) throws Exception {
        SmallJvm.run(directory, heapMebibytes, Duration.ofMinutes(20), CapTrials.class, trial);
    }
}
