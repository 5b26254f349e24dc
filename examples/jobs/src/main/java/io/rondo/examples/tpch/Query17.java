package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Small quantities: the yearly revenue from items with less than a fifth of their part's mean quantity. */
final class Query17 {
    private Query17() {}

    private static final int YEARS_OF_DATA = 7;

    record Sale(long part, double quantity, double price) {}

    record Row(@Column("avg_yearly") Double revenue) {}

    static Dataset<?, Row> of(Tables tables) {
        var parts = tables.parts()
                .filter(part ->
                        part.brand().equals("Brand#23") && part.container().equals("MED BOX"));
        var sales = tables.lineItems()
                .join(
                        parts,
                        LineItem::part,
                        Part::key,
                        (item, part) -> new Sale(item.part(), item.quantity(), item.price()));
        return ofSmall(sales);
    }

    private static Dataset<?, Row> ofSmall(Dataset<?, Sale> sales) {
        var meanQuantity =
                sales.groupBy(Sale::part).aggregate(mean(Sale::quantity)).lookup();
        return sales.filter(sale -> sale.quantity() < 0.2 * meanQuantity.get(sale.part()))
                .aggregate(sum(Sale::price))
                .map(total -> new Row(total == null ? null : total / YEARS_OF_DATA));
    }

    record Joined(LineItem item, Part part) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        return ofSmall(tables.lineItems()
                .join(tables.parts(), LineItem::part, Part::key, Joined::new)
                .filter(j -> j.part().brand().equals("Brand#23")
                        && j.part().container().equals("MED BOX"))
                .map(j ->
                        new Sale(j.item().part(), j.item().quantity(), j.item().price())));
    }
}
