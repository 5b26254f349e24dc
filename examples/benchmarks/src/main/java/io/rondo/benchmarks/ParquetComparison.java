package io.rondo.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Compares Parquet outputs by the number of their rows and the sum of the rows' hashes, as DuckDB reads them.
 *
 * @param directory for working files
 * @param rounded columns of doubles that need only agree to nine digits, in a sum that weighs each by its row's hash
 */
record ParquetComparison(Path directory, List<String> rounded) implements Comparison {
    @Override
    public List<String> summarize(Path output) throws IOException, InterruptedException {
        String source = Files.isDirectory(output)
                ? SqlEngines.parquetParts(output)
                : "read_parquet(" + SqlEngines.literal(output) + ")";
        return summarizeRows(source);
    }

    /** @param source a table in DuckDB's SQL */
    List<String> summarizeRows(String source) throws IOException, InterruptedException {
        Path digest = directory.resolve("out-digest");
        String exact = rounded.isEmpty() ? "*" : "* EXCLUDE (" + String.join(", ", rounded) + ")";
        String sums = rounded.stream()
                .map(column -> ", sum(" + column + " * (1 + digest % 1000))")
                .collect(Collectors.joining());
        String query = "SELECT count(*), sum(digest)" + sums + " FROM (SELECT *, hash(row(*COLUMNS(" + exact
                + "))::VARCHAR) AS digest FROM " + source + ") HAVING count(*) > 0";
        MeasuredProcess.run(
                SqlEngines.duckDb(SqlEngines.copy(query, digest, "FORMAT csv, HEADER false")),
                directory,
                directory.resolve("log-digest"));
        List<String> lines = Files.readAllLines(digest);
        Files.delete(digest);
        return lines;
    }

    @Override
    public boolean same(List<String> expected, List<String> actual) {
        return AnswerComparison.sameFields(
                List.of(expected.get(0).split(",", -1)), List.of(actual.get(0).split(",", -1)));
    }

    @Override
    public boolean sizesDiffer() {
        return true;
    }
}
