package io.rondo.tests.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.testing.Java17;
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

/** A run of the jar on Spark, with a program of these tests, in a directory. */
final class SparkProcess implements AutoCloseable {
    static final Path HOME = Path.of("runtime/target").toAbsolutePath();
    static final Map<String, String> ENVIRONMENT =
            Map.of("SPARK_HOME", HOME.toString(), "SPARK_SCALA_VERSION", "2.13", "SPARK_LOCAL_IP", "127.0.0.1");

    private static final Path HOME_3_5 = Path.of("runtime-3.5/target").toAbsolutePath();
    private static final Path JAR = Path.of("target/rondo-spark.jar").toAbsolutePath();

    private final Path directory;
    private final Process process;

    /** The ways by which people start a program on Spark. */
    enum Launcher {
        SPARK_SUBMIT,
        SPARK_SUBMIT_3_5,
        BIN_SUBMIT
    }

    SparkProcess(
            Launcher launcher,
            Path directory,
            String master,
            List<String> options,
            Class<?> program,
            String... arguments)
            throws IOException, URISyntaxException, InterruptedException {
        this(launcher, directory, master, List.of(), options, program, arguments);
    }

    /** @param options those of bin/submit */
    SparkProcess(
            Launcher launcher,
            Path directory,
            String master,
            List<String> javaOptions,
            List<String> options,
            Class<?> program,
            String... arguments)
            throws IOException, URISyntaxException, InterruptedException {
        this.directory = directory;
        String jar = jarOf(program, directory.resolve("programs.jar"));
        List<String> flags = new ArrayList<>(List.of(
                "-Xmx512m",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")),
                "-Dspark.executor.extraJavaOptions=-XX:TieredStopAtLevel=1",
                "-Dspark.shuffle.io.maxRetries=0",
                mount(directory)));
        if (launcher != Launcher.SPARK_SUBMIT_3_5) {
            flags.addAll(SparkClasses.flags());
        }
        flags.addAll(javaOptions);
        ProcessBuilder builder = switch (launcher) {
            case SPARK_SUBMIT -> sparkSubmit(HOME, "2.13", master, flags);
            case SPARK_SUBMIT_3_5 -> sparkSubmit(HOME_3_5, "2.12", master, flags);
            case BIN_SUBMIT -> script("submit", master, flags);
        };
        List<String> command = builder.command();
        command.addAll(options);
        command.addAll(List.of(
                "--json",
                "--libjars",
                jarOf(RandomGraph.class, directory.resolve("simulation.jar")),
                jar,
                program.getName()));
        command.addAll(List.of(arguments));
        this.process = start(builder);
    }

    /** A run of {@code rondo copy} on Spark 4. */
    SparkProcess(Launcher launcher, Path directory, String from, String to)
            throws IOException, URISyntaxException, InterruptedException {
        this.directory = directory;
        List<String> flags = new ArrayList<>(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"));
        flags.add(mount(directory));
        flags.addAll(SparkClasses.flags());
        ProcessBuilder builder = launcher == Launcher.BIN_SUBMIT
                ? script("copy", "local[2]", flags)
                : sparkSubmit(HOME, "2.13", "local[2]", flags, "--class", "io.rondo.spark.shared.SparkCopy");
        builder.command().addAll(List.of("--json", from, to));
        this.process = start(builder);
    }

    /** Shows the directory as {@code viewfs:/data}, which only Spark's Hadoop knows. */
    private static String mount(Path directory) {
        return "-Dspark.hadoop.fs.viewfs.mounttable.default.link./data=" + directory.toUri();
    }

    private Process start(ProcessBuilder builder) throws IOException {
        return builder.directory(directory.toFile())
                .redirectOutput(directory.resolve("json").toFile())
                .redirectError(directory.resolve("log").toFile())
                .start();
    }

    private static ProcessBuilder sparkSubmit(
            Path home, String scala, String master, List<String> flags, String... options) {
        String javaHome = home.equals(HOME_3_5) ? Java17.home() : System.getProperty("java.home");
        List<String> command = new ArrayList<>();
        command.add(javaHome + "/bin/java");
        command.add("@" + HOME.resolveSibling("java-options"));
        command.add("-XX:+UseSerialGC");
        command.addAll(flags);
        command.add("-Dlog4j2.configurationFile="
                + Path.of("../../bin/lib/spark-logging.properties").toAbsolutePath());
        command.addAll(List.of("-cp", home + "/jars/*", "org.apache.spark.deploy.SparkSubmit", "--master", master));
        command.addAll(List.of(options));
        command.add(JAR.toString());
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(ENVIRONMENT);
        builder.environment().put("JAVA_HOME", javaHome); // for the executors
        builder.environment().putAll(Map.of("SPARK_HOME", home.toString(), "SPARK_SCALA_VERSION", scala));
        return builder;
    }

    private ProcessBuilder script(String name, String master, List<String> flags) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("bash", builtClone() + "/bin/" + name, "--engine", "spark", "--master", master);
        builder.environment().remove("SPARK_HOME");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("RONDO_JAVA_OPTS", String.join(" ", flags));
        return builder;
    }

    /** The scripts with this build's jars where their first run leaves them, since Maven must not run within Maven. */
    private Path builtClone() throws IOException {
        Path clone = Files.createTempDirectory(directory, "clone");
        for (String file : List.of(
                "bin/submit",
                "bin/copy",
                "bin/lib/launch.sh",
                "bin/lib/build.sh",
                "bin/lib/class-archive.sh",
                "bin/lib/user-options.sh",
                "bin/lib/jvm-flags.txt",
                "bin/lib/version.sh",
                "bin/lib/spark.sh",
                "bin/lib/spark-logging.properties",
                "integrations/spark/runtime/pom.xml",
                "integrations/spark/runtime/java-options")) {
            Files.createDirectories(clone.resolve(file).getParent());
            Files.copy(Path.of("../..", file), clone.resolve(file));
        }
        Path fetched = Files.createDirectories(clone.resolve(".rondo/spark-home"));
        Files.copy(HOME.resolveSibling("pom.xml"), fetched.resolve("pom.xml"));
        Files.createSymbolicLink(fetched.resolve("jars"), HOME.resolve("jars"));
        Path built = Files.createDirectories(clone.resolve(".rondo/spark"));
        Files.createSymbolicLink(built.resolve(JAR.getFileName()), JAR);
        Files.createFile(built.resolve("stamp"));
        return clone;
    }

    /** Packs the classes under this name, unless they are in a jar already. */
    static String jarOf(Class<?> type, Path jar) throws URISyntaxException {
        if (!Files.isDirectory(Path.of(location(type)))) {
            return location(type);
        }

        if (!Files.exists(jar)) {
            ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(System.out, System.err, "cf", jar.toString(), "-C", location(type), ".");
        }
        return jar.toString();
    }

    static String location(Class<?> type) throws URISyntaxException {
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
        await(file);
        process.destroy();
    }

    /** Sends SIGKILL so long after the file has appeared. */
    void killAt(Path file, long millis) throws IOException, InterruptedException {
        await(file);
        assertTrue(Files.exists(file), Files.readString(directory.resolve("log")));
        process.waitFor(millis, TimeUnit.MILLISECONDS);
        process.destroyForcibly().waitFor();
    }

    void await(Path file) throws InterruptedException {
        while (!Files.exists(file) && process.isAlive()) {
            process.waitFor(4, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
