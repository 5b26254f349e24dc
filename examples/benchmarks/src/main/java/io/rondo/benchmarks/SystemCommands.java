package io.rondo.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import io.rondo.benchmarks.cluster.StandingCluster;
import io.rondo.benchmarks.owncode.OnStreams;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Creates the command of each system for a program and its inputs. */
final class SystemCommands {
    static final String SPARK_SQL = "Spark SQL 4.2.0";

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String PEER_HEAP = "-Xmx2g";
    private static final int SPARK_MEMORY_PERCENT = 33;

    /** Packages that Spark needs to access since Java 17, besides java.lang; see its JavaModuleOptions. */
    private static final List<String> OPENED = List.of(
            "java.lang.invoke",
            "java.lang.reflect",
            "java.io",
            "java.net",
            "java.nio",
            "java.util",
            "java.util.concurrent",
            "java.util.concurrent.atomic",
            "jdk.internal.ref",
            "sun.nio.ch",
            "sun.nio.cs",
            "sun.security.action",
            "sun.util.calendar");

    private final Path root;
    private final Path directory;

    /** @param root of the checkout, where bin/benchmark has built the peers */
    SystemCommands(Path root, Path directory) {
        this.root = root;
        this.directory = directory;
    }

    private Path output(String system) {
        return directory.resolve("out-" + system.replaceAll("\\W+", "-"));
    }

    private static List<String> words(List<String> first, List<Path> inputs, Path output) {
        List<String> words = new ArrayList<>(first);
        inputs.forEach(input -> words.add(input.toString()));
        words.add(output.toString());
        return words;
    }

    /** An example program with default settings. */
    Contender rondo(String system, String program, Path... inputs) {
        return rondo(system, program, Stream.of(inputs).map(Path::toString).toList());
    }

    /** @param arguments those before the output */
    Contender rondo(String system, String program, List<String> arguments) {
        Path output = output(system);
        List<String> command = submit("-D", "rondo.cluster=", program, arguments, output.toString());
        return new Contender(system, false, command, output);
    }

    /** An example program on a cluster that consists of this process's children and sees the files of this machine. */
    Contender rondoClient(String system, String cluster, String program, List<String> arguments) {
        Path output = output(system);
        List<String> command = submit("--cluster", cluster, program, arguments, "file:" + output);
        return new Contender(
                system,
                false,
                command,
                output,
                ProcessHandle.current().descendants().toList());
    }

    private List<String> submit(String option, String value, String program, List<String> arguments, String output) {
        List<String> command = new ArrayList<>(
                List.of(root.resolve("bin/submit").toString(), "--quiet", option, value, "examples", program));
        command.addAll(arguments);
        command.add(output);
        return command;
    }

    /** The command that copies a file to a bucket. */
    List<String> put(Path file, String uri, List<String> variables) {
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(variables);
        command.addAll(List.of(root.resolve("bin/fs").toString(), "-put", file.toString(), uri));
        return command;
    }

    /** A program of this module, with default settings. Its last argument is the output. */
    Contender rondoProgram(String system, Class<?> program, String... arguments) {
        Path output = output(system);
        // The jar's name contains the version. A baseline replaces the checkout, and runs this jar too.
        String command = "exec \"$0/bin/submit\" --quiet -D rondo.cluster= \"$1\"/rondo-benchmarks-*.jar \"${@:2}\"";
        List<String> words = new ArrayList<>(List.of(
                "bash",
                "-c",
                command,
                root.toString(),
                root.resolve(".rondo/benchmarks").toString(),
                program.getName()));
        words.addAll(List.of(arguments));
        words.add(output.toString());
        return new Contender(system, false, words, output);
    }

    /** {@code bin/copy} into Parquet: into one file, or without a suffix into a directory. */
    Contender rondoCopy(String source, String suffix) {
        String system = "Rondo, copy";
        Path output = Path.of(output(system) + suffix);
        return new Contender(
                system,
                false,
                List.of(
                        root.resolve("bin/copy").toString(),
                        "--quiet",
                        "-D",
                        "rondo.cluster=",
                        source,
                        output.toString()),
                output);
    }

