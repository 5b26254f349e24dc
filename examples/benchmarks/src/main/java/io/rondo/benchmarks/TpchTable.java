package io.rondo.benchmarks;

import io.rondo.benchmarks.cluster.StandingCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The benchmarks on the tables of TPC-H. A query on one input is the same row in each suite, so the suites share its
 * runs and its expected answer.
 */
final class TpchTable {
    static final List<String> SUITES =
            List.of("tpch", "tpch-decimals", "tpch-heap", "tpch-workers", "tpch-bucket", "tpch-spark");

    /** A fold and a join, so that the cluster has warm task processes. */
    private static final List<String> WARM_UP_QUERIES = List.of("1", "3");

    private static final double SMALLEST_SCALE = 0.01;
    private static final String DUCKDB = PeerProgram.DUCKDB.system;
    private static final String LINE_ITEM = """
            {l_orderkey: 'BIGINT', l_partkey: 'BIGINT', l_suppkey: 'BIGINT', l_linenumber: 'INTEGER',
             l_quantity: 'DOUBLE', l_extendedprice: 'DOUBLE', l_discount: 'DOUBLE', l_tax: 'DOUBLE',
             l_returnflag: 'VARCHAR', l_linestatus: 'VARCHAR', l_shipdate: 'DATE', l_commitdate: 'DATE',
             l_receiptdate: 'DATE', l_shipinstruct: 'VARCHAR', l_shipmode: 'VARCHAR', l_comment: 'VARCHAR'}""";

    private final Path directory;
    private final SystemCommands systems;
    private final TpchInputs inputs;
    private final double large;
    private final double medium;

    /** @param factor for the scales of 10 and 3 */
    TpchTable(Path directory, SystemCommands systems, double factor) {
        this.directory = directory;
        this.systems = systems;
        this.inputs = new TpchInputs(directory, systems);
        this.large = Math.max(SMALLEST_SCALE, 10 * factor);
        this.medium = Math.max(SMALLEST_SCALE, 3 * factor);
    }

    private interface Rows {
        List<BenchmarkRow> of(int query) throws IOException;
    }

    QuerySuite suite(String name, StandingCluster cluster, StandingBucket bucket)
            throws IOException, InterruptedException {
        String work = "TPC-H at scale " + TpchInputs.text(large) + " on Parquet";
        return switch (name) {
            case "tpch" -> engines(name, work);
            case "tpch-decimals" -> decimals(name, work);
            case "tpch-heap" -> heap(name, work);
            case "tpch-workers" -> workers(name, work, cluster);
            case "tpch-bucket" -> bucket(name, bucket);
            case "tpch-spark" -> spark(name);
            default -> throw new IllegalArgumentException("There is no suite " + name + ".");
        };
    }

    private QuerySuite engines(String name, String work) throws IOException, InterruptedException {
        Path tables = inputs.parquet(large);
        boolean duckDb = PeerProgram.DUCKDB.takesPart();
        return suite(
                name,
                work + ", with joins in the order of the FROM clause and conditions last.",
                TpchQuery.NUMBERS,
                number -> {
                    TpchQuery query = TpchQuery.of(number, large);
                    List<Contender> all = withDuckDb(query, tables, duckDb);
                    all.set(
                            0,
                            systems.rondo(
                                    "Rondo",
                                    "tpch",
                                    List.of("--sql-order", Integer.toString(number), tables.toString())));
                    all.add(systems.sparkSql(query.sql(), tables, query.tables()));
                    return List.of(row(query, tables, all));
                });
    }

    private QuerySuite decimals(String name, String work) throws IOException, InterruptedException {
        Path tables = inputs.decimals(large);
        boolean duckDb = PeerProgram.DUCKDB.takesPart();
        return suite(name, work + ", with money as decimals.", List.of(1, 6), number -> {
            TpchQuery query = TpchQuery.of(number, large).withRoundedMeans();
            List<Contender> all = withDuckDb(query, tables, duckDb);
            all.set(0, all.get(0).withArgument("--decimals"));
            return List.of(row(query, tables, all));
        });
    }

    private QuerySuite heap(String name, String work) throws IOException, InterruptedException {
        Path tables = inputs.parquet(large);
        return suite(name, work + ", with the default heap and with one of 512 MB.", TpchQuery.NUMBERS, number -> {
            Contender limited = rondo("Rondo, 512 MB", number, tables).withVariable("RONDO_HEAP_MB=512");
            return List.of(row(TpchQuery.of(number, large), tables, List.of(rondo("Rondo", number, tables), limited)));
        });
    }

    private QuerySuite workers(String name, String work, StandingCluster cluster)
            throws IOException, InterruptedException {
        Path tables = inputs.parquet(large);
        String addresses = cluster.addresses();
        for (String number : WARM_UP_QUERIES) {
            Contender job = systems.rondoClient("warm-up", addresses, "tpch", List.of(number, "file:" + tables));
            MeasuredProcess.run(job.withOptions("--overwrite").command(), directory, directory.resolve("log-warm-up"));
            RowRunner.remove(job.output());
        }
        String how =
                ", embedded and on a cluster with two worker processes, which read the same files.\nThe cluster is **warm**: it has already run queries "
                        + String.join(" and ", WARM_UP_QUERIES) + ".";
        return suite(name, work + how, TpchQuery.NUMBERS, number -> {
            Contender client = systems.rondoClient(
                    "Rondo, two workers", addresses, "tpch", List.of(Integer.toString(number), "file:" + tables));
            return List.of(row(TpchQuery.of(number, large), tables, List.of(rondo("Rondo", number, tables), client)));
        });
    }

