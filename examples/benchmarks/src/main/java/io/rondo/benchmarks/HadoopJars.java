package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The rows in which Rondo and Hadoop run the same jar of Hadoop's. */
final class HadoopJars {
    private static final String EXAMPLES = "hadoop-mapreduce-examples-3.4.2.jar";
    private static final String STREAMING = "hadoop-streaming-3.4.2.jar";
    private static final int TERA_ROW = 100;

    /** For all systems. Splits are as large as a block of HDFS; those of local files would be a quarter of it. */
    private static final List<String> COMMON =
            List.of("-Dmapreduce.job.reduces=2", "-Dmapreduce.input.fileinputformat.split.minsize=134217728");

    private static final List<String> OF_HADOOP = List.of("-Dmapreduce.task.io.sort.mb=256");

    private final Path directory;
    private final SystemCommands systems;

    HadoopJars(Path directory, SystemCommands systems) {
        this.directory = directory;
        this.systems = systems;
    }

    BenchmarkRow wordCount(String name, Path text) throws IOException {
        Job job = new Job(jar(EXAMPLES), List.of("wordcount"), List.of(text.toString()));
        List<Contender> all = new ArrayList<>(List.of(rondo(job)));
        all.addAll(List.of(local(job), yarn(job)));
        return new BenchmarkRow(
                name, "Hadoop's own `wordcount` of " + BenchmarkTable.megabytes(text) + ".", false, all);
    }

    BenchmarkRow teraSort(String name, long rows) throws IOException, InterruptedException {
        Path input = teraGen(rows);
        List<String> ofInput = ResultDigest.ofRecords(input, TERA_ROW, false).summary();
        Comparison sortedInput = output -> {
            List<String> summary =
                    ResultDigest.ofRecords(output, TERA_ROW, true).summary();
            return summary.equals(ofInput) ? summary : List.of();
        };
        Job job = new Job(jar(EXAMPLES), List.of("terasort"), List.of(input.toString()));
        return new BenchmarkRow(
                name,
                String.format(Locale.ROOT, "Hadoop's own `terasort` of %,d rows from `teragen`.", rows),
                sortedInput,
                List.of(rondo(job), local(job), yarn(job)));
    }

    BenchmarkRow streaming(String name, Path lines) throws IOException {
        Job job = new Job(
                jar(STREAMING),
                List.of(),
                List.of("-mapper", "cat", "-reducer", "cat", "-input", lines.toString(), "-output"));
        return new BenchmarkRow(
                name,
                "Hadoop Streaming of " + BenchmarkTable.megabytes(lines) + ", with `cat` as mapper and reducer.",
                false,
                List.of(rondo(job), local(job)));
    }

    private Path teraGen(long rows) throws IOException, InterruptedException {
        Path made = directory.resolve("teragen-" + rows);
        if (!Files.exists(made)) {
            System.err.println("making " + made);
            Contender maker = local(new Job(jar(EXAMPLES), List.of("teragen"), List.of(Long.toString(rows))));
            RowRunner.remove(maker.output());
            MeasuredProcess.run(maker.command(), directory, directory.resolve("log-teragen"));
            Files.move(maker.output(), made, StandardCopyOption.ATOMIC_MOVE);
        }
        return made;
    }

    private Path jar(String name) {
        Path jar = systems.jarsOf("hadoop").resolve(name);
        if (!Files.exists(jar)) {
            throw new PeerProgram.Missing(name + " has not been fetched. Name the row, as in bin/benchmark NAME.");
        }
        return jar;
    }

    private Contender rondo(Job job) {
        return systems.rondoJar("Rondo", job.words(List.of()));
    }

    private Contender local(Job job) {
        List<String> options = new ArrayList<>(OF_HADOOP);
        options.addAll(List.of(
                "-Dmapreduce.framework.name=local",
                "-Dmapreduce.local.map.tasks.maximum=2",
                "-Dmapreduce.local.reduce.tasks.maximum=2",
                "-Dhadoop.tmp.dir=" + directory));
        return systems.hadoopMain("local", "org.apache.hadoop.util.RunJar", job.words(options));
    }

    private Contender yarn(Job job) {
        return systems.hadoopMain("yarn", "io.rondo.peers.LoopbackYarn", job.words(OF_HADOOP));
    }

    /** @param arguments those between Hadoop's generic options and the output */
    private record Job(Path jar, List<String> program, List<String> arguments) {
        List<String> words(List<String> options) {
            return Stream.of(List.of(jar.toString()), program, COMMON, options, arguments)
                    .flatMap(List::stream)
                    .toList();
        }
    }
}
