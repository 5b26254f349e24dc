package io.rondo.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Program;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the program with which the page on connectors ends. */
class ConnectorsGuideTest {
    @TempDir
    Path directory;

    @Test
    void theExampleDeliversOneFileAndLeavesNothingElse() throws Exception {
        String page = Files.readString(Path.of("../docs/connectors.md"));
        Path source = Files.writeString(
                directory.resolve("Fridays.java"),
                page.substring(page.indexOf("import io.rondo"), page.lastIndexOf("```")));
        assertEquals(
                0,
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()));
        Path inbox = directory.resolve("inbox");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            LocalJobRunner.run(TestJob.of(loader.loadClass("Fridays").asSubclass(Program.class), 2024, inbox));
        }
        String[] files = inbox.toFile().list();
        assertEquals(1, files.length);
        assertEquals("2024-09-13\n2024-12-13\n", Files.readString(inbox.resolve(files[0])));
    }
}
