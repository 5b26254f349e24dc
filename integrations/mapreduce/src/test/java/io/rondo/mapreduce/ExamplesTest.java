package io.rondo.mapreduce;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.hadoop.examples.BaileyBorweinPlouffe;
import org.apache.hadoop.examples.Grep;
import org.apache.hadoop.examples.Join;
import org.apache.hadoop.examples.MultiFileWordCount;
import org.apache.hadoop.examples.QuasiMonteCarlo;
import org.apache.hadoop.examples.RandomTextWriter;
import org.apache.hadoop.examples.RandomWriter;
import org.apache.hadoop.examples.Sort;
import org.apache.hadoop.examples.WordMean;
import org.apache.hadoop.examples.WordStandardDeviation;
import org.apache.hadoop.examples.dancing.DistributedPentomino;
import org.apache.hadoop.examples.terasort.TeraGen;
import org.apache.hadoop.examples.terasort.TeraSort;
import org.apache.hadoop.examples.terasort.TeraValidate;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.tools.DistCp;
import org.apache.hadoop.util.ReflectionUtils;
import org.apache.hadoop.util.Tool;
import org.apache.hadoop.util.ToolRunner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hadoop's own programs. Those that call {@code System.exit} or ignore their configuration are among the system tests. */
class ExamplesTest {
    @TempDir
    Path directory;

    private String text;

    @BeforeEach
    void writeText() throws IOException {
        Path input = Files.createDirectory(directory.resolve("text"));
        for (int file = 2; file < 4; file++) {
            int step = file;
            Files.write(
                    input.resolve("f" + file),
                    IntStream.range(0, 200)
                            .mapToObj(i -> "w" + i * i % 23 + " grüße" + i % step)
                            .toList());
        }
        text = input.toString();
    }

    private Path made(String framework, Tool tool, String... arguments) throws Exception {
        return SameAsHadoop.run(framework, directory, (conf, out) -> {
                    List<String> words = new ArrayList<>(List.of(arguments));
                    words.add(out.toString());
                    assertEquals(0, ToolRunner.run(conf, tool, words.toArray(String[]::new)));
                })
                .output();
    }

    @Test
    void grep() throws Exception {
        SameAsHadoop.tool(directory, () -> ReflectionUtils.newInstance(Grep.class, null), text, "OUT", "w1[0-9]*");
    }

    @Test
    @Tag("full")
    void words() throws Exception {
        SameAsHadoop.tool(directory, MultiFileWordCount::new, text, "OUT");
        SameAsHadoop.tool(directory, WordMean::new, text, "OUT");
        SameAsHadoop.tool(directory, WordStandardDeviation::new, text, "OUT");
    }

    @Test
    @Tag("full")
    void tera() throws Exception {
        String rows = SameAsHadoop.tool(directory, TeraGen::new, "2000", "OUT")
                .output()
                .toString();
        String sorted = SameAsHadoop.tool(directory, TeraSort::new, "-Dmapreduce.job.reduces=3", rows, "OUT")
                .output()
                .toString();

        assertEquals(
                1,
                SameAsHadoop.tool(directory, TeraValidate::new, sorted, "OUT")
                        .lines()
                        .size());
    }

    @Test
    @Tag("full")
    void randomRecordsAreSortedAndJoined() throws Exception {
        String bytes = made(
                        "rondo",
                        new RandomWriter(),
                        "-Dmapreduce.randomwriter.totalbytes=100000",
                        "-Dmapreduce.randomwriter.bytespermap=50000")
                .toString();
        String words = made(
                        "rondo",
                        new RandomTextWriter(),
                        "-Dmapreduce.randomtextwriter.totalbytes=20000",
                        "-Dmapreduce.randomtextwriter.bytespermap=10000")
                .toString();
        String type = Text.class.getName();

        SameAsHadoop.tool(directory, Sort::new, "-r", "2", bytes, "OUT");
        String sorted = SameAsHadoop.tool(
                        directory, Sort::new, "-r", "2", "-outKey", type, "-outValue", type, words, "OUT")
                .output()
                .toString();
        SameAsHadoop.tool(directory, Join::new, "-r", "2", "-outKey", type, sorted, sorted, "OUT");
    }

    @Test
    @Tag("full")
    void digitsOfPi() throws Exception {
        List<BigDecimal> estimates = new ArrayList<>();
        SameAsHadoop.check(directory, (conf, out) -> estimates.add(QuasiMonteCarlo.estimatePi(3, 1000, out, conf)));
        assertEquals(estimates.get(0), estimates.get(1));

        List<String> digits = new ArrayList<>();
        for (String framework : List.of("local", "rondo")) { // its text file tells the time
            Path output = made(framework, new BaileyBorweinPlouffe(), "1", "40", "2");
            digits.add(new String(Files.readAllBytes(output.resolve("pi_1_40.hex")), StandardCharsets.ISO_8859_1));
        }
        assertEquals(digits.get(0), digits.get(1));
    }

    @Test
    @Tag("full")
    void pentomino() throws Exception {
        SameAsHadoop.tool(directory, DistributedPentomino::new, "OUT", "-depth", "1", "-width", "3", "-height", "30");
    }

    @Test
    @Tag("full")
    void distCp() throws Exception {
        Files.writeString(Files.createDirectory(Path.of(text, "inner")).resolve("file"), "deep\n");

        SameAsHadoop.check(directory, (conf, out) -> {
            assertEquals(
                    0, ToolRunner.run(conf, new DistCp(conf, null), new String[] {"-m", "1", text, out.toString()}));
        });
    }
}
