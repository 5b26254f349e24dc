package io.rondo.benchmarks;

import io.rondo.benchmarks.owncode.OwnCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** All rows of the benchmark but the suites of {@link TpchTable} and {@link ShapeTable}. Inputs are generated when their row is requested. */
final class BenchmarkTable {
    /** In the order of execution. Two run only on request, since they need other builds: tpch-spark and upsert. */
    static final List<String> NAMES = List.of(
            "tpch",
            "tpch-decimals",
            "tpch-heap",
            "tpch-workers",
            "tpch-bucket",
            "tpch-spark",
            "groupings",
            "joins",
            "chores",
            "csv-query",
            "csv-to-parquet",
            "small",
            "warm",
            "wordcount",
            "wordcount-groups",
            "simhash",
            "trigrams",
            "sort",
            "hadoop-wordcount",
            "hadoop-terasort",
            "hadoop-streaming",
            "secondarysort",
            "join-reduce",
            "pagerank",
            "files",
            "incremental",
            "postgres",
            "copy-csv",
            "copy-gzip",
            "copy-json",
            "copy-parquet",
            "copy-postgres",
            LakeUpsert.NAME,
            "store-sync");

    /** The rows that run by default. */
    static final List<String> DEFAULTS = NAMES.stream()
            .filter(name -> !List.of("tpch-spark", LakeUpsert.NAME).contains(name))
            .toList();

    private static final long GIGABYTE = 1_000_000_000;
    private static final int ROW = 100;

    private final Path directory;
    private final Inputs inputs;
    private final SystemCommands systems;
    private final Optional<Path> text;

    private final double scale;
    private final TpchTable tpch;
    private final HadoopJars hadoop;
    private final Conversions conversions;

    BenchmarkTable(BenchmarkOptions options, SystemCommands systems, TpchTable tpch) {
        this.directory = options.directory();
        this.inputs = new Inputs(directory);
        this.systems = systems;
        this.text = options.text();

        this.scale = options.scale();
        this.tpch = tpch;
        this.hadoop = new HadoopJars(directory, systems);
        this.conversions = new Conversions(directory, systems, scaled(10_000_000));
    }

    private long scaled(long full) {
        return Math.max(1, (long) (full * scale));
    }

    private Path text() throws IOException {
        return text.isPresent() ? text.get() : inputs.text(scaled(1_200 * GIGABYTE / 1_000));
    }

    BenchmarkRow row(String name) throws IOException, InterruptedException {
        return switch (name) {
            case "csv-query" -> tpch.csvQuery(name);
            case "csv-to-parquet" -> tpch.csvToParquet(name);
            case "copy-csv" -> conversions.row(name, "CSV", ".csv");
            case "copy-gzip" -> conversions.row(name, "gzipped CSV", ".csv.gz");
            case "copy-json" -> conversions.row(name, "JSON Lines", ".jsonl");
            case "copy-parquet" -> conversions.row(name, "Parquet", ".parquet");
            case "small" -> small();
            case "warm" -> warm();
            case "wordcount" -> wordCount();
            case "wordcount-groups" -> groups();
            case "simhash" -> ownCode(name, "Similar lines by their fingerprints", 12_000_000);
            case "trigrams" -> ownCode(name, "An index of trigrams, with a record for most bytes", 24_000_000);
            case "sort" -> sort(name);
            case "hadoop-wordcount" -> hadoop.wordCount(name, text());
            case "hadoop-terasort" -> hadoop.teraSort(name, scaled(GIGABYTE / ROW));
            case "hadoop-streaming" -> hadoop.streaming(name, inputs.orders(scaled(300_000_000), 2_000_000));
            case "secondarysort" -> secondarySort(name);
            case "join-reduce" -> join(name);
            case "pagerank" -> pageRank();
            case "files" -> files();
            case "incremental" -> incremental();
            case "store-sync" -> store(name);
            default -> throw new IllegalArgumentException("There is no row " + name + ". The rows are " + NAMES + ".");
        };
    }

