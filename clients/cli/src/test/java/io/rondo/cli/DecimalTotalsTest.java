package io.rondo.cli;

import static io.rondo.command.ExitCode.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Aggregates;
import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.Decimal;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Sums of decimals from Parquet are those of BigDecimal, in batches that longs can take and in those that they cannot. */
class DecimalTotalsTest extends DailyRuns {
    private static final int ROWS = 25_000;

    record Item(
            long id,
            @Decimal(precision = 18, scale = 2) BigDecimal price,
            @Decimal(precision = 4, scale = 3) BigDecimal rate) {
        static Item of(long n) {
            long cents = n == 20_001 ? 900_000_000_000_000_000L : n / 2000 == 4 ? n << 40 : n * 7919 % 10_007 - 6000;
            return new Item(n % 3, BigDecimal.valueOf(cents, 2), BigDecimal.valueOf(n % 200, 3));
        }

        BigDecimal net() {
            return price.multiply(BigDecimal.ONE.subtract(rate));
        }
    }

    record Total(long id, BigDecimal net, double rate) {}

    public static final class Store implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Csv.rows(args.get(0), Row.class))
                    .map(row -> Item.of(row.id()))
                    .write(Parquet.rows(args.get(1)));
        }
    }

    public static final class Totals implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var net = Aggregates.sum(Item::net);
            var rate = Aggregates.mean(Item::rate);
            plan.read(Parquet.rows(args.get(0), Item.class))
                    .groupBy(Item::id)
                    .aggregate(List.of(net, rate), (id, of) -> new Total(id, of.get(net), of.get(rate)))
                    .write(Csv.rows(args.get(1)));
        }
    }

    @Test
    void sumsAndMeansAreExact() throws IOException {
        put(
                "ids.csv",
                LongStream.range(0, ROWS).mapToObj(Long::toString).collect(Collectors.joining("\n", "id\n", "\n")));
        submit(SUCCEEDED, "", Store.class, "@/ids.csv @/in");
        submit(SUCCEEDED, "", Totals.class, "@/in @/out");
        List<String> expected = new ArrayList<>();
        LongStream.range(0, ROWS)
                .mapToObj(Item::of)
                .collect(Collectors.groupingBy(Item::id))
                .forEach((id, items) -> {
                    BigDecimal net = items.stream().map(Item::net).reduce(BigDecimal.ZERO, BigDecimal::add);
                    BigDecimal rates = items.stream().map(Item::rate).reduce(BigDecimal.ZERO, BigDecimal::add);
                    expected.add(id + "," + net + ","
                            + rates.divide(BigDecimal.valueOf(items.size()), MathContext.DECIMAL128)
                                    .doubleValue());
                });
        assertEquals(expected.stream().sorted().toList(), rows("out"));
    }
}
