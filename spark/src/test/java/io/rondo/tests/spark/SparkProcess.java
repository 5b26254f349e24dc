package io.rondo.tests.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.testing.graph.RandomGraph;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;

/** A run of the jar by Spark's own submitter, with a program of these tests, in a directory. */
final class SparkProcess implements AutoCloseable {
    private static final Path HOME = Path.of("runtime/target").toAbsolutePath();

    private final Path directory;
    private final Process process;

    /** @param options those of bin/submit */
    SparkProcess(Path directory, String master, List<String> options, Class<?> program, String... arguments)
            throws IOException, URISyntaxException {
        this.directory = directory;
        Path jar = directory.resolve("programs.jar");
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cf", jar.toString(), "-C", location(program), ".");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("@" + HOME.resolveSibling("java-options"), "-Xmx512m", "-XX:TieredStopAtLevel=1"));
        command.add("-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp")));
        command.add("-Dlog4j2.configurationFile="
                + Path.of("../bin/spark-logging.properties").toAbsolutePath());
        command.add("-Dspark.executor.extraJavaOptions=-XX:TieredStopAtLevel=1");
        command.add("-Dspark.shuffle.io.maxRetries=0");
        command.add("-Dspark.hadoop.fs.viewfs.mounttable.default.link./data=" + directory.toUri());
        command.addAll(List.of("-cp", HOME + "/jars/*", "org.apache.spark.deploy.SparkSubmit", "--master", master));
        command.add(Path.of("target/rondo-spark.jar").toAbsolutePath().toString());
        command.addAll(options);
        command.addAll(List.of("--json", "--libjars", location(RandomGraph.class), jar.toString(), program.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("json").toFile())
                .redirectError(directory.resolve("log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "SPARK_HOME", HOME.toString(), "SPARK_SCALA_VERSION", "2.13", "SPARK_LOCAL_IP", "127.0.0.1"));
        this.process = builder.start();
    }

    private static String location(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    /** Waits for the end, and checks the exit code and parts of the printed document. */
    void ends(int exitCode, String... parts) throws IOException, InterruptedException {
        int found = process.waitFor();
        String json = Files.readString(directory.resolve("json"));
        assertEquals(exitCode, found, json + Files.readString(directory.resolve("log")));
        for (String part : parts) {
            assertTrue(json.contains(part), part + " is not in " + json);
        }
    }

    /** Sends a signal as soon as the file exists. */
    void interruptAt(Path file) throws InterruptedException {
        while (!Files.exists(file) && process.isAlive()) {
            process.waitFor(20, TimeUnit.MILLISECONDS);
        }
        process.destroy();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
