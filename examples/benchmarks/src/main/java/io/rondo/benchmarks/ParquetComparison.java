package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares Parquet outputs by the number of their rows and the sum of the rows' hashes, as DuckDB reads them.
 *
 * @param directory for working files
 */
record ParquetComparison(Path directory) implements Comparison {
    @Override
    public List<String> summarize(Path output) throws IOException, InterruptedException {
        String source = Files.isDirectory(output)
                ? SqlEngines.parquetParts(output)
                : "read_parquet(" + SqlEngines.literal(output) + ")";
        Path digest = directory.resolve("out-digest");
        String query = "SELECT count(*), sum(hash(entry)) FROM " + source + " AS entry HAVING count(*) > 0";
        MeasuredProcess.run(
                SqlEngines.duckDb(SqlEngines.copy(query, digest, "FORMAT csv, HEADER false")),
                directory,
                directory.resolve("log-digest"));
        List<String> lines = Files.readAllLines(digest);
        Files.delete(digest);
        return lines;
    }

    @Override
    public boolean sizesDiffer() {
        return true;
    }
}
