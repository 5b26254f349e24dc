package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.integration.Integrations;
import io.rondo.base.security.Secrets;
import io.rondo.cli.StreamCommand;
import io.rondo.client.engine.ReproducibleJar;
import io.rondo.dfs.model.StorePath;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.Networks;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/stream} in a process of its own, since it cleans up when that ends. */
@Tag("full")
@Tag("own-jvm")
class StreamCommandTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    Path directory;

    @Test
    void aJobOnAClusterLeavesOnlyItsOutputInTheStore() throws Exception {
        Path input = Files.writeString(directory.resolve("in"), "word\n");
        Path printed = directory.resolve("printed");
        try (MiniCluster cluster =
                MiniCluster.start(MiniClusterSettings.small(), Networks.tcp("127.0.0.1", Secrets.ofUser()))) {
            Process process = new ProcessBuilder(ChildJvm.command(
                            "-cp",
                            installation() + File.pathSeparator + CLASS_PATH,
                            StreamCommand.class.getName(),
                            "--cluster=" + cluster.master().orElseThrow(),
                            "--mapper=tr a-z A-Z",
                            input.toUri().toString(),
                            "/out"))
                    .redirectErrorStream(true)
                    .redirectOutput(printed.toFile())
                    .start();
            try {
                assertTrue(process.waitFor(3, TimeUnit.MINUTES), "the command has not ended");
            } finally {
                process.destroyForcibly();
            }

            assertEquals(0, process.exitValue(), Files.readString(printed));
            assertEquals("WORD\t\n", new String(cluster.store().readAll("/out/part-00000"), StandardCharsets.UTF_8));
            assertEquals(List.of(), cluster.store().list(StorePath.TEMPORARY_DIRECTORY), Files.readString(printed));
        }
    }

    /** Makes as much of an installation as the command needs to find Streaming, and returns its engine's jar. */
    private Path installation() throws IOException {
        Path streaming = Stream.of(CLASS_PATH.split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> entry.getFileName().toString().startsWith("hadoop-streaming"))
                .findFirst()
                .orElseThrow();
        Path integration = Files.createDirectory(directory.resolve("mapreduce"));
        Files.copy(streaming, integration.resolve(streaming.getFileName()));
        Files.createFile(integration.resolve("integration.properties"));

        Path jar = Files.createDirectory(directory.resolve("engine")).resolve("base.jar");
        String name = Integrations.class.getName().replace('.', '/') + ".class";
        try (InputStream code = Integrations.class.getResourceAsStream("/" + name)) {
            ReproducibleJar.write(name, code.readAllBytes(), jar);
        }
        return jar;
    }
}
