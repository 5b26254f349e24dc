package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.BufferedWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that take a file of less than a split for one task are right, although the cluster has idle slots. */
@MiniClusterTest(settings = "rondo.slots=32")
@Tag("slow")
class CarelessProgramsTest {
    /** Enough for two splits of a stateless step. */
    private static final int ROWS = 35_000;

    @TempDir
    static Path directory;

    @BeforeAll
    static void writeInput() throws Exception {
        try (BufferedWriter out = Files.newBufferedWriter(directory.resolve("in.csv"))) {
            out.write("id,note\n");
            for (int id = 1; id <= ROWS; id++) {
                out.write(id + "," + "x".repeat(1000) + "\n");
            }
        }
    }

    static final class AfterHeader implements Mapper<Long, String, String, Long> {
        private boolean header = true;

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            if (!header) {
                out.emit("result", 1L);
            }
            header = false;
        }
    }

    static final class Sample implements Mapper<Long, String, String, Long> {
        private final Random random = new Random(42);

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            out.emit("result", (long) random.nextInt(100));
        }
    }

    static final class Longest implements Mapper<Long, String, String, Long> {
        private long longest;

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            longest = Math.max(longest, line.length());
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            out.emit("result", longest);
        }
    }

    public static final class Careless implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var lines = plan.read(Text.lines(args.get(1)));
            Random random = new Random(42);
            var values = switch (args.get(0)) {
                case "flag" -> lines.map(AfterHeader.class);
                case "sample" -> lines.map(Sample.class);
                case "cleanup" -> lines.map(Longest.class);
                case "command" ->
                    lines.pipe("tail -n +2").keyBy(line -> "result").map(line -> 1L);
                default -> lines.keyBy(line -> "result").map(line -> (long) random.nextInt(100));
            };
            values.fold(Long::sum).write(Text.values(args.get(2)));
        }
    }

    private static long expected(String program) {
        Random random = new Random(42);
        return switch (program) {
            case "flag", "command" -> ROWS;
            case "cleanup" -> (ROWS + ",").length() + 1000;
            default ->
                IntStream.rangeClosed(0, ROWS)
                        .mapToLong(line -> random.nextInt(100))
                        .sum();
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"flag", "sample", "cleanup", "command", "lambda"})
    void aCarelessProgramIsRightTwice(String program, MiniCluster cluster) throws Exception {
        for (int run = 0; run < 2; run++) {
            Path output = directory.resolve(program + run);
            cluster.run(TestJob.of(Careless.class, program, directory.resolve("in.csv"), output)
                    .reducers(1));
            assertEquals(List.of(Long.toString(expected(program))), Files.readAllLines(output.resolve("part-r-00000")));
        }
    }
}
