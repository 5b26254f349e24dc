package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Potential promotion: Canada's suppliers who stock more of a forest part than half of what they shipped in a year. */
final class Query20 {
    private Query20() {}

    record SupplyKey(long part, long supplier) {}

    record Stock(long supplier, int available, double shipped) {}

    record Row(
            @Column("s_name") String name,
            @Column("s_address") String address) {}

    static Dataset<?, Row> of(Tables tables) {
        Days year = Days.monthsFrom(1994, 1, 12);
        var parts = tables.parts().filter(part -> part.name().startsWith("forest"));
        var shipped = tables.lineItems()
                .filter(item -> year.contains(item.shipDate()))
                .semiJoin(parts, LineItem::part, Part::key)
                .groupBy(item -> new SupplyKey(item.part(), item.supplier()))
                .aggregate(sum(LineItem::quantity));
        var excess = tables.supplies()
                .keyBy(supply -> new SupplyKey(supply.part(), supply.supplier()))
                .join(shipped, (supply, quantity) -> new Stock(supply.supplier(), supply.available(), quantity))
                .filter(stock -> stock.available() > 0.5 * stock.shipped());
        return tables.suppliersOf("CANADA")
                .semiJoin(excess, Supplier::key, Stock::supplier)
                .map(supplier -> new Row(supplier.name(), supplier.address()))
                .sortedBy(Row::name);
    }
}
