package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * The row that upserts into an Iceberg table on a local disk. Spark writes the table and the changes, and reads each
 * result. Every run begins with the same table.
 */
final class LakeUpsert {
    static final String NAME = "upsert";

    private static final long ROWS = 20_000_000;
    private static final int ROWS_PER_CHANGE = 100;
    private static final int FILES = 8;

    private static final String COLUMNS = """
            CAST(pmod(hash(id, %1$d), 1000000) AS INT) AS customer,
            date_add(DATE '2020-01-01', CAST(pmod(hash(id, 1), 2000) AS INT)) AS day,
            CAST(pmod(hash(id, %1$d + 2), 1000000) / 100 AS DECIMAL(10, 2)) AS amount,
            concat('order ', hex(xxhash64(id, %1$d))) AS note""";

    private final Path directory;
    private final SystemCommands systems;
    private final long rows;
    private final Path lake;
    private final Path saved;
    private final Path changes;
    private final String catalog;

    LakeUpsert(BenchmarkOptions options, SystemCommands systems) {
        this.directory = options.directory().toAbsolutePath();
        this.systems = systems;
        this.rows = Math.max(10 * ROWS_PER_CHANGE, (long) (ROWS * options.scale()));
        this.lake = directory.resolve("lake");
        this.saved = directory.resolve("lake-" + rows);
        this.changes = lake.resolve("changes");
        this.catalog = "jdbc:sqlite:" + lake.resolve("catalog.db");
    }

    BenchmarkRow row() throws IOException, InterruptedException {
        if (!Files.exists(saved)) {
            make();
        }
        restore();
        Contender rondo = systems.rondoUpsert(List.of(catalog, lake.toString(), changes.toString()));
        run(rondo.command()); // compiles the source file
        restore();
        Contender spark = spark(
                "CREATE TEMPORARY VIEW changes USING parquet OPTIONS (path " + quoted(changes) + ")",
                "MERGE INTO shop.orders t USING changes s ON t.id = s.id"
                        + " WHEN MATCHED THEN UPDATE SET * WHEN NOT MATCHED THEN INSERT *");
        return new BenchmarkRow(
                NAME,
                String.format(
                        Locale.ROOT,
                        "An upsert of %,d rows into an Iceberg table of %,d, with merge-on-read.\n"
                                + "Nine tenths of the keys are in the table, spread over all its files.",
                        rows / ROWS_PER_CHANGE,
                        rows),
                this::sumUpAndRestore,
                List.of(rondo, spark));
    }

    private void make() throws IOException, InterruptedException {
        System.err.println("making " + saved);
        RowRunner.remove(lake);
        Files.createDirectories(lake);
        String ids = "SELECT id * %d + pmod(hash(id), %<d) AS id FROM range(%d)"
                .formatted(ROWS_PER_CHANGE * 10 / 9, rows / ROWS_PER_CHANGE);
        run(spark(
                        "CREATE NAMESPACE shop",
                        "CREATE TABLE shop.orders USING iceberg TBLPROPERTIES ('write.merge.mode' = 'merge-on-read') AS"
                                + " SELECT id, " + COLUMNS.formatted(0) + " FROM range(0, " + rows + ", 1, " + FILES
                                + ")",
                        "INSERT OVERWRITE DIRECTORY " + quoted(changes) + " USING parquet SELECT id, "
                                + COLUMNS.formatted(7) + " FROM (" + ids + ") SORT BY hash(id)")
                .command());
        Files.move(lake, saved);
    }

    private List<String> sumUpAndRestore(Path output) throws IOException, InterruptedException {
        List<String> summary = run(spark("SELECT 'sums', count(*), sum(hash(*)) FROM shop.orders")
                        .command())
                .stream()
                .filter(line -> line.startsWith("sums\t"))
                .toList();
        restore();
        Files.write(output, summary);
        return summary;
    }

    private void restore() throws IOException, InterruptedException {
        RowRunner.remove(lake);
        run(List.of("cp", "-R", saved.toString(), lake.toString()));
        run(List.of("sync")); // keeps the copy's writes out of the next run's time
    }

    private Contender spark(String... statements) {
        return systems.sparkOnLake(catalog, lake, List.of(statements));
    }

    private List<String> run(List<String> command) throws IOException, InterruptedException {
        Path log = directory.resolve("log-lake");
        MeasuredProcess.run(command, directory, log);
        return Files.readAllLines(log, StandardCharsets.ISO_8859_1);
    }

    /** As a literal of Spark's SQL. */
    private static String quoted(Path path) {
        return "'" + path.toString().replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
