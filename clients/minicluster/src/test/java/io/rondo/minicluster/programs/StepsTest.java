package io.rondo.minicluster.programs;

import static io.rondo.api.Aggregates.approximateDistinct;
import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What random graphs do not reach: nulls, mutable values, huge groups and failures, on a cluster and in the local
 * runner.
 */
@MiniClusterTest(shared = true)
class StepsTest {
    @TempDir
    Path directory;

    private enum Case {
        NULL_STRINGS,
        NULL_AGGREGATES,
        NOTHING_TO_AGGREGATE,
        MUTABLE_VALUES,
        REUSED_VALUES,
        HUGE_GROUP,
        MANY_KEYS,
        SORTED_COUNTS,
        MUTABLE_JOIN,
        SMALL_JOIN,
        TEXT_JOIN,
        LARGE_TEXT_JOIN,
        FAILING_JOIN,
        SWALLOWED_FAILURE,
        AMBIGUOUS_LOOKUP,
        OVERFLOW
    }

    static final class Steps implements Program {
        private Plan plan;

        @Override
        public void define(Plan described, Args args) {
            plan = described;
            steps(Case.valueOf(args.get(0))).write(Text.table(args.get(1)));
        }

        private Dataset<Long, Long> numbers(long count) {
            return plan.read(Range.of(count, 2)).mapWithKey((n, none) -> n);
        }

        private Dataset<String, String> texts(long count) {
            return numbers(count).keyBy(n -> "k" + n).map(n -> "v" + n);
        }

        private Dataset<?, ?> steps(Case which) {
            return switch (which) {
                case NULL_STRINGS -> numbers(2).map(n -> n == 0 ? null : "one").sorted();
                case NULL_AGGREGATES ->
                    numbers(4)
                            .groupBy(n -> n % 2)
                            .reducers(1)
                            .aggregate(count(), min(n -> n == 3 ? n : null), (all, least) -> all + " " + least);
                case NOTHING_TO_AGGREGATE -> numbers(0).aggregate(count());
                case MUTABLE_VALUES -> {
                    var arrays = numbers(1).map(n -> new long[] {5});
                    yield arrays.map(array -> ++array[0]).union(arrays.map(array -> ++array[0]));
                }
                case REUSED_VALUES -> {
                    long[] reused = {0};
                    yield numbers(9)
                            .map(
                                    (Long n, Long same, Emitter<Long, long[]> out) -> {
                                        reused[0] = n;
                                        out.emit(0L, reused);
                                    },
                                    Long.class,
                                    long[].class)
                            .byKey()
                            .top(2, array -> -array[0])
                            .map(array -> array[0]);
                }
                case HUGE_GROUP ->
                    numbers(40_000)
                            .map(n -> "x".repeat(100))
                            .keyBy(String::length)
                            .cogroup(
                                    numbers(30_000).map(n -> "y".repeat(100)).keyBy(String::length),
                                    (left, right) -> size(left) + " " + size(right) + " " + size(left));
                case MANY_KEYS ->
                    numbers(600_000)
                            .keyBy(n -> "k" + n % 200_000)
                            .map(n -> 0.5)
                            .fold(Double::sum)
                            .mapWithKey((key, sum) -> sum + " " + key)
                            .groupBy(text -> text.substring(0, 3))
                            .aggregate(
                                    count(),
                                    approximateDistinct(text -> text),
                                    (all, about) -> all + " " + (Math.abs(about - all) < all / 20));
                case SORTED_COUNTS -> numbers(3_000).fold(Long::sum).sortedBy(n -> -n);
                case MUTABLE_JOIN ->
                    numbers(2)
                            .map(n -> new long[] {5})
                            .leftJoin(numbers(2).keyBy(n -> 0L), (array, other) -> other == null ? 0L : ++array[0]);
                case SMALL_JOIN -> numbers(1_000).join(numbers(100), Long::sum);
                case TEXT_JOIN -> texts(1_000).join(texts(100), String::concat);
                case LARGE_TEXT_JOIN -> texts(400_000).join(texts(140_000), String::concat);
                case FAILING_JOIN -> numbers(1_000).join(numbers(100), (left, right) -> left / (right - 7));
                case SWALLOWED_FAILURE ->
                    numbers(3)
                            .map(
                                    (Long n, Long same, Emitter<Long, Long> out) -> {
                                        try {
                                            out.emit(n, n);
                                        } catch (ArithmeticException swallowed) {
                                            // the job must fail all the same
                                        }
                                    },
                                    Long.class,
                                    Long.class)
                            .map(n -> 1 / n);
                case AMBIGUOUS_LOOKUP ->
                    numbers(3).map(numbers(2).keyBy(n -> 42L).lookup()::get);
                case OVERFLOW -> numbers(2).groupBy(n -> 0).aggregate(sum(n -> Integer.MAX_VALUE));
            };
        }

