package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody would see a training run fail: commands would only start slowly. */
@Tag("full")
class TrainingEventsTest {
    @Test
    void allJobsSucceed(@TempDir Path directory) throws Exception {
        TrainingEvents.run(directory);

        for (String output : List.of("totals", "report-spread", "report-latest", "report-visits", "report-matches")) {
            assertTrue(Files.exists(directory.resolve("events-" + output + "/_SUCCESS")), output);
        }
    }
}
