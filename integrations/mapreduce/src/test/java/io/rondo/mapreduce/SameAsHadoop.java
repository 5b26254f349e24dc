package io.rondo.mapreduce;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.io.SequenceFile;
import org.apache.hadoop.io.compress.CompressionCodec;
import org.apache.hadoop.io.compress.CompressionCodecFactory;
import org.apache.hadoop.mapreduce.Counter;
import org.apache.hadoop.mapreduce.CounterGroup;
import org.apache.hadoop.mapreduce.Counters;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.util.Tool;
import org.apache.hadoop.util.ToolRunner;

/**
 * Runs jobs on Hadoop's local runner and on Rondo, and asserts that they write the same files with the same records,
 * and have the same counters of the user and of records. The order within a file is not compared, since Hadoop promises
 * none among equal keys; {@link Result#records} has it.
 */
public final class SameAsHadoop {
    /** How often a combiner runs is the engine's choice, and so is the number of records that reach a reducer then. */
    private static final Set<String> RECORD_COUNTERS = Set.of(
            "MAP_INPUT_RECORDS",
            "MAP_OUTPUT_RECORDS",
            "REDUCE_INPUT_GROUPS",
            "REDUCE_INPUT_RECORDS",
            "REDUCE_OUTPUT_RECORDS");

    private SameAsHadoop() {}

    /** Runs jobs to their end, with this configuration or copies of it. */
    public interface Driver {
        void run(Configuration conf, org.apache.hadoop.fs.Path output) throws Exception;
    }

    /** Sets a job up, with its output. */
    public interface Setup {
        void accept(Job job, org.apache.hadoop.fs.Path output) throws Exception;
    }

    /**
     * @param records by the file's path within the output; those of SequenceFiles as key, tab and value
     * @param counters of each job
     */
    public record Result(Path output, Map<String, List<String>> records, List<Counters> counters) {
        /** The records of all files, in the order of their names. */
        public List<String> lines() {
            return records.values().stream().flatMap(List::stream).toList();
        }
    }

    /** Compares one job, and returns Rondo's result. */
    public static Result job(Path directory, Setup setup) throws Exception {
        return check(directory, (conf, output) -> {
            Job job = Job.getInstance(conf);
            setup.accept(job, output);
            assertTrue(job.waitForCompletion(false), job.getStatus().getFailureInfo());
        });
    }

    /** Compares a tool's jobs. The argument {@code OUT} stands for the output. */
    public static Result tool(Path directory, Supplier<Tool> tool, String... arguments) throws Exception {
        return check(directory, (conf, output) -> {
            String[] words = Arrays.stream(arguments)
                    .map(word -> word.equals("OUT") ? output.toString() : word)
                    .toArray(String[]::new);
            assertEquals(0, ToolRunner.run(conf, tool.get(), words));
        });
    }

    /** Compares any jobs, and returns Rondo's result. */
    public static Result check(Path directory, Driver driver) throws Exception {
        Result expected = run("local", directory, driver);
        Result actual = run("rondo", directory, driver);
        assertEquals(sorted(expected), sorted(actual));
        assertFalse(actual.counters().isEmpty(), "no job was seen to succeed");
        assertEquals(
                expected.counters().stream().map(SameAsHadoop::compared).toList(),
                actual.counters().stream().map(SameAsHadoop::compared).toList());
        return actual;
    }

    /** Runs on one framework, {@code local} or {@code rondo}. */
    public static Result run(String framework, Path directory, Driver driver) throws Exception {
        Path own = Files.createTempDirectory(directory, framework);
        Path output = own.resolve("out");
        Configuration conf = conf(framework, own);
        RecordedJobs.begin(conf);
        List<Counters> counters;
        try {
            driver.run(conf, new org.apache.hadoop.fs.Path(output.toUri()));
        } finally {
            counters = RecordedJobs.end(conf);
        }
        return new Result(output, read(output, conf), counters);
    }

    /** A configuration that keeps Hadoop's files in the directory, and lets nothing wait. */
    public static Configuration conf(String framework, Path directory) {
        Configuration conf = new Configuration();
        conf.set("mapreduce.framework.name", framework);
        conf.set("hadoop.tmp.dir", directory.resolve("tmp").toString());
        conf.set(
                "mapreduce.jobtracker.staging.root.dir",
                directory.resolve("staging").toString());
        conf.setInt("mapreduce.job.maps", 1); // the local runner insists on this
        conf.setInt("mapreduce.task.io.sort.mb", 2);
        conf.setInt("mapreduce.client.completion.pollinterval", 20);
        conf.setInt("mapreduce.client.progressmonitor.pollinterval", 20);
        return conf;
    }

    private static Map<String, List<String>> sorted(Result result) {
        Map<String, List<String>> sorted = new TreeMap<>();
        result.records()
                .forEach((file, lines) ->
                        sorted.put(file, lines.stream().sorted().toList()));
        return sorted;
    }

    private static Map<String, Long> compared(Counters counters) {
        String tasks = "org.apache.hadoop.mapreduce.TaskCounter";
        boolean combined = counters.findCounter(tasks, "COMBINE_INPUT_RECORDS").getValue() > 0;
        Map<String, Long> compared = new TreeMap<>();
        for (CounterGroup group : counters) {
            boolean users = !group.getName().equals("Shuffle Errors")
                    && !group.getName()
                            .matches("org\\.apache\\.hadoop\\.mapreduce\\.(lib\\.\\w+\\.File\\w+|\\w+)Counter");
            for (Counter counter : group) {
                String name = counter.getName();
                boolean records = group.getName().equals(tasks)
                        && RECORD_COUNTERS.contains(name)
                        && counter.getValue() != 0
                        && !(combined && name.equals("REDUCE_INPUT_RECORDS"));
                if (users || records) {
                    compared.put(group.getName() + " " + name, counter.getValue());
                }
            }
        }
        return compared;
    }

    private static Map<String, List<String>> read(Path output, Configuration conf) throws IOException {
        Map<String, List<String>> records = new TreeMap<>();
        if (Files.exists(output)) {
            try (Stream<Path> files = Files.walk(output)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = file.getFileName().toString();
                    if (!name.startsWith(".") && !name.startsWith("_")) {
                        records.put(output.relativize(file).toString(), records(file, conf));
                    }
                }
            }
        }
        return records;
    }

    private static List<String> records(Path file, Configuration conf) throws IOException {
        org.apache.hadoop.fs.Path path = new org.apache.hadoop.fs.Path(file.toUri());
        CompressionCodec codec = new CompressionCodecFactory(conf).getCodec(path);
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = codec == null ? raw : codec.createInputStream(raw)) {
            byte[] bytes = in.readAllBytes();
            if (!new String(bytes, 0, Math.min(4, bytes.length), StandardCharsets.ISO_8859_1).equals("SEQ\6")) {
                String text = new String(bytes, StandardCharsets.UTF_8);
                return (text.contains("\uFFFD") ? new String(bytes, StandardCharsets.ISO_8859_1) : text)
                        .lines()
                        .toList();
            }
        }
        List<String> records = new ArrayList<>();
        try (SequenceFile.Reader reader = new SequenceFile.Reader(conf, SequenceFile.Reader.file(path))) {
            for (Object key; (key = reader.next((Object) null)) != null; ) {
                records.add(key + "\t" + reader.getCurrentValue((Object) null));
            }
        }
        return records;
    }
}
