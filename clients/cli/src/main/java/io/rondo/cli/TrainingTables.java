package io.rondo.cli;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Aggregate;
import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Lookup;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.codec.Descending;
import io.rondo.base.config.SettingKey;
import io.rondo.client.JobFailed;
import io.rondo.client.Rondo;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;

/** The jobs on tables of a {@link TrainingRun}: they use the common formats, types and steps on a few rows. */
final class TrainingTables {
    private static final int ROWS = 20;

    record Item(long id, int kind, String name, double amount, BigDecimal price, LocalDate day) {}

    record Group(String name, int kind) {}

    record Summary(String name, double amount, double mean, BigDecimal price, LocalDate last, long items) {
        Summary plus(Summary other) {
            return new Summary(name, amount + other.amount, mean, price.add(other.price), last, items + other.items);
        }
    }

    record Rank(@Descending double amount, String name) {}

    private TrainingTables() {}

    static void run(Path directory) throws IOException, InterruptedException, JobFailed {
        StringBuilder rows = new StringBuilder("id,kind,name,amount,price,day\n");
        for (int row = 0; row < ROWS; row++) {
            rows.append(row + "," + row % 3 + ",name" + row % 2 + "," + row + ".5,1.25,2000-01-01\n");
        }
        String csv = Files.writeString(directory.resolve("items.csv"), rows).toString();
        String parquet = directory.resolve("items").toString();
        try (Rondo rondo = Rondo.embedded()) {
            rondo.run(Convert.class, csv, parquet);
            // It is planned as a large job is, so that those classes are cached too.
            rondo.setting(SettingKey.BATCH_THRESHOLD.key(), "0")
                    .run(
                            Query.class,
                            csv,
                            parquet,
                            directory.resolve("answer").toString(),
                            directory.resolve("copy").toString());
            rondo.setting(SettingKey.REDUCERS.key(), "2")
                    .run(
                            Shares.class,
                            parquet + "{,.parquet}",
                            directory.resolve("shares").toString());
        }
    }

    static final class Convert implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Csv.rows(args.get(0), Item.class)).write(Parquet.rows(args.get(1)));
        }
    }

    static final class Query implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Item> few = plan.read(Csv.rows(args.get(0), Item.class));
            Dataset<Long, Item> items = plan.read(Parquet.rows(args.get(1), Item.class));
            few.write(Parquet.rows(args.get(3)));
            Aggregate<Item, Double> amount = sum(Item::amount);
            Aggregate<Item, Double> mean = mean(Item::amount);
            Aggregate<Item, BigDecimal> price = sum(Item::price);
            Aggregate<Item, LocalDate> last = max(Item::day);
            Aggregate<Item, Long> count = count();
            Lookup<Void, Long> names = few.aggregate(countDistinct(Item::name)).lookup();
            items.filter(item -> item.id() > names.get(null))
                    .join(few.distinct(), Item::id, Item::id, (item, same) -> item)
                    .semiJoin(few, Item::kind, Item::kind)
                    .groupBy(item -> new Group(item.name(), item.kind()))
                    .aggregate(
                            List.of(amount, mean, price, last, count),
                            (key, all) -> new Summary(
                                    key.name(),
                                    all.get(amount),
                                    all.get(mean),
                                    all.get(price),
                                    all.get(last),
                                    all.get(count)))
                    .keyBy(Summary::name)
                    .fold(Summary::plus)
                    .top(ROWS, Summary::items)
                    .sortedBy(summary -> new Rank(summary.amount(), summary.name()))
                    .write(Csv.rows(args.get(2)));
        }
    }

    /** Has single aggregates, asks for a total of its own rows, and sorts in several tasks. */
    static final class Shares implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Item> items = plan.read(Parquet.rows(args.get(0), Item.class));
            Lookup<Void, Double> mean = items.aggregate(mean(Item::amount)).lookup();
            Lookup<Integer, Long> names = items.groupBy(Item::kind)
                    .aggregate(countDistinct(Item::name))
                    .lookup();
            Lookup<Integer, Double> most =
                    items.groupBy(Item::kind).aggregate(max(Item::amount)).lookup();
            Dataset<String, Rank> ranks = items.antiJoin(items.filter(item -> item.id() == 0), Item::id, Item::id)
                    .filter(item -> names.get(item.kind()) < most.get(item.kind()) + mean.get(null))
                    .leftJoin(items, Item::id, Item::id, (item, same) -> item)
                    .map(item -> new Rank(item.amount(), item.name()))
                    .groupBy(Rank::name)
                    .aggregate(sum(rank -> rank.amount() / 2))
                    .mapWithKey((name, amount) -> new Rank(amount, name));
            Lookup<Void, Double> total = ranks.aggregate(sum(Rank::amount)).lookup();
            Lookup<Void, Long> count = ranks.aggregate(count()).lookup();
            ranks.filter(rank -> rank.amount() * count.get(null) < 2 * total.get(null))
                    .sortedByDescending(Rank::amount)
                    .write(Csv.rows(args.get(1) + "-all"));
            ranks.sortedBy(rank -> rank).limit(1).write(Csv.rows(args.get(1) + "-first"));
        }
    }
}
