package io.rondo.benchmarks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands of DuckDB and ClickHouse. Each takes part if its program is on the PATH, with the 2 GiB that all others
 * get.
 */
final class SqlEngines {
    private static final String CSV = "header = false, auto_detect = false, quote = '', escape = ''";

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

    List<Contender> join(Path customers, Path orders) {
        String duck = "read_csv('%s', columns = {id: 'BIGINT', %s: 'VARCHAR'}, delim = '\\t', " + CSV + ")";
        String click = "file('%s', TSVRaw, 'id UInt64, %s String')";
        String query = "SELECT name, item FROM %s AS o JOIN %s AS c USING (id)";
        return both(
                query.formatted(duck.formatted(orders, "item"), duck.formatted(customers, "name")),
                query.formatted(click.formatted(orders, "item"), click.formatted(customers, "name")));
    }

    /** Both keep the two latest readings of each station in an aggregate. */
    List<Contender> latest(Path readings) {
        return both("""
                SELECT station, concat_ws(' ', two[1].day, two[1].degrees, coalesce(two[1].degrees - two[2].degrees, 0))
                FROM (SELECT station, max({day: day, degrees: degrees}, 2) AS two
                      FROM read_csv('%s', columns = {station: 'VARCHAR', day: 'INTEGER', degrees: 'BIGINT'}, %s)
                      GROUP BY station)""".formatted(readings, CSV), """
                SELECT station, concat(-two[1].1, ' ', two[1].2, ' ', two[1].2 - two[-1].2)
                FROM (SELECT station, groupArraySorted(2)((-day, degrees)) AS two
                      FROM file('%s', CSV, 'station String, day Int32, degrees Int64')
                      GROUP BY station)""".formatted(readings));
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

    private List<Contender> both(String duck, String click) {
        List<Contender> all = new ArrayList<>();
        if (PeerProgram.DUCKDB.takesPart()) {
            String sql = "SET memory_limit = '2GiB'; SET preserve_insertion_order = false; "
                    + copy(duck, output(), "FORMAT csv, HEADER false, DELIMITER '\\t', QUOTE '', ESCAPE ''");
            all.add(new Contender(PeerProgram.DUCKDB.system, false, duckDb(sql), output()));
        }
        all.addAll(clickHouse(click, "", "TSVRaw"));
        return all;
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
