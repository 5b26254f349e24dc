package io.rondo.minicluster.programs;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.decimalMean;
import static io.rondo.api.Aggregates.deviation;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Aggregate;
import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Aggregates whose keys and states are held in columns give what the local runner gives. */
@MiniClusterTest(shared = true)
class AggregatesInBatchesTest {
    @TempDir
    Path directory;

    record Shop(String town, Integer number) {}

    record Sale(long id, Long customer, BigDecimal amount) {
        /** The first thousand sales have no shop, and the last thousand no customer. */
        static Sale of(long id) {
            return new Sale(id, id >= 3000 ? null : id % 700, BigDecimal.valueOf(id % 4, 2));
        }

        Shop shop() {
            return id < 1000 ? null : new Shop("town", id < 2000 ? null : (int) id / 1000);
        }
    }

    record Visits(Integer number, long sales, String town) {}

    static final class Sales implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Sale> sales = plan.read(Range.of(4000, 2)).mapWithKey((id, none) -> Sale.of(id));
            steps(args.get(0), sales).write(Text.table(args.get(1)));
        }

        private static Dataset<?, ?> steps(String kind, Dataset<Long, Sale> sales) {
            return switch (kind) {
                case "customers" ->
                    sales.groupBy(Sale::shop)
                            .aggregate(countDistinct(Sale::customer))
                            .mapWithKey((shop, customers) -> (shop == null ? "none" : shop.number()) + " " + customers)
                            .distinct();
                case "copied keys" -> visits(sales.filter(sale -> sale.id() >= 1000));
                case "null key" -> visitsOrNull(sales);
                case "shops" -> sales.groupBy(sale -> sale.id() % 2).aggregate(countDistinct(Sale::shop));
                case "all customers" -> sales.aggregate(countDistinct(Sale::customer));
                case "all" -> summary(sales);
                default -> summary(sales.filter(sale -> false));
            };
        }

        private static Dataset<?, ?> visits(Dataset<Long, Sale> sales) {
            Aggregate<Sale, Long> count = count();
            return sales.groupBy(Sale::shop)
                    .aggregate(List.of(count), (shop, of) -> new Visits(shop.number(), of.get(count), shop.town()))
                    .map(visits -> visits.town() + " " + visits.number() + " " + visits.sales())
                    .distinct();
        }

        private static Dataset<?, ?> visitsOrNull(Dataset<Long, Sale> sales) {
            Aggregate<Sale, Long> count = count();
            return sales.groupBy(Sale::shop)
                    .aggregate(
                            List.of(count),
                            (shop, of) -> shop == null
                                    ? new Visits(0, of.get(count), "none")
                                    : new Visits(shop.number(), of.get(count), shop.town()))
                    .map(visits -> visits.town() + " " + visits.number() + " " + visits.sales())
                    .distinct();
        }

        private static Dataset<Void, String> summary(Dataset<Long, Sale> sales) {
            List<Aggregate<Sale, ?>> aggregates = List.of(
                    count(Sale::customer),
                    sum(sale -> sale.id() < 2000 ? Long.MAX_VALUE : 1 - Long.MAX_VALUE),
                    min(Sale::customer),
                    max(Sale::amount),
                    mean(Sale::id),
                    mean(sale -> sale.amount()),
                    decimalMean(Sale::amount, 4),
                    deviation(sale -> sale.id() == 7 ? 1 : null));
            return sales.aggregate(aggregates, all -> all.toString().replace(",", ""));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "customers, 2 700;3 0;none 700;null 700;",
        "copied keys, town 2 1000;town 3 1000;town null 1000;",
        "null key, none 0 1000;town 2 1000;town 3 1000;town null 1000;",
        "shops, 0:3;1:3;",
        "all customers, 700;",
        "all, [3000 2000 0 0.03 1999.5 0.015 0.0150 null];",
        "none, [0 null null null null null null null];"
    })
    void bothRunnersGiveTheExpectedRecords(String kind, String records, MiniCluster cluster) throws Exception {
        String expected = records.replace(':', '\t').replace(';', '\n');
        TestJob job = TestJob.of(Sales.class, kind, directory.resolve("out")).reducers(1);

        assertEquals(expected, LocalJobRunner.run(job).text("main"));
        cluster.run(job);
        assertEquals(expected, Files.readString(directory.resolve("out/part-r-00000")));
    }
}
