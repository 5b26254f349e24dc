package io.rondo.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.examples.Fridays;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example of a custom source and sink to which docs/reference/connectors.md points. */
class ConnectorsGuideTest {
    @TempDir
    Path directory;

    @Test
    void theExampleDeliversOneFileAndLeavesNothingElse() throws Exception {
        Path inbox = directory.resolve("inbox");
        LocalJobRunner.run(TestJob.of(Fridays.class, 2024, inbox));
        String[] files = inbox.toFile().list();
        assertEquals(1, files.length);
        assertEquals("2024-09-13\n2024-12-13\n", Files.readString(inbox.resolve(files[0])));
    }
}
