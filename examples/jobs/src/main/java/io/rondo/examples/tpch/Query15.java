package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Top supplier: who had the most revenue in a quarter; several if they are level. */
final class Query15 {
    private Query15() {}

    record Row(
            @Column("s_suppkey") long supplier,
            @Column("s_name") String name,
            @Column("s_address") String address,
            @Column("s_phone") String phone,
            @Column("total_revenue") double revenue) {}

    static Dataset<?, Row> of(Tables tables) {
        Days quarter = Days.monthsFrom(1996, 1, 3);
        var revenues = tables.lineItems()
                .filter(item -> quarter.contains(item.shipDate()))
                .groupBy(LineItem::supplier)
                .aggregate(sum(LineItem::revenue));
        var highest = revenues.aggregate(max(revenue -> revenue)).lookup();
        var best = revenues.filter(revenue -> revenue.equals(highest.get(null)));
        return tables.suppliers()
                .keyBy(Supplier::key)
                .join(best, (s, revenue) -> new Row(s.key(), s.name(), s.address(), s.phone(), revenue))
                .sorted();
    }
}
