package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.tests.processes.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A JVM with the heap that {@code RONDO_HEAP_MB=256} gives. It ends at the first lack of memory, also a caught one. */
final class SmallJvm {
    private SmallJvm() {}

    /** Runs a main class in a directory, whose {@code tmp} has its temporary files. It must succeed in time. */
    static void run(Path directory, Duration limit, Class<?> main, String... arguments) throws Exception {
        run(directory, 256, limit, main, arguments);
    }

    /** The same with another heap, for the limits that a small one cannot reach. */
    static void run(Path directory, int heapMebibytes, Duration limit, Class<?> main, String... arguments)
            throws Exception {
        List<String> command = ChildJvm.command(
                "-XX:+UseParallelGC",
                "-Xmx" + heapMebibytes + "m",
                "-Xmn64m",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")),
                main.getName());
        command.addAll(List.of(arguments));
        run(directory, limit, command);
    }

    static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    static void run(Path directory, Duration limit, List<String> command) throws Exception {
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean ended = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
            String printed = Files.readString(log);
            assertTrue(ended, () -> "not done after " + limit + ": " + printed);
            assertEquals(0, process.exitValue(), printed);
            System.out.print(printed);
        } finally {
            process.destroyForcibly();
        }
    }
}
