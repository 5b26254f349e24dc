package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.engine.data.storage.Storage;
import io.rondo.s3.S3Storage;
import io.rondo.testing.postgres.Postgres;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.faults.FaultsPage;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * {@link MirrorJob} runs once a day while all that is ordinary in a year happens to it, and nobody resets anything. Spark
 * and PyIceberg must read the rows of the {@link Shop}'s model. {@code -Drondo.days=365} makes it a whole year.
 */
@Tag("full")
@EnabledIfEnvironmentVariable(
        named = "RONDO_SPARK_LAKE",
        matches = ".+",
        disabledReason = "It needs Spark and PyIceberg: source .ci/lake-readers.sh")
class YearTest extends KilledRuns {
    private static final int DAYS = Integer.getInteger("rondo.days", 12);

    /** The days between two rounds of maintenance. */
    private static final int MONTH = Math.min(30, DAYS / 2);

    private static final int NEW_COLUMNS = DAYS / 4 + 1;
    private static final int BROKEN_FILE = DAYS / 3 + 1;
    private static final int MOVE = 2 * DAYS / 3;
    private static final int BACKDATED_ROW = 5 * DAYS / 6;

    /** The last days take turns with the first of another year, so that the machine's speed affects both alike. */
    private static final int COMPARED_DAYS = DAYS / 15;

    private static final int DAYS_PER_KILL = 12;

    /** Fewer than a run reaches. */
    private static final int FAULT_POINTS = 36;

    private static final int MAX_DELAY = 100_000_000;
    private static final long MAX_METADATA_BYTES = 10 << 20;
    private static final List<String> TABLES = List.of("customers", "orders");

    private final Random random = new Random(SEED);
    private int kills;
    private long mostMetadata;

    /** A shop with a bucket and a catalog of its own, and the commands of its operator. */
    private final class Site {
        final ObjectServer objects;
        final String bucket;
        final String root;
        final String jobUrl;
        final String urlWithPassword;
        final Shop shop;
        final List<Long> nanos = new ArrayList<>();

        Site(ObjectServer objects, String bucket, String database) {
            this.objects = objects;
            this.bucket = bucket;
            this.root = "s3://" + bucket + "/shop";
            Postgres.sql(server.adminUrl(), "CREATE DATABASE " + database + " OWNER etl");
            this.urlWithPassword = server.url().replace("/postgres?", "/" + database + "?");
            this.jobUrl = url.replace("/postgres?", "/" + database + "?");
            this.shop = new Shop(objects, bucket, urlWithPassword, random);
        }

        String submission() throws IOException {
            return String.join(
                    " ",
                    "--reject-files",
                    emptyJar().toString(),
                    MirrorJob.class.getName(),
                    jobUrl,
                    root,
                    shop.landing(),
                    shop.isWide() ? "wide" : "narrow");
        }

        JsonNode run(int exit) throws Exception {
            return Commands.run(exit, "submit --quiet " + submission());
        }

        void timedRun() throws Exception {
            long start = System.nanoTime();
            run(0);
            nanos.add(System.nanoTime() - start);
        }

        void killedRun() throws Exception {
            killedRun(String.valueOf(random.nextInt(FAULT_POINTS)));
        }

        /** The next run is a day later, so the heartbeat is old. */
        void killedRun(String when) throws Exception {
            List<String> arguments = new ArrayList<>(List.of(when));
            arguments.addAll(List.of(submission().split(" ")));
            BufferedReader lines = start(DoomedRuns.Submit.class, arguments);
            assertEquals(DoomedRuns.REACHED, lines.readLine(), Files.readString(directory.resolve("log")));
            LockSupport.parkNanos(random.nextInt(MAX_DELAY));
            kill();
            setHeartbeat(objects, bucket, "shop", 0);
            kills++;
        }

        /** The name of the position's input that begins so. */
        String input(String start) throws Exception {
            return Commands.run(0, "position show " + root + "/position").findValuesAsText("input").stream()
                    .filter(name -> name.startsWith(start))
                    .findFirst()
                    .orElseThrow();
        }

        long metadataBytes() throws IOException {
            return new S3Storage()
                    .listTree(root + "/warehouse").stream()
                            .filter(file -> file.uri().contains("/metadata/"))
                            .mapToLong(Storage.Entry::length)
                            .sum();
        }

        double medianSeconds() {
            return nanos.stream().sorted().toList().get(nanos.size() / 2) / 1e9;
        }
    }

    @Test
    void otherEnginesReadTheModelsRowsAfterAYearWithoutAReset() throws Exception {
        withBucket(ObjectServer.Kind.MINIO, (objects, bucket) -> {
            if (DAYS > 4 * MONTH) {
                archiveClasses("bucket_lake_archived");
            }
            Site site = new Site(objects, bucket, "old");
            Site young = new Site(objects, objects.newBucket(), "young");
            try (LakeReaders readers =
                    new LakeReaders(site.urlWithPassword, site.root + "/warehouse", objects.environment(), directory)) {
                for (int day = 1; day <= DAYS; day++) {
                    live(site, readers);
                    if (day > DAYS - COMPARED_DAYS) {
                        young.shop.nextDay();
                        young.timedRun();
                    }
                }
                assertRows(site, readers);
            }
            mostMetadata = Math.max(mostMetadata, site.metadataBytes());
            assertTrue(mostMetadata < MAX_METADATA_BYTES, mostMetadata + " bytes of metadata");
            if (COMPARED_DAYS > 0) {
                report(site, young);
            }
        });
    }

