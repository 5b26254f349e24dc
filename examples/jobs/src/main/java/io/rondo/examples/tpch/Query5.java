package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Local supplier volume: for each nation of Asia, a year's revenue from sales within that nation. */
final class Query5 {
    private Query5() {}

    /** An order or a supplier, and its nation. */
    record Located(long key, long nation) {}

    record Sale(long supplier, long nation, double revenue) {}

    record Row(@Column("n_name") String nation, double revenue) {}

    static Dataset<?, Row> of(Tables tables) {
        Days year = Days.monthsFrom(1994, 1, 12);
        var nations = tables.nationsOf("ASIA").keyBy(Nation::key).map(Nation::name);
        var customers = tables.customers().keyBy(Customer::nation).semiJoin(nations);
        var orders = tables.orders()
                .filter(order -> year.contains(order.date()))
                .join(
                        customers,
                        Order::customer,
                        Customer::key,
                        (order, customer) -> new Located(order.key(), customer.nation()));
        return tables.lineItems()
                .join(
                        orders,
                        LineItem::order,
                        Located::key,
                        (item, order) -> new Sale(item.supplier(), order.nation(), item.revenue()))
                .semiJoin(
                        tables.suppliers(),
                        sale -> new Located(sale.supplier(), sale.nation()),
                        supplier -> new Located(supplier.key(), supplier.nation()))
                .groupBy(Sale::nation)
                .aggregate(sum(Sale::revenue))
                .join(nations, (revenue, name) -> new Row(name, revenue))
                .sortedByDescending(Row::revenue);
    }
}
