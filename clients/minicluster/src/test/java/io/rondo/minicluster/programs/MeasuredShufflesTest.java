package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.formats.Csv;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tasks after a shuffle, and the files of a partitioned output, follow what the shuffle holds. */
@MiniClusterTest(workers = 2, shared = true)
class MeasuredShufflesTest {
    private static final int LINES = 3000;

    @TempDir
    Path directory;

    record Sale(long id, String day) {}

    /** KIND INPUT OUTPUT. Each line begins with its number. */
    public static final class Shapes implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var numbers = plan.read(Text.lines(args.get(1))).map(line -> Long.parseLong(line.strip()));
            int copies = args.get(0).equals("grows") ? 500 : 1;
            if (args.get(0).equals("days")) {
                numbers.map(id -> new Sale(id, "d" + id % 7)).write(Csv.rows(args.get(2)), "day", Sale::day);
            } else if (args.get(0).startsWith("null")) {
                var keys = numbers.flatMap(
                                id -> LongStream.range(id * 50, (id + 1) * 50)
                                        .boxed()
                                        .toList(),
                                Long.class)
                        .map(id -> new Sale(id, id % 7 == 0 ? null : "d" + id));
                (args.get(0).equals("null fold")
                                ? keys.groupBy(Sale::day).count()
                                : keys.groupBy(Sale::day).mapGroups(Shapes::size))
                        .mapWithKey((day, count) -> new Sale(count, day))
                        .write(Csv.rows(args.get(2)));
            } else {
                numbers.flatMap(
                                id -> LongStream.range(id * copies, (id + 1) * copies)
                                        .boxed()
                                        .toList(),
                                Long.class)
                        .groupBy(id -> id)
                        .count()
                        .write(Text.table(args.get(2)));
            }
        }

        private static Long size(Iterable<Sale> group) {
            return StreamSupport.stream(group.spliterator(), false).count();
        }
    }

    private TestJob job(String kind) throws IOException {
        Path in = Files.write(
                directory.resolve("in"),
                IntStream.range(0, LINES).mapToObj(id -> id + " ".repeat(1000)).toList());
        return TestJob.of(Shapes.class, kind, in, directory.resolve("out"));
    }

    private List<Path> parts() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("out"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList();
        }
    }

    private List<String> lines() throws IOException {
        List<String> all = new ArrayList<>();
        for (Path part : parts()) {
            all.addAll(Files.readAllLines(part));
        }
        return all;
    }

    @Test
    void smallPartitionsShareATaskAndAFile(MiniCluster cluster) throws Exception {
        Map<String, Long> counters = cluster.run(job("stays")).counters();

        assertEquals(1, counters.get("rondo.idle-tasks"));
        assertEquals(1, parts().size());
        assertEquals(IntStream.range(0, LINES).mapToObj(id -> id + "\t1").toList(), lines());
    }

    @Test
    void anInputThatGrowsGetsMoreTasks(MiniCluster cluster) throws Exception {
        cluster.run(job("grows"));

        assertEquals(2, parts().size());
        assertEquals(
                500L * LINES,
                lines().stream().filter(line -> line.endsWith("\t1")).distinct().count());
    }

    /** Only joins may spread null keys. A sender shows the difference once it has sent null twice. */
    @Test
    void nullStaysOneGroup(MiniCluster cluster) throws Exception {
        for (String kind : List.of("null fold", "null groups")) {
            cluster.run(job(kind).setting("rondo.fold-buffer", "64k").overwriting());

            assertEquals(
                    List.of((50 * LINES + 6) / 7 + ","),
                    lines().stream().filter(line -> line.endsWith(",")).toList(),
                    kind);
        }
    }

    @Test
    void eachDirectoryGetsOneFileWithItsRowsInOrder(MiniCluster cluster) throws Exception {
        Map<String, Long> counters =
                cluster.run(job("days").setting("rondo.split-size", "256k")).counters();

        assertTrue(counters.get("rondo.map-output-records") > 0, counters::toString);
        assertEquals(7, parts().size());
        for (int day = 0; day < 7; day++) {
            assertEquals(
                    Stream.concat(
                                    Stream.of("id"),
                                    IntStream.iterate(day, id -> id < LINES, id -> id + 7)
                                            .mapToObj(Integer::toString))
                            .toList(),
                    Files.readAllLines(parts().get(day)));
        }
    }
}
