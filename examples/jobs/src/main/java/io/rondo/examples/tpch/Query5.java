package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.time.LocalDate;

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

    record Placed(long nation, long order, LocalDate date) {}

    record Item(long nation, LocalDate date, long supplier, double revenue) {}

    record Joined(LocalDate date, double revenue, String nation, long region, String regionName) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        Days year = Days.monthsFrom(1994, 1, 12);
        return tables.customers()
                .join(
                        tables.orders(),
                        Customer::key,
                        Order::customer,
                        (c, o) -> new Placed(c.nation(), o.key(), o.date()))
                .join(
                        tables.lineItems(),
                        Placed::order,
                        LineItem::order,
                        (p, item) -> new Item(p.nation(), p.date(), item.supplier(), item.revenue()))
                .join(
                        tables.suppliers(),
                        item -> new Located(item.supplier(), item.nation()),
                        s -> new Located(s.key(), s.nation()),
                        (item, s) -> new Item(s.nation(), item.date(), s.key(), item.revenue()))
                .join(
                        tables.nations(),
                        Item::nation,
                        Nation::key,
                        (item, n) -> new Joined(item.date(), item.revenue(), n.name(), n.region(), null))
                .join(
                        tables.regions(),
                        Joined::region,
                        Region::key,
                        (j, r) -> new Joined(j.date(), j.revenue(), j.nation(), j.region(), r.name()))
                .filter(j -> j.regionName().equals("ASIA") && year.contains(j.date()))
                .groupBy(Joined::nation)
                .aggregate(sum(Joined::revenue))
                .mapWithKey(Row::new)
                .sortedByDescending(Row::revenue);
    }
}
