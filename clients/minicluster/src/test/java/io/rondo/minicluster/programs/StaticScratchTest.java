package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks that run side by side in one process do not use a static scratch object at once. */
@Tag("full")
@MiniClusterTest(settings = "rondo.slots=4")
class StaticScratchTest {
    private static final int LINES = 100_000;

    @TempDir
    Path directory;

    public static final class Reversed implements Program {
        private static final StringBuilder SCRATCH = new StringBuilder();

        private static String reversed(String text) {
            SCRATCH.setLength(0);
            return SCRATCH.append(text).reverse().toString();
        }

        @Override
        public void define(Plan plan, Args args) {
            String own = reversed(args.get(2).repeat(10_000)); // each task does this too
            Dataset<Long, String> lines = plan.read(Text.lines(args.get(0)));
            Dataset<Long, String> mapped = lines.map(Reversed::reversed);
            Dataset<?, String> words = switch (args.get(2)) {
                case "stateless" -> mapped.stateless();
                case "perTask" -> mapped.perTask();
                // The join's tasks may start early, and must let the maps of both sides have their turns.
                case "join" ->
                    lines.join(
                            mapped.groupBy(word -> word)
                                    .mapGroups(same -> same.iterator().next()),
                            line -> line,
                            Reversed::reversed,
                            (line, same) -> reversed(line));
                case "define" -> mapped.filter(word -> own.startsWith("enifed"));
                default -> mapped;
            };
            words.groupBy(word -> word).reducers(1).count().write(Text.table(args.get(1)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"undeclared", "stateless", "perTask", "join", "define"})
    void eachTaskHasItToItself(String form, MiniCluster cluster) throws Exception {
        Path input = Files.write(directory.resolve("in"), Collections.nCopies(LINES, "stressed"));
        cluster.run(TestJob.of(Reversed.class, input, directory.resolve("out"), form)
                .setting("rondo.split-size", "128k")
                .setting("rondo.broadcast-limit", "0")
                .setting("rondo.fail-on-warning", true));
        assertEquals(List.of("desserts\t" + LINES), Files.readAllLines(directory.resolve("out/part-r-00000")));
    }
}
