package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A generator with a seed draws one sequence for all records, however the input is split. */
class SeededGeneratorsTest {
    private static final int ROWS = 3_000;

    @TempDir
    Path directory;

    static final class Drawing implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, String> lines = plan.read(Text.lines(args.get(0)));
            Random random = new Random(42);
            SplittableRandom splittable = new SplittableRandom(42);
            Dataset<Long, String> drawn = switch (args.get(1)) {
                case "random" -> lines.map(line -> "" + random.nextGaussian());
                case "splittable" -> lines.map(line -> "" + splittable.nextLong());
                case "bytes" ->
                    lines.map(line -> {
                        byte[] bytes = new byte[8];
                        random.nextBytes(bytes);
                        return Arrays.toString(bytes);
                    });
                case "shuffle" ->
                    lines.map(line -> {
                        List<String> letters = new ArrayList<>(List.of("abcdefghijklmnopq".split("", -1)));
                        Collections.shuffle(letters, random);
                        return letters.toString();
                    });
                default ->
                    lines.map(line -> {
                        random.setSeed(Long.parseLong(line));
                        return "" + random.nextLong();
                    });
            };
            drawn.write(Text.values("out"));
        }
    }

    @BeforeEach
    void writeInput() throws IOException {
        Files.write(
                directory.resolve("in"),
                IntStream.range(0, ROWS).mapToObj("%0100d"::formatted).toList());
    }

    private LocalJobRunner.Result run(String kind) throws Exception {
        return LocalJobRunner.run(
                TestJob.of(Drawing.class, directory.resolve("in").toString(), kind)
                        .setting("rondo.split-size", "64k"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"random", "splittable", "bytes", "shuffle"})
    void noNumberIsDrawnTwice(String kind) throws Exception {
        assertEquals(ROWS, run(kind).text("main").lines().distinct().count());
    }

    @Test
    void aGeneratorThatEachRecordSeedsIsNoState() throws Exception {
        assertTrue(run("seeded by the record").files().get("main").size() > 1);
    }
}
