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
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobState;
import io.rondo.jobmaster.client.protocol.ClientProtocol.JobStatus;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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

    private static void run(MiniCluster cluster, Class<? extends Program> program, String... args) {
        JobStatus end = cluster.run(program, 3, args);
        assertEquals(JobState.SUCCEEDED, end.state(), () -> String.valueOf(end.failure()));
    }

    private static String table(LongStream ids) {
        return ids.mapToObj(id -> id + "\n").collect(Collectors.joining("", "id\n", ""));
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
