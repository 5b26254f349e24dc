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

    record Offered(Part part, Supply supply) {}

    record Sold(Offered offered, Supplier supplier) {}

    record Located(Sold sold, Nation nation) {}

    record Joined(Located located, Region region) {
        Part part() {
            return located.sold().offered().part();
        }

        double cost() {
            return located.sold().offered().supply().cost();
        }

        Row row() {
            Supplier s = located.sold().supplier();
            return new Row(
                    s.balance(),
                    s.name(),
                    located.nation().name(),
                    part().key(),
                    part().manufacturer(),
                    s.address(),
                    s.phone(),
                    s.comment());
        }
    }

    static Dataset<?, Row> asInSql(Tables tables) {
        var offers = tables.parts()
                .join(tables.supplies(), Part::key, Supply::part, Offered::new)
                .join(tables.suppliers(), o -> o.supply().supplier(), Supplier::key, Sold::new)
                .join(tables.nations(), s -> s.supplier().nation(), Nation::key, Located::new)
                .join(tables.regions(), l -> l.nation().region(), Region::key, Joined::new)
                .filter(j -> j.part().size() == 15
                        && j.part().type().endsWith("BRASS")
                        && j.region().name().equals("EUROPE"));
        var lowestCost =
                offers.groupBy(j -> j.part().key()).aggregate(min(Joined::cost)).lookup();
        return offers.filter(j -> j.cost() == lowestCost.get(j.part().key()))
                .map(Joined::row)
                .orderBy(desc(Row::balance)
                        .thenAsc(Row::nation)
                        .thenAsc(Row::supplier)
                        .thenAsc(Row::part))
                .limit(100);
    }
}
