package io.rondo.iceberg;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.planned.io.TrackedSink;
import io.rondo.engine.planned.io.TrackedSink.Finding;
import io.rondo.iceberg.Lake.Job;
import io.rondo.iceberg.write.SchemaChanges;
import io.rondo.iceberg.write.TableTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types.NestedField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables that follow their records, and what a position learns of them. */
@Tag("slow")
class TableMirrorTest {
    record Narrow(int id, int amount, int old) {}

    record Wide(long id, Integer amount, String added) {}

    record Retyped(long id, String amount) {}

    @TempDir
    Path directory;

    private Lake lake;
    private IcebergTable table;

    @BeforeEach
    void open() throws Exception {
        lake = new Lake(TestCatalog.sqlite(directory));
        table = lake.table("t");
        upsert(1);
    }

    @AfterEach
    void close() throws IOException {
        lake.close();
    }

    private void upsert(int id) throws Exception {
        new Job<>(table.upsert(Narrow.class, "id").mirroring(), List.of(new Narrow(id, 10, 7))).run();
    }

    private List<String> columns() {
        return lake.load("t").schema().columns().stream().map(NestedField::name).toList();
    }

    @Test
    void columnsAreWidenedAtOnceAndDroppedOnlyByTheCommit() throws Exception {
        List<Wide> rows = List.of(new Wide(1, 11, "a"), new Wide(3_000_000_000L, null, "b"));
        IcebergSink<Wide> sink = table.upsert(Wide.class, "id").mirroring();
        new Job<>(sink, rows).take(Job.RESERVE, Job.PUBLISH).abort();
        assertEquals(List.of(new Narrow(1, 10, 7)), TableReadingTest.rows(table.read(Narrow.class)));
        new Job<>(sink, rows).run();
        assertEquals(rows, TableReadingTest.rows(table.read(Wide.class)));
        assertEquals(List.of("id", "amount", "added"), columns());
        lake.assertTidy("t", "afterwards");
    }

    @Test
    void aSinkTellsItsChangesAndMayKeepColumnsRequired() throws Exception {
        TableTarget mirror = table.overwrite(Wide.class).mirroring().target();
        assertEquals(
                List.of(
                        "it turns id from int into long",
                        "it allows nulls in amount",
                        "it adds added string",
                        "it drops old"),
                SchemaChanges.of(mirror, lake.load("t")));
        new Job<>(new IcebergSink<Wide>(mirror.keepingRequired()), List.of(new Wide(1, 11, "a"))).run();
        assertEquals(List.of("it allows nulls in amount"), SchemaChanges.of(mirror, lake.load("t")));
    }

    @Test
    void onlyAnOverwriteReplacesAType() throws Exception {
        List<Retyped> rows = List.of(new Retyped(1, "ten"));
        TableReadingTest.refused(
                "Overwrite the table once",
                () -> table.upsert(Retyped.class, "id").mirroring().check(List.of()));
        new Job<>(table.overwrite(Retyped.class).mirroring(), rows)
                .take(Job.RESERVE, Job.PUBLISH)
                .abort();
        new Job<>(table.overwrite(Retyped.class).mirroring(), rows).run();
        assertEquals(rows, TableReadingTest.rows(table.read(Retyped.class)));
        assertEquals(List.of("id", "amount"), columns());
    }

    @Test
    void aRollbackAndADropAreToldFromExpiry() throws Exception {
        TrackedSink sink = table.upsert(Narrow.class, "id").tracked();
        Optional<String> before = Optional.of(sink.inspect(Optional.empty()).text());
        upsert(2);
        lake.load("t").expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();
        assertEquals(Finding.INTACT, sink.inspect(before).finding());
        before = Optional.of(sink.inspect(before).text());
        long earlier = lake.load("t").currentSnapshot().snapshotId();
        upsert(3);
        lake.load("t").manageSnapshots().rollbackTo(earlier).commit();
        assertEquals(Finding.ROLLED_BACK, sink.inspect(before).finding());
        before = Optional.of(sink.inspect(before).text());
        upsert(3);
        assertEquals(Finding.INTACT, sink.inspect(before).finding());
        lake.catalog.catalog().dropTable(TableIdentifier.of("db", "t"), false);
        upsert(4);
        assertEquals(Finding.DROPPED, sink.inspect(before).finding());
    }

