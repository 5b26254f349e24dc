package io.rondo.benchmarks;

import java.nio.file.Path;
import java.util.List;

/**
 * The commands of DuckDB and ClickHouse. Each takes part if its program is on the PATH, with the 2 GiB that all others
 * get.
 */
final class SqlEngines {

    private static final long MEMORY = 2L << 30;
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    /** Groups go to disk beyond half of the memory, as its manual advises, and sorted runs beyond a quarter. */
    private static final String SPILLING = ", max_bytes_ratio_before_external_group_by = 0"
            + ", max_bytes_before_external_group_by = " + MEMORY / 2
            + ", max_bytes_ratio_before_external_sort = 0"
            + ", max_bytes_before_external_sort = " + MEMORY / 4;

    private final Path directory;

    SqlEngines(Path directory) {
        this.directory = directory;
    }

    List<Contender> wordCount(Path text) {
        return clickHouse("""
                SELECT word, count()
                FROM (SELECT arrayJoin(splitByWhitespace(line)) AS word FROM file(%s, LineAsString, 'line String'))
                GROUP BY word ORDER BY word""".formatted(literal(text)), SPILLING, "TSVRaw");
    }

    List<Contender> sort(Path rows) {
        String file = "file(" + literal(rows) + ", RowBinary, 'key FixedString(10), rest FixedString(90)')";
        return clickHouse("SELECT * FROM " + file + " ORDER BY key", SPILLING, "RowBinary");
    }

    private List<Contender> clickHouse(String query, String moreSettings, String format) {
        PeerProgram peer = PeerProgram.CLICKHOUSE;
        String sql = query + " SETTINGS max_threads = " + CORES + ", max_memory_usage = " + MEMORY + moreSettings
                + " INTO OUTFILE " + literal(output()) + " FORMAT " + format;
        return peer.takesPart()
                ? List.of(new Contender(peer.system, false, List.of(peer.program, "local", "--query", sql), output()))
                : List.of();
    }

    private Path output() {
        return directory.resolve("out-sql");
    }

    /** DuckDB's command, with a thread for each core. */
    static List<String> duckDb(String sql) {
        return List.of(PeerProgram.DUCKDB.program, "-c", "SET threads = " + CORES + "; " + sql);
    }

    /** DuckDB's statement that writes an answer to a file. */
    static String copy(String query, Path file, String options) {
        return "COPY (" + query + ") TO " + literal(file) + " (" + options + ")";
    }

    /** DuckDB's table for the Parquet files that a job wrote. */
    static String parquetParts(Path output) {
        return "read_parquet(" + literal(output.resolve("part-*")) + ")";
    }

    static String literal(Path path) {
        return "'" + path.toString().replace("'", "''") + "'";
    }
}
