package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.time.LocalDate;

/** Volume shipping: the revenue from goods that went between France and Germany, by direction and year. */
final class Query7 {
    private Query7() {}

    /** A supplier, a customer or an order, and its nation. */
    record Located(long key, String nation) {}

    record Shipment(long order, String from, int year, double revenue) {}

    record Group(String from, String to, int year) {}

    record Row(
            @Column("supp_nation") String from,
            @Column("cust_nation") String to,
            @Column("l_year") int year,
            double revenue) {}

    static Dataset<?, Row> of(Tables tables) {
        Days years = Days.monthsFrom(1995, 1, 24);
        var nations = tables.nations()
                .filter(nation ->
                        nation.name().equals("FRANCE") || nation.name().equals("GERMANY"));
        var suppliers = tables.suppliers()
                .join(
                        nations,
                        Supplier::nation,
                        Nation::key,
                        (supplier, nation) -> new Located(supplier.key(), nation.name()));
        var customers = tables.customers()
                .join(
                        nations,
                        Customer::nation,
                        Nation::key,
                        (customer, nation) -> new Located(customer.key(), nation.name()));
        var orders = tables.orders()
                .join(
                        customers,
                        Order::customer,
                        Located::key,
                        (order, customer) -> new Located(order.key(), customer.nation()));
        return tables.lineItems()
                .filter(item -> years.contains(item.shipDate()))
                .join(
                        suppliers,
                        LineItem::supplier,
                        Located::key,
                        (item, supplier) -> new Shipment(
                                item.order(), supplier.nation(), item.shipDate().getYear(), item.revenue()))
                .join(
                        orders,
                        Shipment::order,
                        Located::key,
                        (shipment, order) ->
                                new Row(shipment.from(), order.nation(), shipment.year(), shipment.revenue()))
                .filter(row -> !row.from().equals(row.to()))
                .groupBy(row -> new Group(row.from(), row.to(), row.year()))
                .aggregate(sum(Row::revenue))
                .mapWithKey((key, revenue) -> new Row(key.from(), key.to(), key.year(), revenue))
                .sorted();
    }

    record Sent(long seller, long next, LocalDate day, double revenue) {}

    record Joined(String from, String to, long buyer, LocalDate day, double revenue) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        Days years = Days.monthsFrom(1995, 1, 24);
        return tables.suppliers()
                .join(
                        tables.lineItems(),
                        Supplier::key,
                        LineItem::supplier,
                        (s, item) -> new Sent(s.nation(), item.order(), item.shipDate(), item.revenue()))
                .join(
                        tables.orders(),
                        Sent::next,
                        Order::key,
                        (s, o) -> new Sent(s.seller(), o.customer(), s.day(), s.revenue()))
                .join(
                        tables.customers(),
                        Sent::next,
                        Customer::key,
                        (s, c) -> new Sent(s.seller(), c.nation(), s.day(), s.revenue()))
                .join(
                        tables.nations(),
                        Sent::seller,
                        Nation::key,
                        (s, n) -> new Joined(n.name(), null, s.next(), s.day(), s.revenue()))
                .join(
                        tables.nations(),
                        Joined::buyer,
                        Nation::key,
                        (j, n) -> new Joined(j.from(), n.name(), j.buyer(), j.day(), j.revenue()))
                .filter(j -> ((j.from().equals("FRANCE") && j.to().equals("GERMANY"))
                                || (j.from().equals("GERMANY") && j.to().equals("FRANCE")))
                        && years.contains(j.day()))
                .groupBy(j -> new Group(j.from(), j.to(), j.day().getYear()))
                .aggregate(sum(Joined::revenue))
                .mapWithKey((key, revenue) -> new Row(key.from(), key.to(), key.year(), revenue))
                .sorted();
    }
}
