package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.api.codec.Descending;
import io.rondo.formats.row.Column;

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
}
