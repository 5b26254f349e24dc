package io.rondo.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The commands of DuckDB and ClickHouse. Each takes part if its program is on the PATH, with the 2 GiB that all others
 * get.
 */
final class SqlEngines {
    private static final String CSV = "header = false, auto_detect = false, quote = '', escape = ''";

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

    private List<Contender> both(String duck, String click) {
        Path output = directory.resolve("out-sql");
        String copy = "SET memory_limit = '2GiB'; SET preserve_insertion_order = false; COPY (" + duck + ") TO '"
                + output + "' (FORMAT csv, HEADER false, DELIMITER '\\t', QUOTE '', ESCAPE '')";
        String select =
                click + " SETTINGS max_memory_usage = " + (2L << 30) + " INTO OUTFILE '" + output + "' FORMAT TSVRaw";
        return Stream.of(
                        new Contender("DuckDB", false, List.of("duckdb", "-c", copy), output),
                        new Contender("ClickHouse", false, List.of("clickhouse", "local", "--query", select), output))
                .filter(SqlEngines::isInstalled)
                .toList();
    }

    private static boolean isInstalled(Contender contender) {
        String program = contender.command().get(0);
        boolean found = Arrays.stream(System.getenv("PATH").split(":"))
                .anyMatch(path -> Files.isExecutable(Path.of(path, program)));
        if (!found) {
            System.err.println(contender.system() + " is left out, since " + program + " is not on the PATH.");
        }
        return found;
    }
}
