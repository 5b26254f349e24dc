package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The training run goes on without this part, so nobody would see it fail. */
@Tag("full")
class TrainingSourceTest {
    @Test
    void theProgramCompilesAndRuns(@TempDir Path directory) throws Exception {
        assertTrue(TrainingSource.run(directory, Files.writeString(directory.resolve("in"), "some words\n")));
    }
}
