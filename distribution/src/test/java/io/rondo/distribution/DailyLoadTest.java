package io.rondo.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.testing.postgres.Postgres;
import io.rondo.testing.s3.ObjectServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the archive's {@code examples load} on {@code -Drondo.days=N} days of arriving files. Half of the runs get
 * {@code kill -9} and are just started again.
 */
class DailyLoadTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final int DAYS = Integer.getInteger("rondo.days", 4);

    /** The commit is a short stretch near the end of a run, so half of the kills fall into this last part. */
    private static final double LAST_PART = 0.3;

    /** The days that may be added while all kills have come too late. */
    private static final int SPARE_DAYS = 20;

    private static final String HITS = "killed runs";
    private static final int EXIT_BY_SIGKILL = 137;

    /** How often a run may be refused while a cluster finishes the job of a killed command. */
    private static final int MAX_REFUSALS = 100;

    private static final String EXPORT = """
            import io.rondo.api.*;
            import io.rondo.formats.Json;
            import io.rondo.iceberg.Iceberg;

            public class Export implements Program {
                record Order(long id, java.time.LocalDate day, String customer, java.math.BigDecimal amount) {}

                public void define(Plan plan, Args args) {
                    plan.read(Iceberg.jdbc(args.get(0), "unused").table("shop.orders").read(Order.class))
                            .map(order -> order.id() + "," + order.day() + "," + order.customer() + "," + order.amount())
                            .write(Text.values(args.get(2) + "/orders"));
                    plan.read(Json.rows(args.get(1) + "/rejects", Reject.class))
                            .map(reject -> reject.file().replaceFirst(".*/", "") + ":" + reject.line())
                            .write(Text.values(args.get(2) + "/rejects"));
                }
            }
            """;

    @TempDir
    static Path unpacked;

    private static Path installation;

    @TempDir
    Path work;

    private final Random random = new Random(SEED);
    private final Map<String, String> environment = new HashMap<>();
    private final Map<String, Integer> tally = new TreeMap<>();

    /** How long the last whole run took. */
    private long runMillis = 3000;

    /** @param options those of the example, after its directory */
    private record Shop(
            ArrivingOrders.Inbox inbox, String directory, String catalog, String database, String... options) {}

    @BeforeAll
    static void install() throws Exception {
        installation = unpacked;
        String script = "tar -xzf \"$0\" --strip-components=1 && bin/settings >/dev/null"; // prepares the quick start
        Process process = new ProcessBuilder("bash", "-c", script, System.getProperty("archive"))
                .directory(installation.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = String.join("\n", process.inputReader().lines().toList());
        assertEquals(0, process.waitFor(), printed);
    }

    @Test
    @Tag("full")
    void threeDays() throws Exception {
        live(3, new Engine.Local(installation, work), inOneDirectory());
    }

    @Test
    @Tag("faults")
    void withoutACluster() throws Exception {
        live(DAYS, new Engine.Local(installation, work), inOneDirectory());
    }

    /** Table, rejects and position are in the store. Half of the kills take the whole cluster too. */
    @Test
    @Tag("faults")
    void onACluster() throws Exception {
        Shop local = inOneDirectory();
        String[] options = {
            "--input", "file:" + work + "/shop/in", "--catalog", local.catalog(), "--database", local.database()
        };
        try (Engine cluster = new Engine.Cluster(installation, work)) {
            live(DAYS, cluster, new Shop(local.inbox(), "rondo:/shop", local.catalog(), local.database(), options));
        }
    }

    @Test
    @Tag("faults")
    void onSpark() throws Exception {
        Path jar = installation.resolve("lib/spark/rondo-spark.jar");
        live(DAYS, new Engine.Spark(installation, work, jar), inOneDirectory());
    }

    @Test
    @Tag("faults")
    void withABucketAndPostgres() throws Exception {
        try (ObjectServer objects = new ObjectServer(ObjectServer.Kind.MINIO);
                Postgres server = Postgres.withDefaults()) {
            environment.putAll(objects.environment());
            environment.putAll(Map.of("CATALOG_SECRET", Postgres.PASSWORD, "DATABASE_PASSWORD", Postgres.PASSWORD));
            String bucket = objects.newBucket();
            String url = server.address() + "?sslmode=disable&user=etl";
            Shop shop = new Shop(
                    (name, text, day) -> objects.put(bucket, "shop/in/" + name, text),
                    "s3://" + bucket + "/shop",
                    server.url(),
                    server.url(),
                    "--catalog",
                    url,
                    "--database",
                    url);
            live(DAYS, new Engine.Local(installation, work), shop);
            assertEquals(List.of(), objects.pendingUploads(bucket));
        }
    }

    private Shop inOneDirectory() throws IOException {
        Path in = Files.createDirectories(work.resolve("shop/in"));
        return new Shop(
                (name, text, day) -> Files.setLastModifiedTime(
                        Files.writeString(in.resolve(name), text),
                        FileTime.from(day.atStartOfDay().toInstant(ZoneOffset.UTC))),
                "shop",
                "jdbc:sqlite:" + work.resolve("shop/catalog.db"),
                "jdbc:sqlite:" + work.resolve("shop/totals.db"));
    }

    private void live(int days, Engine engine, Shop shop) throws Exception {
        int[] kills = new int[days + SPARE_DAYS + 1];
        for (int i = 0; i < days; i++) {
            kills[random.nextInt(days)]++;
        }
        ArrivingOrders files = new ArrivingOrders(random, shop.inbox());
        List<String> load = new ArrayList<>(List.of("examples", "load", shop.directory()));
        Collections.addAll(load, shop.options());
        for (int day = 0; day < days || !tally.containsKey(HITS); day++) {
            String when = "day " + (day + 1) + ", seed " + SEED;
            assertTrue(day < days + SPARE_DAYS, "no kill has hit a run by " + when);
            files.deliverLate(0.3);
            files.nextDay();
            for (int left = kills[day]; left > 0; left--) {
                if (!runAndKill(engine, load, when)) { // nothing is left to load today
                    kills[day + 1] += left;
                    break;
                }
                files.deliverLate(0.2);
            }
            if (day >= days - 1) {
                files.deliverLate(1);
            }
            runToTheEnd(engine, load, when);
            assertEquals(files.totals(), totals(shop.database()), when + "\n" + log());
        }
        Files.writeString(work.resolve("Export.java"), EXPORT);
        List<String> export = List.of("Export.java", shop.catalog(), shop.directory(), "file:" + work + "/export");
        assertEquals(0, start(engine, export).waitFor(), log());
        assertEquals(files.orders(), exported("orders"), "seed " + SEED);
        assertEquals(files.rejects(), exported("rejects"), "seed " + SEED);
        System.out.println(engine.getClass().getSimpleName() + ", " + days + " days, " + files + ": " + tally);
    }

    /** Returns whether the run was still alive. */
    private boolean runAndKill(Engine engine, List<String> load, String when) throws Exception {
        double moment = 1 - random.nextDouble() * (random.nextBoolean() ? LAST_PART : 1);
        boolean all = random.nextBoolean();
        long began = System.nanoTime();
        Process run = start(engine, load);
        run.waitFor((long) (moment * runMillis), TimeUnit.MILLISECONDS);
        boolean ended = run.destroyForcibly().waitFor() != EXIT_BY_SIGKILL;
        if (ended) {
            assertTrue(run.exitValue() == 0 || wasRefused(engine), when + "\n" + log());
            if (run.exitValue() == 0) {
                noteDuration(began); // or the next kills would come too late as well
            }
            count("runs that ended before their kill");
        } else {
            count(HITS);
        }
        countRecoveries();
        if (all && engine.outlivesCommands()) {
            engine.restart();
            count("killed clusters");
        }
        return !ended;
    }

    private void runToTheEnd(Engine engine, List<String> load, String when) throws Exception {
        for (int refusals = 0; ; refusals++) {
            long began = System.nanoTime();
            if (start(engine, load).waitFor() == 0) {
                noteDuration(began);
                countRecoveries();
                return;
            }
            assertTrue(wasRefused(engine) && refusals < MAX_REFUSALS, when + "\n" + log());
            count("refusals");
        }
    }

    private void noteDuration(long began) throws IOException {
        if (!log().contains("\"nothingNew\":true")) {
            runMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        }
    }

    private boolean wasRefused(Engine engine) throws IOException {
        return engine.outlivesCommands() && log().matches("(?s).*\"code\":\"(output-reserved|position-moved)\".*");
    }

    private void countRecoveries() throws IOException {
        if (log().contains("Undid a run")) {
            count("undone by the next run");
        }
        if (log().contains("Finished a run")) {
            count("finished by the next run");
        }
    }

    private void count(String what) {
        tally.merge(what, 1, Integer::sum);
    }

    private Process start(Engine engine, List<String> arguments) throws IOException {
        ProcessBuilder submit = engine.submit();
        submit.command().add("--json");
        submit.command().addAll(arguments);
        submit.environment().putAll(environment);
        return submit.redirectErrorStream(true)
                .redirectOutput(work.resolve("log").toFile())
                .start();
    }

    private String log() throws IOException {
        return new String(Files.readAllBytes(work.resolve("log")), StandardCharsets.UTF_8);
    }

    private static List<String> totals(String url) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SELECT customer, orders, amount FROM totals")) {
            while (found.next()) {
                BigDecimal amount = new BigDecimal(found.getString(3)).setScale(2);
                rows.add(found.getString(1) + "," + found.getLong(2) + "," + amount);
            }
        }
        return rows.stream().sorted().toList();
    }

    private List<String> exported(String name) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(work.resolve("export").resolve(name))) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().startsWith("part-")) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        return lines.stream().sorted().toList();
    }
}
