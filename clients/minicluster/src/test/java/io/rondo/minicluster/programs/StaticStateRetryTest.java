package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.TestJobFailed;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A task whose first attempt fails, and whose second runs in the same process. */
@MiniClusterTest(shared = true)
class StaticStateRetryTest {
    @TempDir
    Path directory;

    static final class Elsewhere {
        static final Set<String> SEEN = new HashSet<>();
        static final Elsewhere SEEING = new Elsewhere();

        private final Set<String> seen = new HashSet<>();

        boolean isNew(String line) {
            return seen.add(line);
        }
    }

    static final class Distinct implements Program {
        private static final Set<String> SEEN = new HashSet<>();
        private static final Set<String> SENT = new HashSet<>();
        private static final Set<String> EMPTIED = new HashSet<>();
        private static LocalDate previous = LocalDate.MIN;
        private static final Map<String, String> CACHE = new HashMap<>();

        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, String> lines = plan.read(Text.lines(args.get(1)));
            Set<String> captured = new HashSet<>();
            EMPTIED.clear();
            previous = LocalDate.MIN;
            Dataset<Long, String> kept = switch (args.get(0)) {
                case "static" -> lines.filter(SEEN::add);
                case "lambda" -> lines.filter(line -> SEEN.add(line));
                case "elsewhere" -> lines.filter(Elsewhere.SEEN::add);
                case "holder" -> lines.filter(Elsewhere.SEEING::isNew);
                case "sequential" -> lines.filter(SEEN::add).sequential();
                case "effect" -> lines.map(Distinct::sendOnce);
                case "emptied" -> lines.filter(EMPTIED::add);
                case "reset" -> lines.filter(Distinct::isOfFirstFour);
                case "cache" -> lines.map(line -> CACHE.computeIfAbsent(line, String::strip));
                default -> lines.filter(captured::add);
            };
            kept.map(Distinct::failFirstAttempt).write(Text.values(args.get(2)).asFile());
        }

        private static boolean isOfFirstFour(String line) {
            previous = previous.plusDays(1);
            return previous.isBefore(LocalDate.MIN.plusDays(5));
        }

        private static String sendOnce(String line) throws IOException {
            if (SENT.add(line)) {
                Files.writeString(Path.of("/dev/null"), line);
            }
            return line;
        }

        private static String failFirstAttempt(String line) throws IOException {
            if (line.endsWith("3") && TaskContext.current().attempt().endsWith("-0")) {
                throw new IOException("no answer");
            }
            return line;
        }
    }

    /** Each case has its own, since the static fields outlive a job. */
    private static String lines(String state) {
        return "#1\n#2\n#3\n#4\n".replace("#", state);
    }

    private TestJob job(String state) throws IOException {
        Path in = Files.writeString(directory.resolve("in"), lines(state));
        return TestJob.of(Distinct.class, state, in, directory.resolve("out"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"static", "lambda", "elsewhere", "holder", "sequential", "effect"})
    void aSecondAttemptDoesNotBuildOnTheFirst(String state, MiniCluster cluster) throws Exception {
        TestJob job = job(state);
        String failure =
                assertThrows(TestJobFailed.class, () -> cluster.run(job)).getMessage();
        assertTrue(failure.matches("(?s).*static field .*[.]SE.*earlier attempt.*"), failure);
    }

    @ParameterizedTest
    @ValueSource(strings = {"captured", "emptied", "reset", "cache"})
    void otherStateLetsATaskRunAgain(String state, MiniCluster cluster) throws Exception {
        cluster.run(job(state));
        assertEquals(lines(state), Files.readString(directory.resolve("out")));
    }
}
