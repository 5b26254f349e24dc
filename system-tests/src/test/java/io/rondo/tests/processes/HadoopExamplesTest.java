package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.base.config.Settings;
import io.rondo.base.log.ProcessLog;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.io.SequenceFile;
import org.apache.hadoop.util.RunJar;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Hadoop's own programs by their command lines, on its local runner and by the class of {@code bin/submit}. */
@Tag("own-jvm")
class HadoopExamplesTest {
    private static final String TEXT = "org.apache.hadoop.io.Text";

    /**
     * {@code @NAME} is a directory. A program's last argument of this kind is its output, and later
     * programs read what Hadoop has written there. After a question mark, the output is random or tells the time.
     * dbcount checks its own result. It gets SQLite, since its own HSQLDB would listen on every address.
     */
    private static final List<String> ALL = List.of(
            "wordcount @text @counts",
            "wordmean @text @mean",
            "wordmedian @text @median",
            "wordstandarddeviation @text @deviation",
            "aggregatewordcount @text @aggregated 2 textinputformat",
            "aggregatewordhist @text @histogram 1 textinputformat",
            "multifilewc @text @combined",
            "grep @text @found w1[0-9]*",
            "secondarysort @numbers @pairs",
            "teragen -Dmapreduce.job.maps=1 2000 @rows",
            "terasort -Dmapreduce.job.reduces=3 @rows @ordered",
            "teravalidate @ordered @validated",
            "?randomwriter -Dmapreduce.randomwriter.totalbytes=50000 -Dmapreduce.randomwriter.bytespermap=50000 @bytes",
            "?randomtextwriter -Dmapreduce.randomtextwriter.totalbytes=9000 -Dmapreduce.randomtextwriter.bytespermap=9000 @words",
            "sort -r 2 -outKey " + TEXT + " -outValue " + TEXT + " @words @sorted",
            "join -r 2 -outKey " + TEXT + " @sorted @sorted @joined",
            "pi 3 1000",
            "?bbp 1 40 2 @digits",
            "?distbbp -Dpi.job.separation.seconds=0 1000 2 1 m 2 @remote @local",
            "pentomino @solutions -depth 1 -width 3 -height 30",
            "sudoku ../hadoop/puzzle/file",
            "?dbcount org.sqlite.JDBC jdbc:sqlite:HERE/views.db?journal_mode=WAL",
            "distcp -m 1 @text @copy");

    /**
     * These look for their output in the default file system, whatever its scheme, so on a cluster of Hadoop too they
     * fail with local paths. They get relative paths in the store.
     */
    private static final List<String> IN_DEFAULT_FILE_SYSTEM =
            List.of("wordmean", "wordmedian", "wordstandarddeviation", "bbp", "distbbp", "pentomino");

    /** Results, the counters of records that do not depend on a combiner, and the programs' own counters. */
    private static final Pattern COMPARED = Pattern.compile(
            "(Estimated value|The (mean|median|standard deviation) is|Found \\d+ solutions).*|(\\d ){4}"
                    + "|\\s+(Map (input|output) records|Reduce (input groups|output records)|CHECKSUM|(Files|Bytes) Copied)=[1-9].*");

    @TempDir
    Path directory;

    private FileSystem store;

    private record Outcome(List<String> printed, Map<String, List<String>> files) {}

    private record Way(String name, List<String> command) {}

    /** Does what {@code hadoop jar} does, which prints a job's counters. */
    public static final class HadoopJar {
        private HadoopJar() {}

        public static void main(String[] arguments) throws Throwable {
            ProcessLog.setLevels("org.apache.hadoop.mapreduce.Job=info");
            ProcessLog.divert(event -> {
                System.err.println(event.message());
                return true;
            });
            RunJar.main(arguments);
        }
    }

    @Test
    @Tag("full")
    void wordCountAndWordMeanOnACluster() throws Exception {
        onCluster(ALL.subList(0, 2), false);
    }

    /** The property {@code rondo.examples} chooses programs by a regular expression. */
    @Test
    @Tag("faults")
    void allProgramsWithAndWithoutACluster() throws Exception {
        Pattern chosen = Pattern.compile(System.getProperty("rondo.examples", ""));
        onCluster(ALL.stream().filter(chosen.asPredicate()).toList(), true);
    }

