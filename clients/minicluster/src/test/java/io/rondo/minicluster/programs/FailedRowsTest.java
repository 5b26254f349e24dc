package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.jobmaster.client.protocol.ClientProtocol.Failure;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The report of a function that has thrown names the line and the row, wherever in the file they are. */
@MiniClusterTest(shared = true)
@Tag("slow")
class FailedRowsTest {
    private static final int BAD = 2500;

    @TempDir
    Path directory;

    record Row(long id, String text) {}

    public static final class Fails implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String in = args.get(1);
            Dataset<Long, Row> rows = switch (args.get(0)) {
                case "text" ->
                    plan.read(Text.lines(in))
                            .filter(line -> !line.startsWith("id"))
                            .map(line -> checked(new Row(Long.parseLong(line.split(",", -1)[0]), line)));
                case "parquet" -> plan.read(Parquet.rows(in, Row.class)).map(Fails::checked);
                case "join" -> {
                    Dataset<Long, Row> all = plan.read(Csv.rows(in, Row.class)).keyBy(Row::id);
                    yield all.leftJoin(all.filter(row -> row.id != BAD), (left, right) -> new Row(left.id, right.text));
                }
                case "numbered" ->
                    plan.read(Csv.rows(in, Row.class)).sortedBy(Row::text).rowNumber((row, number) -> checked(row));
                case "numbered-by-id" ->
                    plan.read(Csv.rows(in, Row.class))
                            .sortedBy(Row::text)
                            .rowNumber((row, number) -> checked(new Row(row.id, "")));
                case "ranked" ->
                    plan.read(Csv.rows(in, Row.class))
                            .groupBy(row -> row.id % 2)
                            .sortedBy(Row::text)
                            .rank((row, rank) -> checked(row));
                case "lagged" ->
                    plan.read(Csv.rows(in, Row.class))
                            .groupBy(row -> row.id % 2)
                            .sortedBy(Row::text)
                            .lag(1, (row, before) -> checked(row));
                case "asof" -> {
                    Dataset<Long, Row> all = plan.read(Csv.rows(in, Row.class)).keyBy(Row::id);
                    yield all.asofLeftJoin(
                            all.filter(row -> row.id != BAD),
                            Row::id,
                            Row::id,
                            Row::id,
                            Row::id,
                            (left, right) -> new Row(left.id, right.text));
                }
                default -> plan.read(Csv.rows(in, Row.class)).map(Fails::checked);
            };
            rows.write(Csv.rows(args.get(2)));
        }

        private static Row checked(Row row) {
            if (row.id == BAD) {
                throw new IllegalStateException("no");
            }
            return row;
        }
    }

    private Path input(String name) throws IOException {
        Path file = directory.resolve(name);
        try (OutputStream plain = Files.newOutputStream(file);
                OutputStream out = name.endsWith(".gz") ? new GZIPOutputStream(plain) : plain) {
            out.write(IntStream.rangeClosed(1, 3000)
                    .mapToObj(id -> id + ",t" + id + "\n")
                    .collect(Collectors.joining("", "id,text\n", ""))
                    .getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private Failure failure(MiniCluster cluster, String kind, Path in) throws Exception {
        TestJob job = TestJob.of(
                        Fails.class, kind, in.toUri(), directory.resolve("out").toUri())
                .setting("rondo.split-size", "8k")
                .setting("rondo.max-attempts", 1);
        Failure failure = cluster.outcome(job).failure();
        Throwable[] notes = assertThrows(RuntimeException.class, () -> LocalJobRunner.run(job))
                .getSuppressed();
        assertEquals(failure.where(), notes[0].getMessage(), "in the local runner");
        return failure;
    }

    @ParameterizedTest
    @ValueSource(strings = {"text a.csv", "text a.csv.gz", "csv a.csv", "csv a.csv.gz"})
    void inText(String kindAndFile, MiniCluster cluster) throws Exception {
        String[] words = kindAndFile.split(" ", -1);

        String where = failure(cluster, words[0], input(words[1])).where();

        assertTrue(where.endsWith(", line 2501: 2500,t2500"), where);
    }

    @Test
    void inParquet(MiniCluster cluster) throws Exception {
        String csv = input("a.csv").toString();
        var parts = LocalJobRunner.run(
                (plan, args) -> plan.read(Csv.rows(csv, Row.class)).write(Parquet.rows("out")), 1);
        Path file = Files.write(
                directory.resolve("a.parquet"),
                parts.files().get("main").values().iterator().next());

        String where = failure(cluster, "parquet", file).where();

        assertTrue(where.endsWith("a.parquet, row 2500: Row[id=2500, text=t2500]"), where);
    }

    @ParameterizedTest
    @ValueSource(strings = {"numbered", "ranked", "lagged", "asof"})
    void afterAShuffle(String kind, MiniCluster cluster) throws Exception {
        assertEquals(
                "the row Row[id=2500, text=t2500]",
                failure(cluster, kind, input("a.csv")).where());
    }

    @Test
    void aNumberedRowShowsOnlyWhatHasTravelled(MiniCluster cluster) throws Exception {
        assertEquals(
                "the row Row[id=2500, …] with the number N",
                failure(cluster, "numbered-by-id", input("a.csv")).where().replaceFirst("\\d+$", "N"));
    }

    @Test
    void aMissingPartnerIsExplained(MiniCluster cluster) throws Exception {
        Failure failure = failure(cluster, "join", input("a.csv"));

        assertEquals("the join of key 2500", failure.where());
        assertTrue(failure.message().contains("null for a side without a partner"), failure.message());
    }
}
