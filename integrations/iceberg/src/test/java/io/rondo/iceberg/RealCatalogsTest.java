package io.rondo.iceberg;

import static io.rondo.iceberg.TableReadingTest.ITEMS;
import static io.rondo.iceberg.TableReadingTest.NAME;
import static io.rondo.iceberg.TableReadingTest.items;
import static io.rondo.iceberg.TableReadingTest.refused;
import static io.rondo.iceberg.TableReadingTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.TestJob;
import io.rondo.engine.data.storage.JobStorages;
import io.rondo.engine.planned.io.ConnectorRefusal;
import io.rondo.iceberg.TableReadingTest.Item;
import io.rondo.iceberg.catalog.OpenCatalog;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.testing.postgres.Postgres;
import io.rondo.testing.s3.Endpoint;
import io.rondo.testing.s3.ObjectServer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables of a JDBC catalog in PostgreSQL, and of SeaweedFS's REST catalog. */
@Tag("full")
@MiniClusterTest(shared = true)
class RealCatalogsTest {
    @TempDir
    Path directory;

    private JobStorages.Use storages;

    static final class Appends implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Iceberg lake = new TestCatalog(args.get(0), args.get(1)).iceberg().password(() -> Postgres.PASSWORD);
            long from = Long.parseLong(args.get(2));
            plan.read(Range.of(Long.parseLong(args.get(3)) - from, 1))
                    .mapWithKey((number, nothing) -> new Item(from + number, "n" + (from + number)))
                    .write(lake.table(args.get(4)).append(Item.class).creatingTable("bucket(2, id)"));
        }
    }

    static final class ReadsWithToken implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Iceberg lake = Iceberg.rest(args.get(0)).secret("token", () -> VendingFront.TOKEN);
            plan.read(lake.table("db.t").read(Item.class)).map(Item::id).write(Text.values(args.get(1)));
        }
    }

    @BeforeEach
    void useStorages(MiniCluster cluster) {
        storages = JobStorages.use(cluster.storages()::of);
    }

    @AfterEach
    void leaveStorages() {
        storages.close();
    }

    private static List<Item> read(Iceberg lake, String table) throws Exception {
        return rows(lake.table(table).read(Item.class)).stream()
                .sorted(Comparator.comparing(Item::id))
                .toList();
    }

    @Test
    @Tag("smoke")
    void postgresWithTablesInTheStore(MiniCluster cluster) throws Exception {
        try (Postgres database = new Postgres()) {
            String url = database.address() + "?sslmode=disable&user=etl";
            Iceberg lake = Iceberg.jdbc(url, "rondo:/warehouse").password(() -> Postgres.PASSWORD);
            refused("holds no Iceberg catalog", () -> read(lake, "db.t"));
            cluster.run(TestJob.of(Appends.class, url, "rondo:/warehouse", 0, 3, "db.t"));
            cluster.run(TestJob.of(Appends.class, url, "rondo:/warehouse", 3, 5, "db.t"));
            assertEquals(items(0, 5), read(lake, "db.t"));
            refused("no such table", () -> read(lake, "db.other"));
            assertFalse(refused("refuses", () -> read(Iceberg.jdbc(url + "&password=guess", "w"), "db.t"))
                    .contains("guess"));
            String beside = database.newSchema("beside");
            refused("another schema", () -> read(Iceberg.jdbc(beside, "w"), "db.t"));
            database.stop();
            refused("cannot be reached", () -> read(lake, "db.t"));
        }
    }

    @Test
    @Tag("smoke")
    void restWithTablesInABucket(MiniCluster cluster) throws Exception {
        try (ObjectServer objects = new ObjectServer(ObjectServer.Kind.SEAWEEDFS)) {
            Endpoint.Restore settings = objects.useInThisJvm();
            try (settings) {
                String uri = objects.newCatalog();
                try (OpenCatalog catalog = new TestCatalog(uri, "unused").open(cluster.storages()::of)) {
                    catalog.namespaces().createNamespace(NAME.namespace());
                    new ForeignFiles(catalog.catalog().createTable(NAME, ITEMS)).append(items(0, 3));
                }
                assertEquals(items(0, 3), read(Iceberg.rest(uri), "db.t"));
                refused("no such table", () -> read(Iceberg.rest(uri), "db.other"));
                refused("no namespace", () -> read(Iceberg.rest(uri), "other.t"));
                writeToTableBucket(cluster, uri);

                IcebergTable written = Iceberg.rest(uri).table("made.t");
                new Lake.Job<>(written.append(Item.class).creatingTable("bucket(2, id)"), items(0, 3)).run();
                new Lake.Job<>(written.append(Item.class), items(3, 5)).run();
                assertEquals(items(0, 5), read(Iceberg.rest(uri), "made.t"));
                new Lake.Job<>(written.overwrite(Item.class), items(7, 9)).run();
                assertEquals(items(7, 9), read(Iceberg.rest(uri), "made.t"));

                System.setProperty("aws.secretAccessKey", "wrong");
                refused("", () -> read(Iceberg.rest(uri), "db.t"));
                readWithVendedKeys(cluster, new VendingFront(uri, objects));
            }
        }
    }

    /** A table bucket takes only the names that Iceberg's library gives, and no directory in {@code metadata/}. */
    private static void writeToTableBucket(MiniCluster cluster, String uri) throws Exception {
        cluster.run(TestJob.of(Appends.class, uri, "unused", 0, 3, "db.w"));
        cluster.run(TestJob.of(Appends.class, uri, "unused", 3, 5, "db.w"));
        assertEquals(items(0, 5), read(Iceberg.rest(uri), "db.w"));

        IcebergTable written = Iceberg.rest(uri).table("db.w");

        try (OpenCatalog catalog = new TestCatalog(uri, "unused").open(cluster.storages()::of)) {
            Table table = catalog.catalog().loadTable(TableIdentifier.of("db", "w"));
            table.updateProperties()
                    .set(TableProperties.WRITE_METADATA_LOCATION, table.location() + "/metadata/below")
                    .commit();
        }
        Lake.Job<Item> denied = new Lake.Job<>(written.append(Item.class), items(0, 1));
        String denial = assertThrows(ConnectorRefusal.class, () -> denied.step(Lake.Job.RESERVE))
                .getMessage();
        assertTrue(denial.contains("metadata/below"), denial);
        denied.abort();
    }

    private void readWithVendedKeys(MiniCluster cluster, VendingFront front) throws Exception {
        Iceberg lake = Iceberg.rest(front.uri());
        try (front) {
            Path out = directory.resolve("out");
            cluster.run(TestJob.of(ReadsWithToken.class, front.uri(), out.toUri()));
            assertEquals(List.of(0L, 1L, 2L), TableJobsTest.ids(out));
            assertFalse(refused("denies access", () -> read(lake.secret("token", () -> "guess"), "db.t"))
                    .contains("guess"));
        }
        refused("cannot be reached", () -> read(lake, "db.t"));
    }
}
