package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.countDistinct;
import static io.rondo.api.SortOrder.desc;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.util.Set;

/** Parts and suppliers: how many suppliers without complaints offer each brand, type and size of part. */
final class Query16 {
    private Query16() {}

    record Offer(String brand, String type, int size, long supplier) {}

    record Group(String brand, String type, int size) {}

    record Row(
            @Column("p_brand") String brand,
            @Column("p_type") String type,
            @Column("p_size") int size,
            @Column("supplier_cnt") long suppliers) {}

    static Dataset<?, Row> of(Tables tables) {
        Set<Integer> sizes = Set.of(49, 14, 23, 45, 19, 3, 36, 9);
        var parts = tables.parts()
                .filter(part -> sizes.contains(part.size())
                        && !part.brand().equals("Brand#45")
                        && !part.type().startsWith("MEDIUM POLISHED"));
        var offers = tables.supplies()
                .join(
                        parts,
                        Supply::part,
                        Part::key,
                        (supply, part) -> new Offer(part.brand(), part.type(), part.size(), supply.supplier()));
        return withoutComplaints(offers, tables);
    }

    private static Dataset<?, Row> withoutComplaints(Dataset<?, Offer> offers, Tables tables) {
        var criticised =
                tables.suppliers().filter(supplier -> Comments.mention(supplier.comment(), "Customer", "Complaints"));
        return offers.antiJoin(criticised, Offer::supplier, Supplier::key)
                .groupBy(offer -> new Group(offer.brand(), offer.type(), offer.size()))
                .aggregate(countDistinct(Offer::supplier))
                .mapWithKey((key, suppliers) -> new Row(key.brand(), key.type(), key.size(), suppliers))
                .orderBy(desc(Row::suppliers)
                        .thenAsc(Row::brand)
                        .thenAsc(Row::type)
                        .thenAsc(Row::size));
    }

    static Dataset<?, Row> asInSql(Tables tables) {
        Set<Integer> sizes = Set.of(49, 14, 23, 45, 19, 3, 36, 9);
        var offers = tables.supplies()
                .join(
                        tables.parts(),
                        Supply::part,
                        Part::key,
                        (supply, part) -> new Offer(part.brand(), part.type(), part.size(), supply.supplier()))
                .filter(o -> !o.brand().equals("Brand#45")
                        && !o.type().startsWith("MEDIUM POLISHED")
                        && sizes.contains(o.size()));
        return withoutComplaints(offers, tables);
    }
}
