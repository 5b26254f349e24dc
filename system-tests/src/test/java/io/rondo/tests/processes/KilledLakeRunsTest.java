package io.rondo.tests.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.client.Jobs;
import io.rondo.client.Rondo;
import io.rondo.testing.fault.Faults;
import io.rondo.testing.s3.ObjectServer;
import io.rondo.tests.commands.Commands;
import io.rondo.tests.faults.FaultsPage;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The job also writes to a bucket, to Iceberg tables, or to both. */
@Tag("full")
class KilledLakeRunsTest extends KilledRuns {
    /** A step of an Iceberg table has many requests. */
    private static final int MAX_LAKE_DELAY_NANOS = 150_000_000;

    /** The children share a temporary directory, like processes of one machine. This JVM stands for another machine. */
    @Test
    void runsThatAlsoWriteToABucketAreRecoveredHereAtOnceAndElsewhereLater() throws Exception {
        withBucket((objects, bucket) -> {
            List<String> jobs = List.of(
                    table("bucket_undone") + ":RUN_DECIDING",
                    table("bucket_finished") + ":OUTPUT_PUBLISHED",
                    table("bucket_file_undone") + ":OUTPUT_READY",
                    table("bucket_file_pending") + ":OUTPUT_PUBLISHING",
                    table("bucket_file_completed") + ":OUTPUT_PUBLISHED",
                    table("bucket_elsewhere") + ":RUN_DECIDED");
            startUntilReached(jobs);
            kill();
            setHeartbeat(objects, bucket, "bucket_elsewhere", System.currentTimeMillis() * 2);
            // The run has local outputs too, so its record is followed only by a command that names it.
            var refusal = Commands.run(2, "recover s3://" + bucket + "/bucket_elsewhere/c")
                    .get("failure");
            assertEquals("output-reserved", refusal.get("code").asText());
            String elsewhere = refusal.get("message").asText().replaceFirst(".* bin/rondo (recover \\S+) .*", "$1");
            assertEquals(
                    "RUNNING", Commands.run(0, elsewhere).at("/runs/0/state").asText());
            setHeartbeat(objects, bucket, "bucket_elsewhere", 0);
            assertEquals(DoomedRuns.ROWS, run("bucket_elsewhere").counter("test", "rows"));

            runInChild(List.of(
                    "bucket_undone",
                    "bucket_finished",
                    "bucket_file_undone",
                    "bucket_file_pending",
                    "bucket_file_completed"));
            for (String job : jobs) {
                assertOnce(objects, bucket, job.split(":", 2)[0]);
            }
        });
    }

    @Test
    @Tag("faults")
    @EnabledIfSystemProperty(named = "rondo.kills", matches = ".+")
    void afterAKillAtARandomMomentTheNextRunLeavesABucketsOutputOnce() throws Exception {
        withBucket((objects, bucket) -> killAtRandom(objects, bucket, "bucket_random_", MAX_DELAY_NANOS));
    }

    @Test
    void runsThatAlsoWriteIcebergTablesAreRecoveredByTheNextRunOrTheCommand() throws Exception {
        List<String> jobs = List.of(
                table("lake_undone") + ":RUN_DECIDING",
                table("lake_finished") + ":SINK_PUBLISHED",
                table("lake_command") + ":RUN_DECIDED");
        startUntilReached(jobs);
        kill();
        assertEquals("FINISHED", recover("lake_command"));
        run("lake_undone");
        run("lake_finished");
        for (String job : jobs) {
            assertOnce(job.split(":", 2)[0]);
        }
    }

    @Test
    @Tag("faults")
    @EnabledIfSystemProperty(named = "rondo.kills", matches = ".+")
    void afterAKillAtARandomMomentTheNextRunLeavesABucketAndIcebergTablesOnce() throws Exception {
        withBucket(ObjectServer.Kind.MINIO, (objects, bucket) -> {
            archiveClasses("bucket_lake_archived");
            int undone = killAtRandom(objects, bucket, "bucket_lake_", MAX_LAKE_DELAY_NANOS);
            String result = undone + " before the decision, " + (KILLS - undone) + " after it";
            FaultsPage.publish("lake-kills", KILLS + " kills", KILLS + " passed", """
                    # A job with a bucket, Iceberg and a database, killed and run again

                    The job writes a directory in a bucket, two Iceberg tables there, two local directories and a PostgreSQL
                    table. Its process gets `kill -9` up to 150 ms after a random fault point. After the next run each output
                    must be there once, with no pending upload, unnamed data file or manifest, table property, staging table
                    or prepared transaction left behind.

                    Of %d kills: %s.""".formatted(KILLS, result));
        });
    }

    @Test
    void aBucketRemembersRunIds() throws Exception {
        withBucket(ObjectServer.Kind.MINIO, (objects, bucket) -> {
            String tables = table("table_bucket_lake_ids");
            Jobs monday = rondo.runId("monday");
            assertFalse(monday.run(DoomedRuns.Job.class, directory.toString(), url, tables)
                    .nothingNew());
            assertTrue(monday.run(DoomedRuns.Job.class, directory.toString(), url, tables)
                    .nothingNew());
            assertRowsOnce(tables);
            assertEquals(
                    List.of((long) DoomedRuns.ROWS, (long) DoomedRuns.ROWS),
                    DoomedRuns.lake("", url, tables).rows(false));
            assertEquals(
                    1,
                    objects.keys(bucket).stream()
                            .filter(key -> key.startsWith(tables + "/c/part-"))
                            .count());
        });
    }

    /** Returns the number of runs that had not decided. */
    private int killAtRandom(ObjectServer objects, String bucket, String prefix, int maxDelayNanos) throws Exception {
        AtomicInteger points = new AtomicInteger();
        try (Rondo counted = Faults.under(
                point -> points.addAndGet(DoomedRuns.isOfJob(point) ? 1 : 0),
                () -> DoomedRuns.engine(directory.toString()))) {
            DoomedRuns.run(counted, directory.toString(), url, table(prefix + "rehearsal"));
        }
        Random random = new Random(SEED);
        int undecided = 0;
        for (int i = 0; i < KILLS; i++) {
            String name = table(prefix + i);
            startUntilReached(List.of(name + ":" + random.nextInt(points.get() - 1)));
            LockSupport.parkNanos(random.nextInt(maxDelayNanos));
            kill();
            Pattern decided = Pattern.compile(name + "/.*/(decision|_SUCCESS)");
            undecided += objects.keys(bucket).stream().anyMatch(decided.asMatchPredicate()) ? 0 : 1;
            setHeartbeat(objects, bucket, name, 0);
            assertTrue(end(rondo, name).matches("succeeded|output-exists"), name + ", seed " + SEED);
            assertOnce(objects, bucket, name);
        }
        return undecided;
    }

    private void runInChild(List<String> names) throws IOException {
        try (BufferedReader lines =
                start(names.stream().map(name -> name + ":1000").toList())) {
            for (String name : names) {
                assertEquals("ended", lines.readLine(), name);
            }
        }
    }

    private void assertOnce(ObjectServer objects, String bucket, String name) throws Exception {
        List<String> keys = objects.keys(bucket).stream()
                .filter(key -> key.startsWith(name + "/"))
                .toList();
        boolean file = name.contains("file");
        assertEquals(file ? 1 : 2, keys.size(), keys + ", seed " + SEED);
        assertEquals(name + (file ? "/c.txt" : "/c/_SUCCESS"), keys.get(0));
        assertEquals(
                DoomedRuns.ROWS,
                objects.text(bucket, keys.get(keys.size() - 1)).lines().count());
        assertOnce(name);
    }
}
