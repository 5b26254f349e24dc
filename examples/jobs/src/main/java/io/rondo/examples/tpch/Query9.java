package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.api.codec.Descending;
import io.rondo.formats.row.Column;
import java.time.LocalDate;

/** Product type profit: the profit on green parts, by the supplier's nation and the year of the order. */
final class Query9 {
    private Query9() {}

    record Seller(long key, String nation) {}

    record Offer(long part, long supplier, String nation, double cost) {}

    record OfferKey(long part, long supplier) {}

    record Sale(long order, String nation, double profit) {}

    record Group(String nation, @Descending int year) {}

    record Row(
            String nation,
            @Column("o_year") int year,
            @Column("sum_profit") double profit) {}

    static Dataset<?, Row> of(Tables tables) {
        var parts = tables.parts().filter(part -> part.name().contains("green"));
        var sellers = tables.suppliers()
                .join(
                        tables.nations(),
                        Supplier::nation,
                        Nation::key,
                        (supplier, nation) -> new Seller(supplier.key(), nation.name()));
        var offers = tables.supplies()
                .semiJoin(parts, Supply::part, Part::key)
                .join(
                        sellers,
                        Supply::supplier,
                        Seller::key,
                        (supply, seller) -> new Offer(supply.part(), seller.key(), seller.nation(), supply.cost()));
        return tables.lineItems()
                .join(
                        offers,
                        item -> new OfferKey(item.part(), item.supplier()),
                        offer -> new OfferKey(offer.part(), offer.supplier()),
                        (item, offer) ->
                                new Sale(item.order(), offer.nation(), item.revenue() - offer.cost() * item.quantity()))
                .join(
                        tables.orders(),
                        Sale::order,
                        Order::key,
                        (sale, order) -> new Row(sale.nation(), order.date().getYear(), sale.profit()))
                .groupBy(row -> new Group(row.nation(), row.year()))
                .aggregate(sum(Row::profit))
                .mapWithKey((key, profit) -> new Row(key.nation(), key.year(), profit))
                .sorted();
    }

    record Item(String name, long order, long part, long supplier, double revenue, double quantity, long nation) {}

    record Dated(String name, long order, long nation, double profit, LocalDate date) {}

    record Joined(String name, String nation, double profit, LocalDate date) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        return tables.parts()
                .join(
                        tables.lineItems(),
                        Part::key,
                        LineItem::part,
                        (p, l) -> new Item(p.name(), l.order(), l.part(), l.supplier(), l.revenue(), l.quantity(), 0))
                .join(
                        tables.suppliers(),
                        Item::supplier,
                        Supplier::key,
                        (i, s) -> new Item(
                                i.name(), i.order(), i.part(), i.supplier(), i.revenue(), i.quantity(), s.nation()))
                .join(
                        tables.supplies(),
                        i -> new OfferKey(i.part(), i.supplier()),
                        s -> new OfferKey(s.part(), s.supplier()),
                        (i, s) ->
                                new Dated(i.name(), i.order(), i.nation(), i.revenue() - s.cost() * i.quantity(), null))
                .join(
                        tables.orders(),
                        Dated::order,
                        Order::key,
                        (d, o) -> new Dated(d.name(), d.order(), d.nation(), d.profit(), o.date()))
                .join(
                        tables.nations(),
                        Dated::nation,
                        Nation::key,
                        (d, n) -> new Joined(d.name(), n.name(), d.profit(), d.date()))
                .filter(j -> j.name().contains("green"))
                .groupBy(j -> new Group(j.nation(), j.date().getYear()))
                .aggregate(sum(Joined::profit))
                .mapWithKey((key, profit) -> new Row(key.nation(), key.year(), profit))
                .sorted();
    }
}
