package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;

/** National market share: Brazil's share of what America bought of one type of part, by year. */
final class Query8 {
    private Query8() {}

    record Sale(long supplier, int year, double revenue) {}

    record Volume(int year, double brazilian, double all) {}

    record Row(
            @Column("o_year") int year, @Column("mkt_share") double share) {}

    static Dataset<?, Row> of(Tables tables) {
        Days years = Days.monthsFrom(1995, 1, 24);
        var parts = tables.parts().filter(part -> part.type().equals("ECONOMY ANODIZED STEEL"));
        var customers = tables.customers().semiJoin(tables.nationsOf("AMERICA"), Customer::nation, Nation::key);
        var orders = tables.orders()
                .filter(order -> years.contains(order.date()))
                .semiJoin(customers, Order::customer, Customer::key);
        return tables.lineItems()
                .semiJoin(parts, LineItem::part, Part::key)
                .join(
                        orders,
                        LineItem::order,
                        Order::key,
                        (item, order) -> new Sale(item.supplier(), order.date().getYear(), item.revenue()))
                .leftJoin(
                        tables.suppliersOf("BRAZIL"),
                        Sale::supplier,
                        Supplier::key,
                        (sale, brazilian) ->
                                new Volume(sale.year(), brazilian == null ? 0 : sale.revenue(), sale.revenue()))
                .groupBy(Volume::year)
                .aggregate(sum(Volume::brazilian), sum(Volume::all), (brazilian, all) -> brazilian / all)
                .mapWithKey(Row::new)
                .sorted();
    }
}
