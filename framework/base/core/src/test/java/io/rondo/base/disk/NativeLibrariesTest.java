package io.rondo.base.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibrariesTest {
    @Test
    void aDirectoryInWhichOthersCanReplaceFilesIsNotChosen(@TempDir Path directory) throws Exception {
        for (int mode : List.of(0700, 01777, 0777, 0770)) {
            Files.setAttribute(directory, "unix:mode", mode);
            assertEquals(mode == 0700 || mode == 01777, NativeLibraries.protectsOwnFiles(directory.toFile()));
        }
    }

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
