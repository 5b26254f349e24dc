package io.rondo.iceberg;

import static io.rondo.iceberg.TableReadingTest.items;
import static io.rondo.iceberg.TableReadingTest.refused;
import static io.rondo.iceberg.TableReadingTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.local.TestJob;
import io.rondo.iceberg.TableReadingTest.Item;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import io.rondo.plan.storage.JobStorages;
import io.rondo.testing.postgres.Postgres;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs write and read tables of a JDBC catalog in PostgreSQL. */
@Tag("process")
@MiniClusterTest(shared = true)
class RealCatalogsTest {
    private JobStorages.Use storages;

    static final class Appends implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Iceberg lake = new TestCatalog(args.get(0), args.get(1)).iceberg().password(() -> Postgres.PASSWORD);
            long from = Long.parseLong(args.get(2));
            plan.read(Range.of(Long.parseLong(args.get(3)) - from, 1))
                    .mapWithKey((number, nothing) -> new Item(from + number, "n" + (from + number)))
                    .write(lake.table("db.t").append(Item.class).creatingTable("bucket(2, id)"));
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
    void postgresWithTablesInTheStore(MiniCluster cluster) throws Exception {
        try (Postgres database = new Postgres()) {
            String url = database.address() + "?sslmode=disable&user=etl";
            Iceberg lake = Iceberg.jdbc(url, "rondo:/warehouse").password(() -> Postgres.PASSWORD);
            refused("holds no Iceberg catalog", () -> read(lake, "db.t"));
            cluster.run(TestJob.of(Appends.class, url, "rondo:/warehouse", 0, 3));
            cluster.run(TestJob.of(Appends.class, url, "rondo:/warehouse", 3, 5));
            assertEquals(items(0, 5), read(lake, "db.t"));
            refused("no such table", () -> read(lake, "db.other"));
            assertFalse(refused("refuses", () -> read(Iceberg.jdbc(url + "&password=guess", "w"), "db.t"))
                    .contains("guess"));
            database.stop();
            refused("cannot be reached", () -> read(lake, "db.t"));
        }
    }
}
