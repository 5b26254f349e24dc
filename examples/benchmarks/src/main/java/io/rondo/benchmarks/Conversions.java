package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows in which {@code bin/copy} and DuckDB each convert a file of orders into one Parquet file.
 *
 * @param directory for inputs and outputs
 */
record Conversions(Path directory, SystemCommands systems, long rows) {
    /** @param suffix that of the source's format */
    BenchmarkRow row(String name, String format, String suffix) throws IOException, InterruptedException {
        PeerProgram.DUCKDB.require("makes its input and checks its result");
        Path csv = PostgresLoad.orders(directory, rows);
        Path input = directory.resolve("orders-" + rows + suffix).toAbsolutePath();
        if (!Files.exists(input)) {
            Path begun = directory.resolve(".orders" + suffix);
            String sql = "COPY (FROM " + SqlEngines.literal(csv) + ") TO " + SqlEngines.literal(begun);
            MeasuredProcess.run(SqlEngines.duckDb(sql), directory, directory.resolve("log-orders"));
            Files.move(begun, input, StandardCopyOption.ATOMIC_MOVE);
        }
        Path theirs = directory.resolve("out-sql");
        List<Contender> all = new ArrayList<>(List.of(systems.rondoCopy(input.toString(), ".parquet")));
        if (input.equals(csv)) {
            all.add(systems.rondoProgram("Rondo, record", ConvertOrders.class, input.toString()));
        }
        String sql = SqlEngines.copy("FROM " + SqlEngines.literal(input), theirs, "FORMAT parquet");
        all.add(new Contender(PeerProgram.DUCKDB.system, false, SqlEngines.duckDb(sql), theirs));
        return new BenchmarkRow(
                name,
                "Conversion of " + BenchmarkTable.megabytes(input) + " of " + format + " to one Parquet file.",
                new ParquetComparison(directory, List.of()),
                all);
    }
}
