package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** Important stock: the parts that make up a notable share of the value of Germany's stock. */
final class Query11 {
    private Query11() {}

    record Row(@Column("ps_partkey") long part, double value) {}

    static Dataset<?, Row> of(Tables tables) {
        var stock = tables.supplies()
                .semiJoin(tables.suppliersOf("GERMANY"), Supply::supplier, Supplier::key)
                .groupBy(Supply::part)
                .aggregate(sum(supply -> supply.cost() * supply.available()))
                .mapWithKey(Row::new);
        var total = stock.aggregate(sum(Row::value)).lookup();
        // The specification's share is 0.0001 / scale, and there are 10,000 * scale suppliers.
        var suppliers = tables.suppliers().aggregate(count()).lookup();
        return stock.filter(row -> row.value() > total.get(null) / suppliers.get(null))
                .sortedByDescending(Row::value);
    }
}