    private void live(Site site, LakeReaders readers) throws Exception {
        Shop shop = site.shop;
        int day = shop.today() + 1;
        if (day == NEW_COLUMNS) {
            shop.addColumns();
        }
        shop.nextDay();
        shop.deleteFilesOlderThan(MONTH);
        if (day == BROKEN_FILE) {
            shop.landBrokenFile();
        }
        if (day == MOVE) {
            move(site);
        } else if (day == BACKDATED_ROW) {
            backdate(site);
        } else if (day % MONTH == 0) {
            maintain(site, readers);
        } else if (day == NEW_COLUMNS - 1 || day == MOVE - 1) {
            // The next run is another command, and has to finish or undo this one.
            site.killedRun((SEED % 2 == 0) == (day < NEW_COLUMNS) ? "RUN_DECIDED" : "RUN_DECIDING");
        } else if (day > DAYS - COMPARED_DAYS) {
            site.timedRun();
        } else if (day > 1 && day < DAYS && random.nextInt(DAYS_PER_KILL) == 0) {
            site.killedRun();
        } else {
            site.run(0);
        }
    }

    private void move(Site site) throws Exception {
        String before = site.shop.landing();
        site.shop.moveLanding();
        assertEquals("position-of-other-input", site.run(2).at("/failure/code").asText());
        Commands.run(0, "position move " + site.root + "/position " + before + " " + site.shop.landing());
        site.run(0);
    }

    /** The run is refused, and its operator lets the next one read the last days again. */
    private void backdate(Site site) throws Exception {
        site.run(0);
        String before = site.shop.backdateCustomer();
        JsonNode result = site.run(2);
        assertEquals("rows-below-position", result.at("/failure/code").asText(), result + ", seed " + SEED);
        Commands.run(0, List.of("position", "set", site.root + "/position", site.input("changed in "), before));
        site.run(0);
    }

    /** Spark and {@code rondo maintain} take turns, each beside the remains of a run that was killed. */
    private void maintain(Site site, LakeReaders readers) throws Exception {
        Shop shop = site.shop;
        site.run(0);
        assertRows(site, readers);
        mostMetadata = Math.max(mostMetadata, site.metadataBytes());
        int month = shop.today() / MONTH;
        LocalDate oldest = Shop.day(shop.today() - Math.max(MONTH / 2, DAYS / 3));
        readers.spark("DELETE FROM shop.orders WHERE day < DATE '" + oldest + "'");
        shop.forgetOrdersBefore(oldest);
        if (month == (DAYS / MONTH + 1) / 2) {
            readers.spark("ALTER TABLE shop.customers SET TBLPROPERTIES ('format-version' = '3')");
        }
        shop.changeMore();
        site.killedRun();
        for (String table : TABLES) {
            if (month % 2 == 1) {
                readers.spark("CALL system.rewrite_data_files(table => 'shop." + table
                        + "', options => map('min-input-files', '2'))");
                readers.spark("CALL system.expire_snapshots(table => 'shop." + table
                        + "', older_than => TIMESTAMP '2999-01-01 00:00:00')");
            } else {
                Commands.run(0, "maintain --name lake --keep-days 0 " + site.urlWithPassword + " shop." + table);
            }
        }
        site.run(0);
    }

    private static void assertRows(Site site, LakeReaders readers) throws Exception {
        for (String table : TABLES) {
            String which = table + " on day " + site.shop.today() + ", seed " + SEED;
            String columns = site.shop.columns(table);
            List<String> expected = site.shop.rows(table);
            assertIterableEquals(
                    expected,
                    readers.spark("SELECT " + columns + " FROM shop." + table + " ORDER BY id"),
                    "Spark, " + which);
            assertIterableEquals(expected, readers.pyIceberg("shop." + table, columns), "PyIceberg, " + which);
        }
        assertEquals(site.shop.rejects(), rejects(site), "rejects, seed " + SEED);
    }

    private static long rejects(Site site) {
        return site.objects.keys(site.bucket).stream()
                .filter(key -> key.startsWith("shop/rejects/part-"))
                .mapToLong(key -> site.objects.text(site.bucket, key).lines().count())
                .sum();
    }

    private void report(Site site, Site young) {
        String result = String.format(
                Locale.ROOT,
                "the rows are right; at most %.1f MiB of metadata; the last runs take %.2f of the first runs' time",
                mostMetadata / (double) (1 << 20),
                site.medianSeconds() / young.medianSeconds());
        FaultsPage.publish(
                "year",
                DAYS + " days, " + kills + " kills",
                result,
                String.format(Locale.ROOT, """
                # A year of a daily job

                One job upserts the changes of a PostgreSQL table into an Iceberg table in MinIO, and appends the files of a
                landing prefix to another. On the way both get a column, files and a row come late, a file is broken, the
                prefix moves, old files and orders are deleted, and one table changes to format version 3. Each month Spark or
                `rondo maintain` compacts and expires, while a killed run awaits its recovery. Before that, and in the end,
                Spark and PyIceberg must read the rows of a model.

                %d days, on which %d runs got `kill -9`: %s.

                The last runs take turns with the first runs on new tables, in one JVM. Their medians are %.2f s and %.2f s.""", DAYS, kills, result, site.medianSeconds(), young.medianSeconds()));
    }
}
