package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.min;
import static io.rondo.api.SortOrder.desc;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Minimum cost supplier: who in Europe sells each brass part of one size for the least. */
final class Query2 {
    private Query2() {}

    record Offer(long part, String manufacturer, long supplier, double cost) {}

    record Seller(long key, double balance, String name, String nation, String address, String phone, String comment) {}

    record Row(
            @Column("s_acctbal") double balance,
            @Column("s_name") String supplier,
            @Column("n_name") String nation,
            @Column("p_partkey") long part,
            @Column("p_mfgr") String manufacturer,
            @Column("s_address") String address,
            @Column("s_phone") String phone,
            @Column("s_comment") String comment) {}

    static Dataset<?, Row> of(Tables tables) {
        var parts =
                tables.parts().filter(part -> part.size() == 15 && part.type().endsWith("BRASS"));
        var sellers = tables.suppliers()
                .join(
                        tables.nationsOf("EUROPE"),
                        Supplier::nation,
                        Nation::key,
                        (s, nation) -> new Seller(
                                s.key(), s.balance(), s.name(), nation.name(), s.address(), s.phone(), s.comment()));
        var offers = tables.supplies()
                .join(
                        parts,
                        Supply::part,
                        Part::key,
                        (supply, part) -> new Offer(part.key(), part.manufacturer(), supply.supplier(), supply.cost()))
                .semiJoin(sellers, Offer::supplier, Seller::key);
        var lowestCost = offers.groupBy(Offer::part).aggregate(min(Offer::cost)).lookup();
        return offers.filter(offer -> offer.cost() == lowestCost.get(offer.part()))
                .join(
                        sellers,
                        Offer::supplier,
                        Seller::key,
                        (offer, s) -> new Row(
                                s.balance(),
                                s.name(),
                                s.nation(),
                                offer.part(),
                                offer.manufacturer(),
                                s.address(),
                                s.phone(),
                                s.comment()))
                .orderBy(desc(Row::balance)
                        .thenAsc(Row::nation)
                        .thenAsc(Row::supplier)
                        .thenAsc(Row::part))
                .limit(100);
    }
}
