package io.rondo.examples.tpch;

import static io.rondo.testing.tpch.TpchAnswers.QUERIES;
import static io.rondo.testing.tpch.TpchAnswers.SCALE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.testing.tpch.TpchAnswers;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** All queries on the generator's tables with decimals: record by record, and in batches on a cluster. */
@Tag("full")
@MiniClusterTest(workers = 2, shared = true)
class GeneratedTablesTest {
    @TempDir
    static Path tables;

    @TempDir
    Path outputs;

    @BeforeAll
    static void generate(MiniCluster cluster) {
        cluster.run(TestJob.of(Tpch.class, "generate", SCALE, tables, "--decimals"));
    }

    @TestFactory
    Stream<DynamicTest> allAnswersAreRight(MiniCluster cluster) {
        return IntStream.rangeClosed(1, QUERIES)
                .mapToObj(query -> DynamicTest.dynamicTest("query " + query, () -> {
                    Path output = outputs.resolve("q" + query);
                    TestJob job = TestJob.of(Tpch.class, query, tables, output);
                    TpchAnswers.check(query, LocalJobRunner.run(job).text("main"));
                    cluster.run(job);
                    TpchAnswers.check(query, TpchAnswers.read(output));
                    cluster.run(TestJob.of(Tpch.class, query, tables, output, "--sql-order")
                            .overwriting());
                    TpchAnswers.check(query, TpchAnswers.read(output));
                }));
    }

    @Test
    void query1IsExactWithDecimals(MiniCluster cluster) throws Exception {
        List<List<String>> expected = TpchAnswers.expected(1);
        List<List<String>> found = exactly(cluster, 1);
        for (int row = 0; row < expected.size(); row++) {
            List<BigDecimal> right = numbers(expected.get(row).subList(2, 10));
            List<BigDecimal> given = numbers(found.get(row).subList(2, 10));
            assertEquals(right.subList(0, 4), given.subList(0, 4), "the sums");
            for (int sum = 0; sum < 2; sum++) {
                BigDecimal mean = right.get(sum).divide(right.get(7), 6, RoundingMode.HALF_UP);
                assertEquals(mean.stripTrailingZeros(), given.get(4 + sum));
            }
        }
    }

    @Test
    void query6IsExactWithDecimals(MiniCluster cluster) throws Exception {
        assertEquals(TpchAnswers.expected(6), exactly(cluster, 6));
    }

    private List<List<String>> exactly(MiniCluster cluster, int query) throws Exception {
        Path output = outputs.resolve("exact");
        TestJob job = TestJob.of(Tpch.class, query, tables, output, "--decimals");
        String answer = LocalJobRunner.run(job).text("main");
        TpchAnswers.check(query, answer);
        cluster.run(job);
        assertEquals(TpchAnswers.rows(answer), TpchAnswers.rows(TpchAnswers.read(output)));
        return TpchAnswers.rows(answer);
    }

    private static List<BigDecimal> numbers(List<String> fields) {
        return fields.stream()
                .map(field -> new BigDecimal(field).stripTrailingZeros())
                .toList();
    }
}
