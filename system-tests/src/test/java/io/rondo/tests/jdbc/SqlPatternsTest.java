package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.client.Job;
import io.rondo.client.Rondo;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.testing.postgres.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The two patterns that need a database; the others are among the tests of the examples. */
@Tag("full")
@MiniClusterTest(
        workers = 2,
        settings = {"rondo.split-size=64k", "rondo.reducers=2"})
class SqlPatternsTest {
    private static Postgres server;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() throws Exception {
        server = new Postgres();
    }

    @AfterAll
    static void stop() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void aTableIsReadBySeveralTasks(Rondo rondo) throws Exception {
        Postgres.sql(
                server.url(),
                "CREATE TABLE sales AS SELECT i * i AS id, 'país ' || i % 7 AS country, i AS amount"
                        + " FROM generate_series(1, 2000) i");
        Map<String, Integer> sums = new TreeMap<>();
        for (int i = 1; i <= 2000; i++) {
            sums.merge("país " + i % 7, i, Integer::sum);
        }
        Path out = directory.resolve("out");

        Job job = rondo.job(ReadTable.class, server.url(), out.toString()).submit();
        job.await();

        List<String> lines = new ArrayList<>(Files.readAllLines(out.resolve("part-r-00000")));
        lines.addAll(Files.readAllLines(out.resolve("part-r-00001")));
        assertRows(sums, lines);
        assertTrue(job.progress().stages().get(0).tasks() > 1);
    }

    @Test
    void countsAreWrittenToATable(Rondo rondo) throws Exception {
        Postgres.sql(server.url(), "CREATE TABLE words (word text PRIMARY KEY, occurrences bigint)");
        List<String> words =
                IntStream.range(0, 20_000).mapToObj(i -> "l'été" + i * i % 101).toList();
        Map<String, Integer> counts = new TreeMap<>();
        words.forEach(word -> counts.merge(word, 1, Integer::sum));

        rondo.run(WriteTable.class, Files.write(directory.resolve("in"), words).toString(), server.url());

        assertRows(counts, Postgres.sql(server.url(), "SELECT word || '\t' || occurrences FROM words"));
    }

    private static void assertRows(Map<String, Integer> sorted, List<String> found) {
        var expected = sorted.entrySet().stream().map(row -> row.getKey() + "\t" + row.getValue());
        assertEquals(expected.toList(), found.stream().sorted().toList());
    }
}