    /** An example program from its source file, which only the first run compiles. */
    Contender rondoSource(String system, String name, Path input) {
        Path source = root.resolve("examples/jobs/src/main/java/io/rondo/examples/" + name + ".java");
        return rondoJar(system, List.of("--quiet", source.toString(), input.toString()));
    }

    /** @param arguments a jar and what follows it, up to the output */
    Contender rondoJar(String system, List<String> arguments) {
        Path output = output(system);
        List<String> command =
                new ArrayList<>(List.of(root.resolve("bin/submit").toString(), "-D", "rondo.cluster="));
        command.addAll(arguments);
        return new Contender(system, false, words(command, List.of(), output), output);
    }

    /** A minicluster without data, which starts when it is first used. */
    StandingCluster cluster(String name, String... options) throws IOException {
        RowRunner.remove(directory.resolve(name));
        return new StandingCluster(root, directory.resolve(name), options);
    }

    /** A connected client on a running cluster, so that only the job's time is measured. */
    Contender rondoCluster(String system, int runs, String program, String... arguments) {
        Path output = output(system);
        // Starts the JVM like bin/submit, with a larger heap.
        String start = ". \"$0\"; find_java; engine_flags 2048; classpath=\"$root/.rondo/benchmarks/*\"; run \"$@\"";
        List<String> command = new ArrayList<>(List.of(
                "bash",
                "-c",
                start,
                root.resolve("bin/lib/launch.sh").toString(),
                "io.rondo.benchmarks.cluster.ClusterRun",
                Integer.toString(runs),
                output.toString(),
                "io.rondo.examples." + program));
        command.addAll(List.of(arguments));
        return new Contender(system, false, command, output);
    }

    /** The store benchmark on Rondo's store. */
    Contender rondoStore(String system, double scale) {
        Path output = output(system);
        String start = ". \"$0\"; find_java; flags=(-Xmx2g);"
                + " classpath=\"$root/.rondo/benchmarks/*:$root/.rondo/hadoop/*\"; run \"$@\"";
        List<String> command = List.of(
                "bash",
                "-c",
                start,
                root.resolve("bin/lib/launch.sh").toString(),
                "io.rondo.benchmarks.store.StoreRun",
                Double.toString(scale),
                output.toString());
        return new Contender(system, false, command, output);
    }

    /** The store benchmark on HDFS. */
    Contender hdfsStore(String system, double scale) {
        Path output = output(system);
        List<String> command = new ArrayList<>(java("hadoop"));

        command.addAll(List.of(
                "io.rondo.peers.HdfsRun",
                "io.rondo.benchmarks.store.StoreWork",
                Double.toString(scale),
                output.toString()));
        return withBenchmarks(new Contender(system, false, command, output));
    }