    private BenchmarkRow small() throws IOException, InterruptedException {
        Path input = inputs.text(1_000_000);
        List<Contender> all = new ArrayList<>(List.of(systems.rondo("Rondo", "wordcount", input)));
        all.add(systems.rondoSource("Rondo, source file", "WordCount", input));
        all.add(systems.spark("wordcount", input));
        all.add(systems.hadoop("local", "wordcount", input));
        all.add(systems.hadoop("yarn", "wordcount", input));
        return new BenchmarkRow("small", "Word count of 1 MB, from a cold start.", false, all);
    }

    private BenchmarkRow warm() throws IOException {
        Path input = inputs.text(1_000_000);
        return new BenchmarkRow(
                "warm",
                "**Warm:** word count of 1 MB from a long-lived client, after fifty runs on the same cluster.",
                false,
                List.of(systems.rondoCluster("Rondo, live client", 100, "WordCount", "put:" + input, "OUTPUT")));
    }

    private BenchmarkRow wordCount() throws IOException {
        Path input = text();
        List<Contender> all = new ArrayList<>();
        all.add(systems.rondo("Rondo", "wordcount", input));
        all.add(systems.rondo("Rondo, byte views", "wordcount-bytes", input));
        all.addAll(new SqlEngines(directory).wordCount(input));
        all.add(systems.spark("wordcount", input));
        all.add(systems.hadoop("local", "wordcount", input));
        all.add(systems.hadoop("yarn", "wordcount", input));
        return new BenchmarkRow("wordcount", "Word count of " + megabytes(input) + " into sorted parts.", false, all);
    }

    private BenchmarkRow groups() throws IOException {
        Path input = text();
        return new BenchmarkRow(
                "wordcount-groups",
                "Word count of " + megabytes(input) + " without a combiner.",
                false,
                List.of(
                        systems.rondo("Rondo", "wordcount-groups", input),
                        systems.spark("wordcount-groups", input),
                        systems.hadoop("local", "wordcount-groups", input)));
    }

    private BenchmarkRow ownCode(String name, String work, long bytes) throws IOException {
        Path input = inputs.text(scaled(bytes));
        return new BenchmarkRow(
                name,
                work + "; " + megabytes(input) + " of input.",
                false,
                List.of(
                        systems.rondoProgram("Rondo", OwnCode.class, name, input.toString()),
                                systems.streams(name, input),
                        systems.withBenchmarks(systems.spark(name, input)),
                                systems.withBenchmarks(systems.hadoop("local", name, input))));
    }

    private BenchmarkRow sort(String name) throws IOException, InterruptedException {
        long scaled = scaled(10_000_000);
        refuseFullDisk(4 * ROW * scaled);
        Path input = rows(scaled);
        List<Contender> all =
                new ArrayList<>(List.of(systems.rondo("Rondo", "terasort", input), systems.gnuSort(input)));
        all.addAll(new SqlEngines(directory).sort(input));
        all.addAll(List.of(systems.spark("sort", input), systems.hadoop("local", "sort", input)));
        return new BenchmarkRow(
                name, String.format(Locale.ROOT, "Total-order sort of %,d rows of 100 bytes.", scaled), true, all);
    }

    private void refuseFullDisk(long bytes) {
        long free = directory.toFile().getUsableSpace();
        if (free < bytes) {
            throw new IllegalArgumentException("The row needs " + bytes / 1_000_000 + " MB of disk, and " + directory
                    + " has " + free / 1_000_000 + " MB. Name another directory with --folder.");
        }
    }

    private Path rows(long count) throws IOException, InterruptedException {
        Path file = directory.resolve("rows-" + count);
        if (!Files.exists(file)) {
            System.err.println("making " + file);
            Contender maker = systems.rondo("rows", "teragen", Path.of(Long.toString(count)));
            MeasuredProcess.run(maker.command(), directory, directory.resolve("log-rows"));
            Path begun = directory.resolve(".rows");
            try (var out = Files.newOutputStream(begun);
                    Stream<Path> parts = Files.list(maker.output())) {
                for (Path part : (Iterable<Path>)
                        parts.filter(path -> path.getFileName().toString().startsWith("part-"))
                                .sorted()::iterator) {
                    Files.copy(part, out);
                }
            }
            Files.move(begun, file, StandardCopyOption.ATOMIC_MOVE);
            RowRunner.remove(maker.output());
        }
        return file;
    }

