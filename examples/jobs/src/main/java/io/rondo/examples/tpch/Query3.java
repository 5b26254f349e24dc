package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.api.codec.Descending;
import io.rondo.formats.row.Column;
import java.time.LocalDate;

/** Shipping priority: the ten orders of a market segment with the most revenue still to ship. */
final class Query3 {
    private Query3() {}

    record Sale(long order, LocalDate date, int priority, double revenue) {}

    record Group(long order, LocalDate date, int priority) {}

    record Row(
            @Column("l_orderkey") long order,
            double revenue,
            @Column("o_orderdate") LocalDate date,
            @Column("o_shippriority") int priority) {}

    record Rank(@Descending double revenue, LocalDate date) {}

    static Dataset<?, Row> of(Tables tables) {
        LocalDate day = LocalDate.of(1995, 3, 15);
        var customers = tables.customers().filter(customer -> customer.segment().equals("BUILDING"));
        var orders = tables.orders()
                .filter(order -> order.date().isBefore(day))
                .semiJoin(customers, Order::customer, Customer::key);
        return tables.lineItems()
                .filter(item -> item.shipDate().isAfter(day))
                .join(
                        orders,
                        LineItem::order,
                        Order::key,
                        (item, order) -> new Sale(order.key(), order.date(), order.shipPriority(), item.revenue()))
                .groupBy(sale -> new Group(sale.order(), sale.date(), sale.priority()))
                .aggregate(sum(Sale::revenue))
                .mapWithKey((key, revenue) -> new Row(key.order(), revenue, key.date(), key.priority()))
                .sortedBy(row -> new Rank(row.revenue(), row.date()))
                .limit(10);
    }

    record Placed(Customer customer, Order order) {}

    record Joined(Placed placed, LineItem item) {
        Order order() {
            return placed.order();
        }
    }

    static Dataset<?, Row> asInSql(Tables tables) {
        LocalDate day = LocalDate.of(1995, 3, 15);
        return tables.customers()
                .join(tables.orders(), Customer::key, Order::customer, Placed::new)
                .join(tables.lineItems(), p -> p.order().key(), LineItem::order, Joined::new)
                .filter(j -> j.placed().customer().segment().equals("BUILDING")
                        && j.order().date().isBefore(day)
                        && j.item().shipDate().isAfter(day))
                .groupBy(j ->
                        new Group(j.order().key(), j.order().date(), j.order().shipPriority()))
                .aggregate(sum((Joined j) -> j.item().revenue()))
                .mapWithKey((key, revenue) -> new Row(key.order(), revenue, key.date(), key.priority()))
                .sortedBy(row -> new Rank(row.revenue(), row.date()))
                .limit(10);
    }
}
