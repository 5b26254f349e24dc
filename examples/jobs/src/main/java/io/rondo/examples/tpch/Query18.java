package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;
import static io.rondo.api.SortOrder.desc;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.time.LocalDate;

/** Large volume customers: the hundred dearest orders of more than 300 units, and who placed them. */
final class Query18 {
    private Query18() {}

    record LargeOrder(long key, long customer, LocalDate date, double price, double quantity) {}

    record Row(
            @Column("c_name") String name,
            @Column("c_custkey") long customer,
            @Column("o_orderkey") long order,
            @Column("o_orderdate") LocalDate date,
            @Column("o_totalprice") double price,
            @Column("sum_quantity") double quantity) {}

    static Dataset<?, Row> of(Tables tables) {
        var quantities = tables.lineItems()
                .groupBy(LineItem::order)
                .aggregate(sum(LineItem::quantity))
                .filter(quantity -> quantity > 300);
        return tables.orders()
                .keyBy(Order::key)
                .join(
                        quantities,
                        (o, quantity) -> new LargeOrder(o.key(), o.customer(), o.date(), o.totalPrice(), quantity))
                .join(
                        tables.customers(),
                        LargeOrder::customer,
                        Customer::key,
                        (o, c) -> new Row(c.name(), c.key(), o.key(), o.date(), o.price(), o.quantity()))
                .orderBy(desc(Row::price).thenAsc(Row::date))
                .limit(100);
    }

    record Placed(Customer customer, Order order) {}

    record Item(String name, long customer, long order, LocalDate date, double price, double quantity) {}

    record Group(String name, long customer, long order, LocalDate date, double price) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        var large = tables.lineItems()
                .groupBy(LineItem::order)
                .aggregate(sum(LineItem::quantity))
                .filter(quantity -> quantity > 300);
        return tables.customers()
                .join(tables.orders(), Customer::key, Order::customer, Placed::new)
                .join(
                        tables.lineItems(),
                        p -> p.order().key(),
                        LineItem::order,
                        (p, item) -> new Item(
                                p.customer().name(),
                                p.customer().key(),
                                p.order().key(),
                                p.order().date(),
                                p.order().totalPrice(),
                                item.quantity()))
                .keyBy(Item::order)
                .semiJoin(large)
                .groupBy(i -> new Group(i.name(), i.customer(), i.order(), i.date(), i.price()))
                .aggregate(sum(Item::quantity))
                .mapWithKey((g, quantity) -> new Row(g.name(), g.customer(), g.order(), g.date(), g.price(), quantity))
                .orderBy(desc(Row::price).thenAsc(Row::date))
                .limit(100);
    }
}