    private BenchmarkRow secondarySort(String name) throws IOException {
        Path input = inputs.readings(scaled(GIGABYTE));
        return new BenchmarkRow(
                name,
                "The latest reading of each station, by a secondary sort; " + megabytes(input) + " of input.",
                false,
                List.of(systems.rondo("Rondo", name, input), systems.spark(name, input)));
    }

    private BenchmarkRow join(String name) throws IOException {
        long customers = scaled(2_000_000);
        Path known = inputs.customers(customers);
        Path orders = inputs.orders(scaled(GIGABYTE), customers);
        Contender rondo = systems.rondo("Rondo", name, known, orders);
        return new BenchmarkRow(
                name,
                "Reduce-side join of " + megabytes(orders) + " of orders with their customers.",
                false,
                List.of(rondo, systems.spark("join", known, orders)));
    }

    private BenchmarkRow pageRank() throws IOException {
        long edges = scaled(10_000_000);
        Path input = inputs.edges(edges);
        return new BenchmarkRow(
                "pagerank",
                String.format(Locale.ROOT, "PageRank, 10 iterations on %,d edges.", edges),
                Comparison.roundedLines(),
                List.of(
                        systems.rondo("Rondo", "pagerank", input).withArgument("10"),
                        systems.spark("pagerank", input).withArgument("10")));
    }

    private BenchmarkRow files() throws IOException {
        Path one = inputs.text(scaled(GIGABYTE));
        return new BenchmarkRow(
                "files",
                "Word count of " + megabytes(one) + ", in one file and in 10,000.",
                false,
                List.of(
                        systems.rondo("Rondo, one file", "wordcount", one),
                        systems.rondo("Rondo, 10,000 files", "wordcount", inputs.pieces(one, 10_000))));
    }

    private BenchmarkRow incremental() throws IOException, InterruptedException {
        long consumed = scaled(100_000);
        return new BenchmarkRow(
                "incremental",
                "Word count of ten new files of 100 kB, alone and among files that an earlier run has read.",
                false,
                List.of(
                        systems.rondo("Rondo, ten files", "wordcount", inputs.pieces(inputs.text(1_000_000), 10)),
                        afterConsuming(consumed),
                        afterConsuming(2 * consumed)));
    }

    /** Each run begins with a copy of the same position. */
    private Contender afterConsuming(long count) throws IOException, InterruptedException {
        Path input = directory.resolve("arrived-" + count);
        Path saved = directory.resolve("position-" + count);
        Path position = directory.resolve("position");
        Contender job = systems.rondo(String.format(Locale.ROOT, "Rondo, after %,d files", count), "wordcount", input)
                .withOptions("--incremental", position.toString());
        if (!Files.exists(saved)) {
            System.err.println("making " + input);
            for (Path stale : List.of(input, position, job.output())) {
                RowRunner.remove(stale);
            }
            Files.createDirectories(input);
            for (long i = 0; i < count; i++) {
                Files.writeString(input.resolve("earlier-" + i), "word\n");
            }
            MeasuredProcess.run(job.command(), directory, directory.resolve("log-arrived"));
            try (Stream<Path> news = Files.list(inputs.pieces(inputs.text(1_000_000), 10))) {
                for (Path file : news.toList()) {
                    Files.copy(file, input.resolve(file.getFileName()));
                }
            }
            Files.move(position, saved);
        }
        return job.afterCopying(saved, position);
    }

    private BenchmarkRow store(String name) throws IOException, InterruptedException {
        List<Contender> all = new ArrayList<>(List.of(systems.rondoStore("Rondo", scale)));
        all.add(systems.hdfsStore("HDFS 3.4.2", scale));
        return new BenchmarkRow(
                name,
                "Two threads write and read two files of " + (long) (512 * scale)
                        + " MiB.\nBoth sides sync chunks and journals before they acknowledge.",
                false,
                all);
    }

    static String megabytes(Path file) throws IOException {
        return Files.size(file) / 1_000_000 + " MB";
    }
}
