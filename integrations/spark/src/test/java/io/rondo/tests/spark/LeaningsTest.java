package io.rondo.tests.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.cli.SubmitCommand;
import io.rondo.minicluster.command.MiniClusterCommand;
import io.rondo.tests.spark.SparkProcess.Launcher;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A submitter in Istanbul gets the same rows of {@link Leanings} from every engine, or a refusal. Workers are in UTC, and in POSIX. */
@Tag("full")
class LeaningsTest {
    private static final List<String> SUBMITTER = List.of(
            "-Duser.timezone=Europe/Istanbul",
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Dfile.encoding=ISO-8859-9",
            "-Dshop=Oslo");

    private static final List<String> EVERYWHERE =
            List.of("Day 2026-03-02", "Weekday Pazartesi", "Decimal 1,5", "UpperCase İZMİR Ü", "Bytes 7");

    private static final List<String> IN_OTHER_PROCESSES = List.of(
            "Variable tasks-lack-value",
            "Property tasks-lack-value",
            "RelativePath tasks-lack-value",
            "Salt define-differs",
            "LoadTime define-differs");

    @TempDir
    Path directory;

    @BeforeEach
    void writeFileOfSubmitter() throws IOException {
        Files.createFile(directory.resolve("stops.txt"));
    }

    @Test
    void alone() throws Exception {
        submit();
        assertOutcomes(List.of(
                "Variable C.UTF-8",
                "Property Oslo",
                "RelativePath true",
                "Salt define-differs",
                "LoadTime define-differs"));
    }

    @Test
    void onTheProcessesOfAMinicluster() throws Exception {
        Path home = Files.createDirectory(directory.resolve("cluster"));
        ProcessBuilder builder = java(List.of(), MiniClusterCommand.class, "--metrics-port", "off", "--data", "data")
                .directory(home.toFile());
        builder.environment().put("TZ", "UTC");
        builder.environment().put("LC_ALL", "POSIX");
        Process cluster = builder.start();
        try {
            String ready = cluster.inputReader()
                    .lines()
                    .filter(line -> line.startsWith("ready "))
                    .findFirst()
                    .orElseThrow();
            submit(
                    "--cluster",
                    ready.substring("ready ".length()),
                    "-D",
                    "rondo.secrets=" + home.resolve("data/secrets/client"));
        } finally {
            cluster.destroy();
            cluster.waitFor();
        }
        assertOutcomes(IN_OTHER_PROCESSES);
    }

    @Test
    void onSpark() throws Exception {
        List<String> flags = new ArrayList<>(SUBMITTER);
        flags.addAll(List.of("-Dspark.executorEnv.TZ=UTC", "-Dspark.executorEnv.LC_ALL=POSIX"));
        try (SparkProcess spark = new SparkProcess(
                Launcher.SPARK_SUBMIT, directory, "local-cluster[1,1,1024]", flags, List.of(), Leanings.class)) {
            spark.ends(0);
        }
        assertOutcomes(IN_OTHER_PROCESSES);
    }

    private void submit(String... options) throws Exception {
        ProcessBuilder builder = java(SUBMITTER, SubmitCommand.class, options).directory(directory.toFile());
        builder.command()
                .addAll(List.of(
                        SparkProcess.jarOf(Leanings.class, directory.resolve("programs.jar")),
                        Leanings.class.getName()));
        Process process = builder.start();
        String said = String.join("\n", process.inputReader().lines().toList());
        assertEquals(0, process.waitFor(), said);
    }

    /** Without the classes of the tests, which come in the job's jar. */
    private ProcessBuilder java(List<String> flags, Class<?> main, String... arguments) {
        List<String> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.endsWith("test-classes"))
                .toList();
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx512m"));
        command.addAll(flags);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), main.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("RONDO_USER_HOME", directory.resolve("home").toString());
        return builder;
    }

    private void assertOutcomes(List<String> ofEngine) throws IOException {
        assertEquals(
                Stream.concat(EVERYWHERE.stream(), ofEngine.stream()).toList(),
                Files.readAllLines(directory.resolve("outcomes")));
    }
}