        private static long size(Iterable<String> values) {
            return StreamSupport.stream(values.spliterator(), false).count();
        }
    }

    private TestJob job(Case which) {
        return TestJob.of(Steps.class, which, directory.resolve("out"))
                .reducers(3)
                .overwriting();
    }

    /** The part files that the cluster has left, by name. */
    private Map<String, String> parts() throws IOException {
        Map<String, String> parts = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory.resolve("out"), "part-*")) {
            for (Path file : files) {
                parts.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return parts;
    }

    @ParameterizedTest
    @CsvSource({
        "NULL_STRINGS, 0;1:one;",
        "NULL_AGGREGATES, 0:2 null;1:2 3;",
        "NOTHING_TO_AGGREGATE, 0;",
        "MUTABLE_VALUES, 0:6;0:6;",
        "MUTABLE_JOIN, 0:6;0:6;1:0;",
        "REUSED_VALUES, 0:0;0:1;",
        "HUGE_GROUP, 100:40000 30000 40000;",
        "MANY_KEYS, 1.5:200000 true;"
    })
    void bothRunnersGiveTheExpectedRecords(String name, String records, MiniCluster cluster) throws Exception {
        String expected = records.replace(':', '\t').replace(';', '\n');
        TestJob job = job(Case.valueOf(name)).setting("rondo.fold-buffer", "8m");
        assertEquals(expected, LocalJobRunner.run(job).text("main"));
        cluster.run(job);
        assertEquals(expected, String.join("", parts().values()));
    }

    @ParameterizedTest
    @CsvSource({
        "FAILING_JOIN, the join of key 7",
        "SWALLOWED_FAILURE, / by zero",
        "AMBIGUOUS_LOOKUP, several records with the key 42",
        "OVERFLOW, does not fit an int"
    })
    void aFailureNamesItsCauseAndLeavesNoOutput(String name, String cause, MiniCluster cluster) {
        TestJob job = job(Case.valueOf(name));
        assertThrows(RuntimeException.class, () -> LocalJobRunner.run(job));
        var failure = cluster.outcome(job).failure();
        assertEquals("USER", failure.kind());
        assertTrue(failure.toString().contains(cause), failure.toString());
        assertFalse(Files.exists(directory.resolve("out")));
    }

    @Test
    void theMeasuredSizeDecidesWhetherAJoinRunsInTheMapsOrInReduces(MiniCluster cluster) throws IOException {
        cluster.run(job(Case.SMALL_JOIN).setting("rondo.broadcast-limit", "4k"));
        assertEquals(Set.of("part-m-00000", "part-m-00001"), parts().keySet());
        cluster.run(job(Case.SMALL_JOIN).setting("rondo.broadcast-limit", "3k"));
        assertEquals(Set.of("part-r-00000", "part-r-00001", "part-r-00002"), parts().keySet());
    }

    @Test
    void theHeadersOfStringsDoNotMakeAJoinSort(MiniCluster cluster) throws IOException {
        cluster.run(job(Case.TEXT_JOIN).setting("rondo.broadcast-limit", "4k"));
        assertEquals(Set.of("part-m-00000", "part-m-00001"), parts().keySet());
        cluster.run(job(Case.TEXT_JOIN).setting("rondo.broadcast-limit", "3k"));
        assertEquals(Set.of("part-r-00000", "part-r-00001", "part-r-00002"), parts().keySet());
    }

    @Test
    void aBroadcastTableLargerThanTheCacheFindsEachKeyAndNoOther(MiniCluster cluster) throws IOException {
        cluster.run(job(Case.LARGE_TEXT_JOIN));
        assertEquals(Set.of("part-m-00000", "part-m-00001"), parts().keySet());
        assertIterableEquals(
                IntStream.range(0, 140_000)
                        .mapToObj(n -> "k" + n + "\tv" + n + "v" + n)
                        .toList(),
                parts().values().stream().flatMap(String::lines).toList());
    }

    @Test
    void aPlanningTaskGivesATotalOrderEvenRanges(MiniCluster cluster) throws IOException {
        cluster.run(job(Case.SORTED_COUNTS));
        assertEquals(3, parts().size());
        parts().values()
                .forEach(part -> assertEquals(1_000, (double) part.lines().count(), 100));
    }
}
