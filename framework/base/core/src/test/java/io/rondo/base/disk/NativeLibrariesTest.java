package io.rondo.base.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibrariesTest {
    @Test
    void theProbeForExecutionAgreesWithTheShellAndLeavesNoFile(@TempDir Path directory) throws Exception {
        boolean allowed = NativeLibraries.allowsExecution(directory);
        try (var files = Files.list(directory)) {
            assertEquals(List.of(), files.toList());
        }
        Process shell = new ProcessBuilder("/bin/sh", "-c", "echo '#!/bin/sh' >run && chmod +x run && ./run")
                .directory(directory.toFile())
                .start();
        assertEquals(shell.waitFor() == 0, allowed);
    }
}
