package io.rondo.examples.tpch;

import static io.rondo.api.SortOrder.desc;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Customer distribution: how many customers have placed no ordinary order, one, two and so on. */
final class Query13 {
    private Query13() {}

    record Row(
            @Column("c_count") long orders,
            @Column("custdist") long customers) {}

    static Dataset<?, Row> of(Tables tables) {
        var orderCounts = tables.orders()
                .filter(order -> !Comments.mention(order.comment(), "special", "requests"))
                .groupBy(Order::customer)
                .count();
        return tables.customers()
                .keyBy(Customer::key)
                .leftJoin(orderCounts, (customer, orders) -> orders == null ? 0L : orders)
                .groupBy(orders -> orders)
                .count()
                .mapWithKey(Row::new)
                .orderBy(desc(Row::customers).thenDesc(Row::orders));
    }
}
