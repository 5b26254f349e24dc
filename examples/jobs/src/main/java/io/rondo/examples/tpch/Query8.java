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

    record Item(Part part, LineItem line) {}

    record Sold(Item item, Supplier supplier) {}

    record Ordered(Sold sold, Order order) {}

    record Bought(Ordered ordered, Customer customer) {}

    record To(Bought bought, Nation nation) {}

    record From(To to, Nation nation) {}

    record Joined(From from, Region region) {
        Ordered ordered() {
            return from.to().bought().ordered();
        }

        Volume volume() {
            double revenue = ordered().sold().item().line().revenue();
            return new Volume(
                    ordered().order().date().getYear(), from.nation().name().equals("BRAZIL") ? revenue : 0, revenue);
        }
    }

    static Dataset<?, Row> asInSql(Tables tables) {
        Days years = Days.monthsFrom(1995, 1, 24);
        return tables.parts()
                .join(tables.lineItems(), Part::key, LineItem::part, Item::new)
                .join(tables.suppliers(), i -> i.line().supplier(), Supplier::key, Sold::new)
                .join(tables.orders(), s -> s.item().line().order(), Order::key, Ordered::new)
                .join(tables.customers(), o -> o.order().customer(), Customer::key, Bought::new)
                .join(tables.nations(), b -> b.customer().nation(), Nation::key, To::new)
                .join(
                        tables.nations(),
                        t -> t.bought().ordered().sold().supplier().nation(),
                        Nation::key,
                        From::new)
                .join(tables.regions(), f -> f.to().nation().region(), Region::key, Joined::new)
                .filter(j -> j.region().name().equals("AMERICA")
                        && years.contains(j.ordered().order().date())
                        && j.ordered().sold().item().part().type().equals("ECONOMY ANODIZED STEEL"))
                .map(Joined::volume)
                .groupBy(Volume::year)
                .aggregate(sum(Volume::brazilian), sum(Volume::all), (brazilian, all) -> brazilian / all)
                .mapWithKey(Row::new)
                .sorted();
    }
}
