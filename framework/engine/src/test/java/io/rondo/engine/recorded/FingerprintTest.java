package io.rondo.engine.recorded;

import static io.rondo.api.Aggregates.approximateDistinct;
import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.deviation;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.median;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A job that a release has stored is taken up only if its program has the same fingerprint now. */
class FingerprintTest {
    private record Sale(String shop, long cents, double weight, BigDecimal price) {}

    static final class EveryShuffle implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<String, Sale> sales = plan.read(Text.lines("in"))
                    .map(line -> new Sale(line, 1, 1, BigDecimal.ONE))
                    .keyBy(Sale::shop);
            sales.byKey()
                    .aggregate(
                            List.of(
                                    count(),
                                    sum(Sale::cents),
                                    sum(Sale::price),
                                    mean(Sale::cents),
                                    mean(Sale::weight),
                                    mean(Sale::price),
                                    mean(sale -> (Number) sale.price()),
                                    deviation(Sale::weight),
                                    median(Sale::weight),
                                    countDistinct(Sale::cents),
                                    approximateDistinct(Sale::cents),
                                    min(Sale::price)),
                            (shop, all) -> shop)
                    .write(Text.table("aggregates"));
            sales.byKey()
                    .aggregate(countDistinct(Sale::cents))
                    .distinct()
                    .sortedBy(count -> count)
                    .write(Text.table("distinct"));
            sales.byKey()
                    .top(2, Sale::cents)
                    .top(3, Sale::weight)
                    .limit(2)
                    .map(Sale::cents)
                    .write(Text.table("tops"));
            sales.byKey()
                    .sortedBy(Sale::cents)
                    .rank((sale, rank) -> rank)
                    .join(sales.byKey().count(), Long::sum)
                    .write(Text.table("ranks"));
        }
    }

    @Test
    void isThatOfRelease09b44998() {
        assertEquals(
                "e2823bdead4d721c37d002197364ab1949e2d86437f678aaa5477932d15f305c",
                Plans.define(new EveryShuffle(), List.of()).fingerprint());
    }
}
