package io.rondo.minicluster.connectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.SaveMode;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outputs that are one named file. */
@MiniClusterTest(shared = true)
class SingleFilesTest {
    @TempDir
    Path directory;

    record Sale(long id) {}

    /** Takes the file, the number of rows, and a mode. */
    static final class Sales implements Program {
        @Override
        public void define(Plan plan, Args args) {
            long rows = Long.parseLong(args.get(1));
            var sales = plan.read(Range.of(3000, 4))
                    .mapWithKey((id, nothing) -> new Sale(id))
                    .filter(sale -> sale.id() < rows);
            var file = Csv.rows(args.get(0)).asFile();
            if (args.get(2).equals("directories")) {
                sales.write(file, "id", Sale::id);
            } else {
                sales.write(file.mode(SaveMode.valueOf(args.get(2))));
            }
        }
    }

    static final class Doubled implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Csv.rows(args.get(0), Sale.class))
                    .map(sale -> new Sale(2 * sale.id()))
                    .sortedByDescending(Sale::id)
                    .write(Csv.rows(args.get(0)).mode(SaveMode.OVERWRITE).asFile());
        }
    }

    record Order(long id, String title, BigDecimal amount, LocalDateTime placed) {
        static Order of(long id) {
            return new Order(
                    id,
                    id % 7 == 0 ? null : "order \"" + id % 5000 + "\", with ü",
                    BigDecimal.valueOf(id, 2),
                    LocalDateTime.of(2025, 1, 1, 0, 0).plusSeconds(id));
        }
    }

    record Basket(long id, List<String> items) {}

    /** Writes files of each kind from several tasks, of which the last two have no rows. */
    static final class Pieces implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var ids = plan.read(Range.of(150_000, 5))
                    .mapWithKey((id, nothing) -> id)
                    .filter(id -> id < 90_000);
            var orders = ids.map(id -> Order.of(id));
            orders.write(Parquet.rows(args.get(0) + "/a.parquet").asFile());
            orders.write(Json.rows(args.get(0) + "/a.json").asFile());
            orders.write(Csv.rows(args.get(0) + "/a.csv.gz").compressed("gzip").asFile());
            ids.map(id -> new Basket(id, List.of("item " + id)))
                    .write(Parquet.rows(args.get(0) + "/nested.parquet").asFile());
        }
    }

    /** Writes each of those files again as text. */
    static final class ReadPieces implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String at = args.get(0);
            var inputs = List.of(
                    Parquet.rows(at + "/a.parquet", Order.class),
                    Json.rows(at + "/a.json", Order.class),
                    Csv.rows(at + "/a.csv.gz", Order.class));
            for (int i = 0; i < inputs.size(); i++) {
                plan.read(inputs.get(i))
                        .map(order -> new Sale(
                                order.amount().compareTo(Order.of(order.id()).amount()) == 0
                                                && Objects.equals(
                                                        order.title(),
                                                        Order.of(order.id()).title())
                                                && order.placed()
                                                        .equals(Order.of(order.id())
                                                                .placed())
                                        ? order.id()
                                        : -1))
                        .write(Csv.rows(at + "/" + i + ".ids").asFile());
            }
            plan.read(Parquet.rows(at + "/nested.parquet", Basket.class))
                    .map(basket -> new Sale(basket.items().equals(List.of("item " + basket.id())) ? basket.id() : -1))
                    .write(Csv.rows(at + "/3.ids").asFile());
        }
    }

    @Test
    void thePiecesOfAllTasksFormOneFile(MiniCluster cluster) throws IOException {
        JobStatus end = cluster.run(Pieces.class, 3, directory.toString());
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
        assertEquals(4 * 90_000L, end.counters().get("rondo.output-records"));
        run(cluster, ReadPieces.class, directory.toString());
        for (int i = 0; i < 4; i++) {
            assertEquals(table(LongStream.range(0, 90_000)), Files.readString(directory.resolve(i + ".ids")));
        }
    }

    private static void run(MiniCluster cluster, Class<? extends Program> program, String... args) {
        JobStatus end = cluster.run(program, 3, args);
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
    }

    private static String table(LongStream ids) {
        return ids.mapToObj(id -> id + "\n").collect(Collectors.joining("", "id\n", ""));
    }

    @Test
    void theNameChoosesTheCompression(MiniCluster cluster) throws IOException {
        Path file = directory.resolve("sales.csv.gz");
        run(cluster, Sales.class, file.toString(), "3000", "ERROR_IF_EXISTS");
        try (var in = new GZIPInputStream(Files.newInputStream(file))) {
            assertEquals(table(LongStream.range(0, 3000)), new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        assertRefused(
                "cannot write xz", cluster, directory.resolve("sales.csv.xz").toString(), "ERROR_IF_EXISTS");
    }

    @Test
    void theRowsOfAllTasksComeInTheirOrder(MiniCluster cluster) throws IOException {
        Path file = directory.resolve("all sales.csv");
        run(cluster, Sales.class, file.toString(), "3000", "ERROR_IF_EXISTS");
        assertEquals(table(LongStream.range(0, 3000)), Files.readString(file));
        assertRefused("--overwrite", cluster, file.toString(), "ERROR_IF_EXISTS");
        run(cluster, Doubled.class, file.toString());
        assertEquals(table(LongStream.range(0, 3000).map(id -> 2 * (2999 - id))), Files.readString(file));
        run(cluster, Sales.class, file.toString(), "0", "OVERWRITE");
        assertEquals("id\n", Files.readString(file));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(file), files.toList());
        }
    }

    @Test
    void aFileInTheStoreIsWrittenReadAndReplaced(MiniCluster cluster) throws IOException {
        String file = "rondo:/single files/sales.csv";
        run(cluster, Sales.class, file, "3000", "ERROR_IF_EXISTS");
        assertRefused("--overwrite", cluster, file, "ERROR_IF_EXISTS");
        run(cluster, Doubled.class, file);
        assertEquals(
                table(LongStream.range(0, 3000).map(id -> 2 * (2999 - id))),
                new String(cluster.store().readAll("/single files/sales.csv"), StandardCharsets.UTF_8));
        assertEquals(1, cluster.store().list("/single files").size());
        assertRefused("It is a directory", cluster, "rondo:/single files", "OVERWRITE");
    }

    @Test
    void whatCannotBeOneFileIsRefused(MiniCluster cluster) {
        String file = directory.resolve("a.csv").toString();
        assertRefused("nothing can be added", cluster, file, "APPEND");
        assertRefused("can have no directories", cluster, file, "directories");
    }

    @Test
    void aSpecialFileIsNotReplaced(MiniCluster cluster) throws Exception {
        String pipe = directory.resolve("pipe").toString();
        assertEquals(0, new ProcessBuilder("mkfifo", pipe).start().waitFor());
        assertRefused("a pipe or a device", cluster, pipe, "OVERWRITE");
    }

    private static void assertRefused(String words, MiniCluster cluster, String file, String mode) {
        String message = assertThrows(RuntimeException.class, () -> run(cluster, Sales.class, file, "1", mode))
                .getMessage();
        assertTrue(message.contains(words), message);
    }
}
