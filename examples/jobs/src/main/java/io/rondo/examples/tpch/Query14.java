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

    record Joined(LineItem item, Part part) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        Days month = Days.monthsFrom(1995, 9, 1);
        var promoted =
                sum((Joined j) -> j.part().type().startsWith("PROMO") ? j.item().revenue() : 0);
        var all = sum((Joined j) -> j.item().revenue());
        return tables.lineItems()
                .join(tables.parts(), LineItem::part, Part::key, Joined::new)
                .filter(j -> month.contains(j.item().shipDate()))
                .aggregate(
                        List.of(promoted, all),
                        sums -> new Row(sums.get(all) == null ? null : 100 * sums.get(promoted) / sums.get(all)));
    }
}
