package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.util.List;

/** Promotion effect: the percentage of a month's revenue that came from parts on promotion. */
final class Query14 {
    private Query14() {}

    record Sale(boolean promoted, double revenue) {}

    record Row(@Column("promo_revenue") Double percentage) {}

    static Dataset<?, Row> of(Tables tables) {
        Days month = Days.monthsFrom(1995, 9, 1);
        var promoted = sum((Sale sale) -> sale.promoted() ? sale.revenue() : 0);
        var all = sum(Sale::revenue);
        return tables.lineItems()
                .filter(item -> month.contains(item.shipDate()))
                .join(
                        tables.parts(),
                        LineItem::part,
                        Part::key,
                        (item, part) -> new Sale(part.type().startsWith("PROMO"), item.revenue()))
                .aggregate(
                        List.of(promoted, all),
                        sums -> new Row(sums.get(all) == null ? null : 100 * sums.get(promoted) / sums.get(all)));
    }
}
