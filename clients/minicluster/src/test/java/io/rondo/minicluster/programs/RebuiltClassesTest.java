package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Program;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client cannot trust class files that are younger than its JVM, whereas a worker trusts its copy of them. */
@MiniClusterTest(shared = true)
class RebuiltClassesTest {
    private static final String SOURCE = """
            import io.rondo.api.*;

            public final class Pairs implements Program {
                record Id(long number, String text) {}

                static Dataset<Id, Id> ids(Plan plan, String path) {
                    return plan.read(Text.lines(path)).map(line -> new Id(Long.parseLong(line), line)).keyBy(id -> id);
                }

                public void define(Plan plan, Args args) {
                    ids(plan, args.get(0))
                            .join(ids(plan, args.get(1)), (one, same) -> one.number())
                            .aggregate(Aggregates.count(number -> number))
                            .write(Text.values(args.get(2)));
                }
            }
            """;

    @TempDir
    Path directory;

    private URI numbers(int count) throws IOException {
        return Files.write(
                        directory.resolve("first-" + count),
                        IntStream.range(0, count).mapToObj(String::valueOf).toList())
                .toUri();
    }

    @Test
    void aJoinOnARecordThatOnlyTheTasksCanAnalyseRuns(MiniCluster cluster) throws Exception {
        Path source = Files.writeString(directory.resolve("Pairs.java"), SOURCE);
        Path classes = Files.createDirectory(directory.resolve("classes"));
        String api = Path.of(Program.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", api, "-d", classes.toString(), source.toString()));
        Path out = directory.resolve("out");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            cluster.run(TestJob.of(
                            loader.loadClass("Pairs").asSubclass(Program.class),
                            numbers(2500),
                            numbers(50_000),
                            out.toUri())
                    .setting("rondo.broadcast-limit", "40k")
                    .setting("rondo.max-attempts", 1));
        }
        assertEquals(List.of("2500"), Files.readAllLines(out.resolve("part-r-00000")));
    }
}
