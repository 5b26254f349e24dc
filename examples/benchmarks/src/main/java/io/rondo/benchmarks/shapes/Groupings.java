package io.rondo.benchmarks.shapes;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.deviation;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.median;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.formats.Parquet;
import java.util.List;

/** Ten groupings in the shapes of db-benchmark's: from 100 keys to one for each row. */
public final class Groupings implements Program {
    record Row(String id1, String id2, String id3, int id4, int id5, int id6, int v1, int v2, double v3) {}

    record Total(String key, int total) {}

    record Texts(String first, String second) {}

    record TotalOfTexts(String first, String second, int total) {}

    record TotalAndMean(String key, int total, double mean) {}

    record Means(int key, double v1, double v2, double v3) {}

    record Totals(int key, int v1, int v2, double v3) {}

    record Numbers(int first, int second) {}

    record Spread(int first, int second, double middle, Double spread) {}

    record Largest(int key, double v3) {}

    record TextAndNumber(String text, int number) {}

    record Covariance(String text, int number, double covariance) {}

    record AllKeys(String id1, String id2, String id3, int id4, int id5, int id6) {}

    record Merged(String id1, String id2, String id3, int id4, int id5, int id6, double v3, long rows) {}

    @Override
    public void define(Plan plan, Args args) {
        answer(args.get(0), plan.read(Parquet.rows(args.get(1) + "/rows.parquet", Row.class)))
                .write(Parquet.rows(args.get(2)));
    }

    private static Dataset<?, ? extends Record> answer(String query, Dataset<Long, Row> rows) {
        return switch (query) {
            case "1" -> rows.groupBy(Row::id1).aggregate(sum(Row::v1)).mapWithKey(Total::new);
            case "2" ->
                rows.groupBy(row -> new Texts(row.id1(), row.id2()))
                        .aggregate(sum(Row::v1))
                        .mapWithKey((key, total) -> new TotalOfTexts(key.first(), key.second(), total));
            case "3" -> totalAndMean(rows);
            case "4" -> means(rows);
            case "5" -> totals(rows);
            case "6" -> spread(rows);
            case "7" ->
                rows.groupBy(Row::id3)
                        .aggregate(max(Row::v1), min(Row::v2), (high, low) -> high - low)
                        .mapWithKey(Total::new);
            case "8" ->
                rows.map(row -> new Largest(row.id6(), row.v3()))
                        .groupBy(Largest::key)
                        .top(2, Largest::v3);
            case "9" -> covariance(rows);
            case "10" -> merged(rows);
            default -> throw new IllegalPlan("The queries are 1 to 10, not " + query + ".");
        };
    }

    private static Dataset<?, TotalAndMean> totalAndMean(Dataset<Long, Row> rows) {
        var total = sum(Row::v1);
        var mean = mean(Row::v3);
        return rows.groupBy(Row::id3)
                .aggregate(List.of(total, mean), (key, of) -> new TotalAndMean(key, of.get(total), of.get(mean)));
    }

    private static Dataset<?, Means> means(Dataset<Long, Row> rows) {
        var means = List.of(mean(Row::v1), mean(Row::v2), mean(Row::v3));
        return rows.groupBy(Row::id4)
                .aggregate(
                        means,
                        (key, of) -> new Means(key, of.get(means.get(0)), of.get(means.get(1)), of.get(means.get(2))));
    }

    private static Dataset<?, Totals> totals(Dataset<Long, Row> rows) {
        var first = sum(Row::v1);
        var second = sum(Row::v2);
        var third = sum(Row::v3);
        return rows.groupBy(Row::id6)
                .aggregate(
                        List.of(first, second, third),
                        (key, of) -> new Totals(key, of.get(first), of.get(second), of.get(third)));
    }

    private static Dataset<?, Spread> spread(Dataset<Long, Row> rows) {
        var middle = median(Row::v3);
        var spread = deviation(Row::v3);
        return rows.groupBy(row -> new Numbers(row.id4(), row.id5()))
                .aggregate(
                        List.of(middle, spread),
                        (key, of) -> new Spread(key.first(), key.second(), of.get(middle), of.get(spread)));
    }

    /** A hundred is added, since a number near zero has no digits that two systems agree on. */
    private static Dataset<?, Covariance> covariance(Dataset<Long, Row> rows) {
        var first = mean(Row::v1);
        var second = mean(Row::v2);
        var product = mean((Row row) -> row.v1() * row.v2());
        return rows.groupBy(row -> new TextAndNumber(row.id2(), row.id4()))
                .aggregate(
                        List.of(first, second, product),
                        (key, of) -> new Covariance(
                                key.text(), key.number(), of.get(product) - of.get(first) * of.get(second) + 100));
    }

    private static Dataset<?, Merged> merged(Dataset<Long, Row> rows) {
        var total = sum(Row::v3);
        var count = count();
        return rows.groupBy(row -> new AllKeys(row.id1(), row.id2(), row.id3(), row.id4(), row.id5(), row.id6()))
                .aggregate(
                        List.of(total, count),
                        (key, of) -> new Merged(
                                key.id1(),
                                key.id2(),
                                key.id3(),
                                key.id4(),
                                key.id5(),
                                key.id6(),
                                of.get(total),
                                of.get(count)));
    }
}
