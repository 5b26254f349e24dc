package io.rondo.minicluster.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MiniClusterOutputTest {
    @TempDir
    Path directory;

    @Test
    @Tag("full")
    void theTerminalGetsTheAddressesAndAFileTheLog() throws Exception {
        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        MiniClusterCommand.class.getName(),
                        "--data",
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        try {
            List<String> printed = command.inputReader()
                    .lines()
                    .takeWhile(line -> !line.startsWith("ready "))
                    .toList();
            Path log = directory.resolve("logs/minicluster-0.0.log");
            assertTrue(printed.contains("Log in " + log), printed::toString);
            assertTrue(printed.stream().noneMatch(line -> line.contains(" INFO ")), printed::toString);
            assertTrue(Files.readString(log).contains(" INFO "));
        } finally {
            command.destroy();
            command.waitFor();
        }
    }

    @Test
    void noLogIsWrittenIntoAForeignDirectory() throws IOException {
        Files.createFile(directory.resolve("thesis"));
        assertEquals(ExitCode.BAD_USE, new MiniClusterCommand().execute(new String[] {"--data", directory.toString()}));
        assertEquals(List.of("thesis"), List.of(directory.toFile().list()));
    }
}
