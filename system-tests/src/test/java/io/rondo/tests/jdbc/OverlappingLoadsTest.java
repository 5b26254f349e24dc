package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.fault.FaultPoint;
import io.rondo.client.JobFailed;
import io.rondo.client.JobResult;
import io.rondo.client.PortableProgram;
import io.rondo.client.Rondo;
import io.rondo.iceberg.Iceberg;
import io.rondo.iceberg.IcebergTable;
import io.rondo.jdbc.Jdbc;
import io.rondo.jdbc.WriteMode;
import io.rondo.testing.fault.Faults;
import io.rondo.tests.jdbc.WrittenDatabases.Kind;
import io.rondo.tests.jdbc.WrittenDatabases.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A whole job runs while another one to the same table stands still. */
@Tag("slow")
class OverlappingLoadsTest {
    @TempDir
    static Path directory;

    private static WrittenDatabases databases;
    private static Rondo newer;

    record Price(int day, String price) {}

    @BeforeAll
    static void start() {
        databases = new WrittenDatabases(directory);
        newer = Rondo.embedded();
    }

    @AfterAll
    static void stop() throws IOException {
        newer.close();
        databases.close();
    }

    /** Returns the older job's failure, or an empty text. */
    private static String overtake(FaultPoint point, PortableProgram older, PortableProgram later) throws Exception {
        FutureTask<JobResult> overtaking =
                new FutureTask<>(() -> Faults.under(any -> {}, () -> assertDoesNotThrow(() -> newer.run(later))));
        String failure = "";
        try (Rondo paused = Faults.under(
                reached -> {
                    if (reached == point) {
                        overtaking.run();
                    }
                },
                Rondo::embedded)) {
            paused.run(older);
        } catch (JobFailed e) {
            failure = e.getMessage();
        }
        assertTrue(overtaking.isDone(), failure);
        overtaking.get();
        return failure;
    }

    /** @param day 0 to replace all rows */
    private static PortableProgram replace(String url, int day, String price) {
        return plan -> plan.createDataset(List.of(new Price(day, price)), Price.class)
                .write(Jdbc.database(url)
                        .table(
                                "prices",
                                Price.class,
                                day == 0 ? WriteMode.replaceAll() : WriteMode.replaceWhere("day = " + day)));
    }

    @OnDatabases
    void theOlderReplacementOfATableNeverWins(Kind kind) throws Exception {
        Schema schema = databases.newSchema(kind);
        String url = schema.url();
        schema.sql("CREATE TABLE prices (day int PRIMARY KEY, price varchar(9))");
        String failure = overtake(FaultPoint.RUN_RECORDED, replace(url, 0, "old"), replace(url, 0, "new"));
        assertTrue(failure.contains("began after this one"), failure);
        assertEquals(List.of("new"), schema.sql("SELECT price FROM prices"));

        assertEquals("", overtake(FaultPoint.RUN_RECORDED, replace(url, 1, "monday"), replace(url, 2, "tuesday")));
        assertEquals(List.of("new", "monday", "tuesday"), schema.sql("SELECT price FROM prices ORDER BY day"));

        if (!kind.prepares()) { // a prepared transaction makes the later job wait
            assertEquals("", overtake(FaultPoint.SINK_PUBLISHING, replace(url, 0, "old"), replace(url, 0, "newest")));
            assertEquals(List.of("newest"), schema.sql("SELECT price FROM prices"));
        }
        assertEquals(List.of(), schema.leftovers());
    }

    private static IcebergTable prices(String lake) {
        return Iceberg.jdbc("jdbc:sqlite:" + lake + ".db", lake).table("db.prices");
    }

    private static PortableProgram overwrite(String lake, boolean partitions, int days, String price) {
        return plan -> plan.createDataset(
                        IntStream.range(0, days)
                                .mapToObj(day -> new Price(day, price))
                                .toList(),
                        Price.class)
                .write((partitions
                                ? prices(lake).overwritePartitions(Price.class)
                                : prices(lake).overwrite(Price.class))
                        .creatingTable("day"));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "RUN_RECORDED, false, new",
        "RUN_RECORDED, true, new",
        "SINK_PUBLISHING, false, new",
        "SINK_PUBLISHING, true, new old"
    })
    void theOlderOverwriteOfAnIcebergTableNeverWins(FaultPoint point, boolean partitions, String expected)
            throws Exception {
        String lake = directory + "/" + point + partitions;
        String failure = overtake(point, overwrite(lake, partitions, 2, "old"), overwrite(lake, partitions, 1, "new"));
        assertTrue(
                point == FaultPoint.RUN_RECORDED ? failure.contains("began after this one") : failure.isEmpty(),
                failure);
        assertEquals(
                expected,
                Databases.all(prices(lake).read(Price.class)).stream()
                        .sorted(Comparator.comparing(Price::day))
                        .map(Price::price)
                        .collect(Collectors.joining(" ")));
    }
}
