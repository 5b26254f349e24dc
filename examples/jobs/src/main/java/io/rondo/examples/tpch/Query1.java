package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.mean;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.time.LocalDate;
import java.util.List;

/** Pricing summary: totals and means of the items that were shipped by a day. */
final class Query1 {
    private Query1() {}

    record Group(String returnFlag, String status) {}

    record Row(
            @Column("l_returnflag") String returnFlag,
            @Column("l_linestatus") String status,
            @Column("sum_qty") double quantity,
            @Column("sum_base_price") double price,
            @Column("sum_disc_price") double revenue,
            @Column("sum_charge") double charge,
            @Column("avg_qty") double meanQuantity,
            @Column("avg_price") double meanPrice,
            @Column("avg_disc") double meanDiscount,
            @Column("count_order") long items) {}

    static Dataset<?, Row> of(Tables tables) {
        LocalDate last = LocalDate.of(1998, 12, 1).minusDays(90);
        var quantity = sum(LineItem::quantity);
        var price = sum(LineItem::price);
        var revenue = sum(LineItem::revenue);
        var charge = sum(LineItem::charge);
        var meanQuantity = mean(LineItem::quantity);
        var meanPrice = mean(LineItem::price);
        var meanDiscount = mean(LineItem::discount);
        var items = count();
        return tables.lineItems()
                .filter(item -> !item.shipDate().isAfter(last))
                .groupBy(item -> new Group(item.returnFlag(), item.status()))
                .aggregate(
                        List.of(quantity, price, revenue, charge, meanQuantity, meanPrice, meanDiscount, items),
                        (key, group) -> new Row(
                                key.returnFlag(),
                                key.status(),
                                group.get(quantity),
                                group.get(price),
                                group.get(revenue),
                                group.get(charge),
                                group.get(meanQuantity),
                                group.get(meanPrice),
                                group.get(meanDiscount),
                                group.get(items)))
                .sorted();
    }
}
