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
        return notable(stock, tables);
    }

    private static Dataset<?, Row> notable(Dataset<?, Row> stock, Tables tables) {
        var total = stock.aggregate(sum(Row::value)).lookup();
        // The specification's share is 0.0001 / scale, and there are 10,000 * scale suppliers.
        var suppliers = tables.suppliers().aggregate(count()).lookup();
        return stock.filter(row -> row.value() > total.get(null) / suppliers.get(null))
                .sortedByDescending(Row::value);
    }

    record Stock(Supply supply, Supplier supplier) {}

    record Joined(Stock stock, Nation nation) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        var stock = tables.supplies()
                .join(tables.suppliers(), Supply::supplier, Supplier::key, Stock::new)
                .join(tables.nations(), s -> s.supplier().nation(), Nation::key, Joined::new)
                .filter(j -> j.nation().name().equals("GERMANY"))
                .groupBy(j -> j.stock().supply().part())
                .aggregate(sum((Joined j) ->
                        j.stock().supply().cost() * j.stock().supply().available()))
                .mapWithKey(Row::new);
        return notable(stock, tables);
    }
}