    private QuerySuite bucket(String name, StandingBucket bucket) throws IOException, InterruptedException {
        bucket.start();
        Path tables = inputs.parquet(medium);
        for (String table : List.of("customer.parquet", "orders.parquet", "lineitem.parquet")) {
            String uri = StandingBucket.URI_OF_ROOT + "/" + table;
            MeasuredProcess.run(
                    systems.put(tables.resolve(table), uri, bucket.variables(false)),
                    directory,
                    directory.resolve("log-put"));
        }
        String delay = StandingBucket.DELAY.toMillis() + " ms";
        String work =
                "TPC-H at scale " + TpchInputs.text(medium) + " on Parquet, from local files and from MinIO on the same"
                        + " machine,\nalso with " + delay + " of delay for each request. The memory is Rondo's alone.";
        return suite(name, work, List.of(1, 3, 6), number -> {
            List<String> arguments = List.of(Integer.toString(number), StandingBucket.URI_OF_ROOT);
            List<Contender> all = List.of(
                    rondo("Rondo", number, tables),
                    systems.rondo("Rondo, bucket", "tpch", arguments).withVariables(bucket.variables(false)),
                    systems.rondo("Rondo, bucket, " + delay, "tpch", arguments).withVariables(bucket.variables(true)));
            return List.of(row(TpchQuery.of(number, medium), tables, all));
        });
    }

    private QuerySuite spark(String name) throws IOException, InterruptedException {
        Path tables = inputs.parquet(medium);
        String work = "TPC-H at scale " + TpchInputs.text(medium)
                + " on Parquet, on the same local Spark with the same memory.";
        return suite(name, work, TpchQuery.NUMBERS, number -> {
            TpchQuery query = TpchQuery.of(number, medium);
            List<Contender> both = List.of(
                    SystemCommands.onSpark(rondo("Rondo on Spark", number, tables)),
                    systems.sparkSql(query.sql(), tables, query.tables()));
            return List.of(new BenchmarkRow(
                    name + "-" + tables.getFileName() + "-q" + number, query.sql(), query.comparison(), both));
        });
    }

    private static QuerySuite suite(String name, String work, List<Integer> numbers, Rows rows) throws IOException {
        SortedMap<Integer, List<BenchmarkRow>> queries = new TreeMap<>();
        for (int number : numbers) {
            queries.put(number, rows.of(number));
        }
        return new QuerySuite(name, work, queries);
    }

    private static BenchmarkRow row(TpchQuery query, Path tables, List<Contender> contenders) {
        return new BenchmarkRow(
                tables.getFileName() + "-q" + query.number(), query.sql(), query.comparison(), contenders);
    }

    private Contender rondo(String system, int query, Path tables) {
        return systems.rondo(system, "tpch", List.of(Integer.toString(query), tables.toString()));
    }

    private List<Contender> withDuckDb(TpchQuery query, Path tables, boolean duckDb) {
        List<Contender> all = new ArrayList<>(List.of(rondo("Rondo", query.number(), tables)));
        if (duckDb) {
            String views = query.tables().stream()
                    .map(table -> view(table, SqlEngines.literal(tables.resolve(table + ".parquet"))))
                    .collect(Collectors.joining());
            all.add(duckDb(DUCKDB, views, query.sql(), "FORMAT csv"));
        }
        return all;
    }

    private static String view(String table, String source) {
        return "CREATE VIEW " + table + " AS FROM " + source + "; ";
    }

    private Contender duckDb(String system, String preparation, String query, String format) {
        Path output = directory.resolve("out-sql");
        return new Contender(
                system, false, SqlEngines.duckDb(preparation + SqlEngines.copy(query, output, format)), output);
    }

    BenchmarkRow csvQuery(String name) throws IOException, InterruptedException {
        Path tables = inputs.csv(medium);
        TpchQuery query = TpchQuery.of(1, medium);
        List<Contender> all = new ArrayList<>();
        all.add(onCsv("Rondo", tables));
        all.add(onCsv("Rondo, 1% bad rows", inputs.csvWithBadRows(medium))
                .withOptions(
                        "--overwrite", "--rejects", directory.resolve("rejects").toString()));
        if (PeerProgram.DUCKDB.takesPart()) {
            all.add(duckDb(DUCKDB, view("lineitem", readCsv(tables)), query.sql(), "FORMAT csv"));
        }
        return new BenchmarkRow(name, "Query 1 of TPC-H on " + csvSize(tables) + ".", query.comparison(), all);
    }

    private Contender onCsv(String system, Path tables) {
        return systems.rondo(system, "tpch", List.of("1", tables.toString()))
                .withArgument("--format")
                .withArgument("csv");
    }

    BenchmarkRow csvToParquet(String name) throws IOException, InterruptedException {
        PeerProgram.DUCKDB.require("checks its result");
        Path tables = inputs.csv(medium);
        return new BenchmarkRow(
                name,
                "Conversion of " + csvSize(tables) + " to Parquet.",
                new ParquetComparison(directory, List.of()),
                List.of(
                        systems.rondo("Rondo", "tpch", List.of("convert", tables.toString())),
                        duckDb(
                                DUCKDB,
                                "SET preserve_insertion_order = false; ",
                                "FROM " + readCsv(tables),
                                "FORMAT parquet")));
    }

    private static String readCsv(Path tables) {
        return "read_csv(" + SqlEngines.literal(tables.resolve("lineitem.tbl"))
                + ", delim = '|', header = true, auto_detect = false, columns = " + LINE_ITEM + ")";
    }

    private static String csvSize(Path tables) throws IOException {
        return Files.size(tables.resolve("lineitem.tbl")) / 1_000_000 + " MB of CSV";
    }
}