    @Test
    void aKeyThatAFailedOverwriteHasAddedFindsNoOldRows() throws Exception {
        List<Wide> rows = List.of(new Wide(1, 11, "a"));
        IcebergSink<Wide> upsert = table.upsert(Wide.class, "added").mirroring();
        new Job<>(table.overwrite(Wide.class).mirroring(), rows)
                .take(Job.RESERVE, Job.PUBLISH)
                .abort();
        TableReadingTest.refused("Overwrite the table once", () -> upsert.check(List.of()));
        new Job<>(table.overwrite(Wide.class).mirroring(), rows).run();
        upsert.check(List.of());
    }

    @Test
    void aRewriteDoesNotHideThatOldRowsLackTheKey() throws Exception {
        upsert(2);
        var failing = new Job<>(table.overwrite(Wide.class).mirroring(), List.of(new Wide(1, 11, "a")))
                .take(Job.RESERVE, Job.PUBLISH);
        lake.load("t").rewriteManifests().clusterBy(file -> 0).commit();
        failing.abort();
        assertEquals(List.of("id", "amount", "old", "added"), columns());
        for (long expired : List.of(0L, Long.MAX_VALUE)) {
            lake.load("t").expireSnapshots().expireOlderThan(expired).commit();
            TableReadingTest.refused(
                    "Overwrite the table once",
                    () -> table.upsert(Wide.class, "added").mirroring().check(List.of()));
        }
    }

    record Nested(int id, String amount, List<Narrow> parts) {}

    @Test
    void aFailedJobLeavesTheColumnsThatAnotherEngineMayBeWriting() throws Exception {
        new Job<>(table.upsert(Wide.class, "id").mirroring(), List.of(new Wide(1, 11, "a")))
                .take(Job.RESERVE, Job.PUBLISH)
                .abort();
        assertEquals(List.of("id", "amount", "old", "added"), columns());
        lake.assertTidy("t", "afterwards");
    }

    @Test
    void theNextRunDropsTheColumnsThatAFailedJobHasLeft() throws Exception {
        new Job<>(table.overwrite(Nested.class).mirroring(), List.of(new Nested(1, "ten", List.of())))
                .take(Job.RESERVE, Job.PUBLISH)
                .abort();
        upsert(2);
        assertEquals(List.of("id", "amount", "old"), columns());
        lake.assertTidy("t", "afterwards");
    }

    @Test
    void aFailedJobLeavesTheColumnsThatAnotherWrites() throws Exception {
        List<Wide> rows = List.of(new Wide(1, 11, "a"));
        IcebergSink<Wide> sink = table.upsert(Wide.class, "id").mirroring();
        var failing = new Job<>(sink, rows).take(Job.RESERVE, Job.WRITE);
        var other = new Job<>(sink, rows).take(Job.RESERVE, Job.PREPARE);
        failing.abort();
        other.take(Job.PREPARE, Job.END);
        assertEquals(rows, TableReadingTest.rows(table.read(Wide.class)));
    }

    @Test
    void aKeyWithValuesOutlastsExpiry() throws Exception {
        IcebergSink<Wide> sink = table.upsert(Wide.class, "added").mirroring();
        new Job<>(table.overwrite(Wide.class).mirroring(), List.of(new Wide(1, 11, "a"))).run();
        lake.load("t").rewriteManifests().clusterBy(file -> 0).commit();
        lake.load("t").expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();
        sink.check(List.of());
    }
}