    private void onCluster(List<String> programs, boolean embeddedToo) throws Exception {
        write("text", IntStream.range(0, 200).mapToObj(i -> "w" + i * i % 23 + " word" + i % 7));
        write("numbers", IntStream.range(0, 200).mapToObj(i -> i % 7 + " " + (50 - i * i % 101)));
        write("puzzle", Stream.of("1 ? ? 4", "? 4 1 ?", "2 ? ? 3", "? 3 2 ?"));
        Settings settings = Settings.of(Map.of("rondo.task-heap", "256m"));
        try (ProcessCluster cluster = ProcessCluster.start(
                        new MiniClusterSettings(directory.resolve("cluster"), false, 1, 1, 1, settings));
                FileSystem files =
                        FileSystem.newInstance(URI.create("rondo://" + cluster.addresses()), new Configuration())) {
            store = files;
            store.copyFromLocalFile(path(directory.resolve("hadoop/text")), new org.apache.hadoop.fs.Path("text"));
            List<Way> ways = new ArrayList<>();
            ways.add(new Way("on-cluster", List.of("io.rondo.cli.SubmitCommand", "--cluster", cluster.addresses())));
            if (embeddedToo) {
                ways.add(new Way("embedded", List.of("io.rondo.cli.SubmitCommand")));
            }
            for (String program : programs) {
                Outcome expected = run(new Way("hadoop", List.of(HadoopJar.class.getName())), program);
                for (Way way : ways) {
                    assertEquals(expected, run(way, program), program + ", " + way.name());
                }
            }
        }
    }

    private void write(String name, Stream<String> lines) throws IOException {
        Files.write(
                Files.createDirectories(directory.resolve("hadoop").resolve(name))
                        .resolve("file"),
                lines.toList());
    }

    private Outcome run(Way way, String program) throws Exception {
        Path own = Files.createDirectories(directory.resolve(way.name()));
        List<String> command = ChildJvm.command(
                "-Xmx512m",
                "-Dslf4j.provider=io.rondo.logging.ProcessLogProvider",
                "-Djava.io.tmpdir=" + own,
                "-Dhadoop.tmp.dir=" + own);
        command.addAll(way.command());
        List<String> words = List.of(program.replaceFirst("^\\?", "").split(" "));
        boolean inStore = way.command().contains("--cluster") && IN_DEFAULT_FILE_SYSTEM.contains(words.get(0));
        command.addAll(
                words.get(0).equals("distcp") // each jar names its main class
                        ? List.of(jarOf("org.apache.hadoop.tools.DistCp"))
                        : List.of(jarOf("org.apache.hadoop.examples.ExampleDriver"), words.get(0)));
        List<String> places =
                words.stream().filter(word -> word.startsWith("@")).toList();
        Path output = null;
        for (String word : words.subList(1, words.size())) {
            if (word.startsWith("@")) {
                boolean written = word.equals(places.get(places.size() - 1)) || word.equals("@remote");
                Path place = (written ? own : directory.resolve("hadoop")).resolve(word.substring(1));
                output = written ? place : output;
                command.add(word.equals("@local") ? place.toString() : inStore ? word.substring(1) : "file:" + place);
            } else {
                command.add(word.replace("HERE", own.toString()));
            }
        }
        Path log = own.resolve("log");
        Process process = new ProcessBuilder(command)
                .directory(own.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertEquals(0, process.waitFor(), way.name() + ", " + program + ": " + Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
        if (inStore && !Files.exists(output)) {
            store.copyToLocalFile(
                    false, new org.apache.hadoop.fs.Path(output.getFileName().toString()), path(output), true);
        }
        if (program.startsWith("?")) {
            assertFalse(output != null && records(output).isEmpty());
            return new Outcome(List.of(), Map.of());
        }
        // The local runner also prints the counters of each task.
        String printed = Files.readString(log).replaceAll("Final Counters for .*\\n(\\t.*\\n)*", "");
        return new Outcome(
                printed.lines().filter(COMPARED.asMatchPredicate()).toList(),
                output == null ? Map.of() : records(output));
    }

    private static org.apache.hadoop.fs.Path path(Path file) {
        return new org.apache.hadoop.fs.Path(file.toUri());
    }

    private static String jarOf(String name) throws Exception {
        return Path.of(Class.forName(name)
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
    }

    private static Map<String, List<String>> records(Path output) throws IOException {
        Map<String, List<String>> records = new TreeMap<>();
        try (Stream<Path> files = Files.walk(output)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.getFileName().toString().matches("[._].*")) {
                    records.put(
                            output.relativize(file).toString(),
                            recordsOf(file).stream().sorted().toList());
                }
            }
        }
        return records;
    }

    private static List<String> recordsOf(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        if (!text.startsWith("SEQ")) {
            return text.lines().toList();
        }
        List<String> records = new ArrayList<>();
        try (SequenceFile.Reader reader =
                new SequenceFile.Reader(new Configuration(), SequenceFile.Reader.file(path(file)))) {
            for (Object key; (key = reader.next((Object) null)) != null; ) {
                records.add(key + "\t" + reader.getCurrentValue((Object) null));
            }
        }
        return records;
    }
}
