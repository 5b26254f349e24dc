package io.rondo.examples.tpch;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Order priority checking: how many orders of a quarter had a late item, by their priority. */
final class Query4 {
    private Query4() {}

    record LateOrder(long key, String priority) {}

    record Row(
            @Column("o_orderpriority") String priority,
            @Column("order_count") long orders) {}

    static Dataset<?, Row> of(Tables tables) {
        Days quarter = Days.monthsFrom(1993, 7, 3);
        var orders = tables.orders().filter(order -> quarter.contains(order.date()));
        return tables.lineItems()
                .filter(LineItem::late)
                .join(
                        orders,
                        LineItem::order,
                        Order::key,
                        (item, order) -> new LateOrder(order.key(), order.priority()))
                .distinct()
                .groupBy(LateOrder::priority)
                .count()
                .mapWithKey(Row::new)
                .sorted();
    }
}
