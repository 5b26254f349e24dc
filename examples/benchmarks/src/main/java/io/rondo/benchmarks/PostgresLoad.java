package io.rondo.benchmarks;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;

/** The rows that load and unload a table in a PostgreSQL of their own, which has its default settings. */
final class PostgresLoad implements AutoCloseable {
    static final List<String> NAMES = List.of("postgres", "copy-postgres");

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final long ROWS = 5_000_000;
    private static final long UNLOADED_ROWS = 10_000_000;

    private final Path programs = programs();
    private final Path home = Files.createTempDirectory("rondo-postgres");
    private final String password = UUID.randomUUID().toString();
    private final int port;

    PostgresLoad() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Files.writeString(home.resolve("password"), password);
        if (isRoot()) {
            run(List.of("chown", "-R", "nobody", home.toString()));
        }
        server(
                "initdb",
                "--no-sync",
                "--no-locale",
                "-E",
                "UTF8",
                "-U",
                "etl",
                "-A",
                "scram-sha-256",
                "--pwfile=password");
        server("pg_ctl", "start", "-l", "log", "-o", "-p " + port + " -h 127.0.0.1 -k ''");
    }

    private static Path programs() throws IOException {
        try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
            return Stream.concat(
                            versions.map(version -> version.resolve("bin")),
                            Stream.of(System.getenv("PATH").split(":")).map(Path::of))
                    .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                    .findFirst()
                    .orElseThrow(
                            () -> new PeerProgram.Missing("PostgreSQL is not installed: apt-get install postgresql"));
        }
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    /** The server refuses to run as root. */
    private void server(String program, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(
                isRoot() ? List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups") : List.of());
        words.addAll(List.of(programs.resolve(program).toString(), "-D", "data"));
        words.addAll(List.of(arguments));
        run(words);
    }

    private List<String> run(List<String> words) throws IOException {
        Process process = new ProcessBuilder(words)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IllegalStateException(printed);
        }
        return printed.lines().toList();
    }

    private String uri() {
        return "postgresql://127.0.0.1:" + port + "/postgres?user=etl&password=" + password;
    }

    private List<String> psql(String statement) {
        return List.of(programs.resolve("psql").toString(), "-XqAt", "-c", statement, uri());
    }

    BenchmarkRow row(String name, BenchmarkOptions options, SystemCommands systems)
            throws IOException, InterruptedException {
        return name.equals("copy-postgres") ? unload(name, options, systems) : load(name, options, systems);
    }

    private BenchmarkRow unload(String name, BenchmarkOptions options, SystemCommands systems)
            throws IOException, InterruptedException {
        PeerProgram.DUCKDB.require("checks its result");
        Path directory = options.directory();
        long rows = Math.max(1, (long) (UNLOADED_ROWS * options.scale()));
        run(psql("CREATE TABLE orders (id bigint, customer int, day date, amount numeric(10, 2), note text)"));
        run(psql("\\copy orders FROM " + SqlEngines.literal(orders(directory, rows)) + " CSV HEADER"));
        for (String statement : List.of("ALTER TABLE orders ADD PRIMARY KEY (id)", "VACUUM ANALYZE", "CHECKPOINT")) {
            run(psql(statement));
        }
        Path csv = directory.resolve("out-psql").toAbsolutePath();
        var digests = new ParquetComparison(directory, List.of());
        return new BenchmarkRow(
                name,
                String.format(
                        Locale.ROOT,
                        "%,d rows of a table with a primary key, into Parquet by Rondo and into CSV by psql.",
                        rows),
                output -> output.equals(csv)
                        ? digests.summarizeRows(
                                "read_csv(" + SqlEngines.literal(csv) + ", types = {amount: 'decimal(10, 2)'})")
                        : digests.summarize(output.resolve("orders")),
                List.of(
                        systems.rondoCopy("jdbc:" + uri(), ""),
                        new Contender(
                                "psql \\copy",
                                false,
                                psql("\\copy orders TO " + SqlEngines.literal(csv) + " CSV HEADER"),
                                csv)));
    }

    private BenchmarkRow load(String name, BenchmarkOptions options, SystemCommands systems) throws IOException {
        long rows = Math.max(1, (long) (ROWS * options.scale()));
        Path input = orders(options.directory(), rows);
        run(psql("CREATE TABLE orders (id bigint, customer int, day date, amount numeric(10, 2), note text)"));
        Contender copy = new Contender(
                "psql \\copy",
                false,
                psql("\\copy orders FROM '" + input.toString().replace("'", "''") + "' CSV HEADER"),
                options.directory().resolve("out-psql"));
        return new BenchmarkRow(
                name,
                String.format(
                        Locale.ROOT,
                        "%,d rows of CSV into a table without a primary key, in PostgreSQL with its default settings.",
                        rows),
                this::sumUpAndEmpty,
                List.of(systems.rondoProgram("Rondo", LoadOrders.class, "jdbc:" + uri(), input.toString()), copy));
    }

    /** The checkpoint keeps one run's writes out of the next one's time. */
    private List<String> sumUpAndEmpty(Path output) throws IOException {
        List<String> summary = run(psql("SELECT count(*), sum(hashtext(orders::text)) FROM orders"));
        run(psql("TRUNCATE orders"));
        run(psql("CHECKPOINT"));
        Files.write(output, summary);
        return summary;
    }

    static Path orders(Path directory, long rows) throws IOException {
        Path file = directory.resolve("orders-" + rows + ".csv").toAbsolutePath();
        if (Files.exists(file)) {
            return file;
        }
        System.err.println("making " + file);
        Path begun = directory.resolve(".orders");
        SplittableRandom random = new SplittableRandom(rows);
        try (Writer out = Files.newBufferedWriter(begun)) {
            out.write("id,customer,day,amount,note\n");
            for (long id = 1; id <= rows; id++) {
                out.write(id + "," + random.nextInt(1_000_000) + ","
                        + LocalDate.ofEpochDay(random.nextInt(18_000, 20_000))
                        + "," + BigDecimal.valueOf(random.nextInt(1_000_000), 2) + ",order "
                        + Long.toString(random.nextLong(Long.MAX_VALUE), Character.MAX_RADIX) + "\n");
            }
        }
        return Files.move(begun, file);
    }

    @Override
    public void close() throws IOException {
        server("pg_ctl", "stop", "-m", "immediate");
        RowRunner.remove(home);
    }
}
