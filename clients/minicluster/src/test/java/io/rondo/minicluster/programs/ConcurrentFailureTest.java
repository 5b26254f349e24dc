package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.TestJobFailed;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failure in or after {@code mapConcurrent} names its own record, although the task has read on. */
@MiniClusterTest(shared = true)
class ConcurrentFailureTest {
    @TempDir
    Path directory;

    static final class Failing implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String inCall = args.get(0);
            String afterCall = args.get(1);
            plan.read(Text.lines(args.get(2)))
                    .mapConcurrent(4, line -> unless(inCall, line))
                    .map(line -> unless(afterCall, line))
                    .write(Text.values(args.get(3)));
        }

        private static String unless(String bad, String line) throws IOException {
            if (line.equals(bad)) {
                throw new IOException("no answer");
            }
            return line;
        }
    }

    /** The results of the last lines leave after the end of the input. */
    @ParameterizedTest
    @CsvSource({"13,none,9", "none,13,9", "98,none,264"})
    void theFailureNamesItsRecord(String inCall, String afterCall, long offset, MiniCluster cluster) throws Exception {
        Path in = Files.write(
                directory.resolve("in"),
                IntStream.range(10, 100).mapToObj(String::valueOf).toList());
        TestJob job = TestJob.of(Failing.class, inCall, afterCall, in, directory.resolve("out"))
                .setting("rondo.max-attempts", 1);
        String failure =
                assertThrows(TestJobFailed.class, () -> cluster.run(job)).getMessage();
        assertTrue(failure.matches("(?s).*byte offset " + offset + "\\b.*"), failure);
        assertTrue(failure.contains("IOException: no answer") && failure.contains("Failing.unless"), failure);
    }
}