    /** A peer's command with this module at the end of its class path. */
    Contender withBenchmarks(Contender peer) {
        List<String> command = new ArrayList<>(peer.command());
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, command.get(classPath) + ":" + root.resolve(".rondo/benchmarks") + "/*");
        return new Contender(peer.system(), peer.slow(), command, peer.output());
    }

    /** Its heap holds all that a job emits. */
    Contender streams(String job, Path input) {
        String system = "Parallel streams";
        Path output = output(system);
        List<String> first = List.of(
                JAVA,
                "-XX:+UseParallelGC",
                "-XX:+UseTransparentHugePages",
                "-Xms6g",
                "-Xmx8g",
                "-cp",
                root.resolve(".rondo/benchmarks") + "/*",
                OnStreams.class.getName(),
                job);
        return new Contender(system, false, words(first, List.of(input), output), output);
    }

    Contender spark(String program, Path... inputs) {
        String system = "Spark 4.2.0 local[2]";
        Path output = output(system);
        List<String> first = sparkJava("spark");
        first.add("io.rondo.peers.SparkJobs");
        first.add(program);
        return new Contender(system, true, words(first, List.of(inputs), output), output);
    }

    /** A query on the files TABLE.parquet of a directory. */
    Contender sparkSql(String query, Path files, List<String> tables) {
        Path output = output(SPARK_SQL);
        List<String> command = sparkSqlJava("spark");
        command.addAll(List.of(
                "io.rondo.peers.SparkQuery", query, files.toString(), String.join(",", tables), output.toString()));
        return new Contender(SPARK_SQL, true, command, output);
    }

    /** A command of {@link #rondo} on the Spark that it fetches, with the cores and the heap of {@link #sparkSql}. */
    static Contender onSpark(Contender rondo) {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return rondo.withOptions("--engine", "spark", "--master", "local[*]")
                .withVariables(List.of("SPARK_HOME=", "RONDO_HEAP_MB=" + (memory * SPARK_MEMORY_PERCENT / 100 >> 20)));
    }

    /** Statements on the Iceberg tables of a JDBC catalog. */
    Contender sparkOnLake(String catalog, Path warehouse, List<String> statements) {
        String system = "Spark SQL 4.1.2";
        List<String> command = sparkSqlJava("lake");
        command.addAll(List.of("io.rondo.peers.SparkLake", catalog, warehouse.toString()));
        command.addAll(statements);
        return new Contender(system, true, command, output(system));
    }

    /** The program is no class of this module, since all jobs of a jar that names Iceberg load it. */
    Contender rondoUpsert(List<String> arguments) {
        Path source = root.resolve("examples/benchmarks/peers/lake/UpsertOrders.java");
        return rondoJar(
                "Rondo",
                Stream.concat(Stream.of("--quiet", source.toString()), arguments.stream())
                        .toList());
    }

    private List<String> sparkSqlJava(String peer) {
        List<String> command = sparkJava(peer);
        command.set(command.indexOf(PEER_HEAP), "-XX:MaxRAMPercentage=" + SPARK_MEMORY_PERCENT);
        command.add("-XX:+UseParallelGC");
        return command;
    }

    private List<String> sparkJava(String peer) {
        List<String> command = new ArrayList<>(java(peer));
        OPENED.forEach(name -> command.add(1, "--add-opens=java.base/" + name + "=ALL-UNNAMED"));
        return command;
    }

    Contender hadoop(String how, String program, Path input) {
        return hadoopMain(how, "io.rondo.peers.HadoopJobs", List.of(how, program, input.toString()));
    }

    /** @param arguments those before the output */
    Contender hadoopMain(String how, String main, List<String> arguments) {
        String system = "Hadoop 3.4.2 " + how;
        Path output = output(system);
        List<String> first = Stream.of(java("hadoop"), List.of(main), arguments)
                .flatMap(List::stream)
                .toList();
        return new Contender(system, true, words(first, List.of(), output), output);
    }

    Path jarsOf(String peer) {
        return root.resolve(".rondo/peer-" + peer);
    }

    private List<String> java(String peer) {
        // The releases of Hadoop and Spark that these two peers pin do not run on Java 25.
        String older = Set.of("hadoop", "lake").contains(peer) ? System.getenv("JAVA_17_HOME") : null;
        return List.of(
                older == null ? JAVA : older + "/bin/java",
                PEER_HEAP,
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                jarsOf(peer) + "/*");
    }

    /** Sorts whole lines by their bytes, which for these rows is the order of their keys. */
    Contender gnuSort(Path input) {
        String system = "GNU sort -S 2G --parallel=2";
        Path output = output(system);
        List<String> command = List.of(
                "env",
                "LC_ALL=C",
                "sort",
                "-S",
                "2G",
                "--parallel=2",
                "-T",
                directory.toString(),
                "-o",
                output.toString(),
                input.toString());
        return new Contender(system, false, command, output);
    }
}
