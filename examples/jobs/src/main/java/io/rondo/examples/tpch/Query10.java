package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Returned items: the twenty customers whose returns from the orders of a quarter were worth the most. */
final class Query10 {
    private Query10() {}

    record Loss(long customer, double revenue) {}

    record Row(
            @Column("c_custkey") long customer,
            @Column("c_name") String name,
            double revenue,
            @Column("c_acctbal") double balance,
            @Column("n_name") String nation,
            @Column("c_address") String address,
            @Column("c_phone") String phone,
            @Column("c_comment") String comment) {}

    static Dataset<?, Row> of(Tables tables) {
        Days quarter = Days.monthsFrom(1993, 10, 3);
        var orders = tables.orders().filter(order -> quarter.contains(order.date()));
        var losses = tables.lineItems()
                .filter(item -> item.returnFlag().equals("R"))
                .join(orders, LineItem::order, Order::key, (item, order) -> new Loss(order.customer(), item.revenue()))
                .groupBy(Loss::customer)
                .aggregate(sum(Loss::revenue));
        var nations = tables.nations().keyBy(Nation::key).map(Nation::name).lookup();
        return tables.customers()
                .keyBy(Customer::key)
                .join(
                        losses,
                        (c, revenue) -> new Row(
                                c.key(),
                                c.name(),
                                revenue,
                                c.balance(),
                                nations.get(c.nation()),
                                c.address(),
                                c.phone(),
                                c.comment()))
                .top(20, Row::revenue);
    }

    record Placed(Customer customer, Order order) {}

    record Item(Placed placed, LineItem line) {}

    record Joined(Item item, Nation nation) {
        Group group() {
            Customer c = item.placed().customer();
            return new Group(c.key(), c.name(), c.balance(), nation.name(), c.address(), c.phone(), c.comment());
        }
    }

    record Group(long key, String name, double balance, String nation, String address, String phone, String comment) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        Days quarter = Days.monthsFrom(1993, 10, 3);
        return tables.customers()
                .join(tables.orders(), Customer::key, Order::customer, Placed::new)
                .join(tables.lineItems(), p -> p.order().key(), LineItem::order, Item::new)
                .join(tables.nations(), i -> i.placed().customer().nation(), Nation::key, Joined::new)
                .filter(j -> quarter.contains(j.item().placed().order().date())
                        && j.item().line().returnFlag().equals("R"))
                .groupBy(Joined::group)
                .aggregate(sum((Joined j) -> j.item().line().revenue()))
                .mapWithKey((c, revenue) -> new Row(
                        c.key(), c.name(), revenue, c.balance(), c.nation(), c.address(), c.phone(), c.comment()))
                .top(20, Row::revenue);
    }
}
