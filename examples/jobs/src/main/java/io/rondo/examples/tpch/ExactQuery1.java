package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.decimalMean;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.examples.tpch.Decimals.ExactLineItem;
import io.rondo.formats.row.Column;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;

/** {@link Query1} with decimals: sums are exact, and means have six places. */
final class ExactQuery1 {
    private ExactQuery1() {}

    record Group(String returnFlag, String status) {}

    record Row(
            @Column("l_returnflag") String returnFlag,
            @Column("l_linestatus") String status,
            @Column("sum_qty") BigDecimal quantity,
            @Column("sum_base_price") BigDecimal price,
            @Column("sum_disc_price") BigDecimal revenue,
            @Column("sum_charge") BigDecimal charge,
            @Column("avg_qty") BigDecimal meanQuantity,
            @Column("avg_price") BigDecimal meanPrice,
            @Column("avg_disc") BigDecimal meanDiscount,
            @Column("count_order") long items) {}

    static Dataset<?, Row> of(Tables tables) {
        LocalDate last = LocalDate.of(1998, 12, 1).minusDays(90);
        var quantity = sum(ExactLineItem::quantity);
        var price = sum(ExactLineItem::price);
        var revenue = sum(ExactLineItem::revenue);
        var charge = sum(ExactLineItem::charge);
        var meanQuantity = decimalMean(ExactLineItem::quantity, 6);
        var meanPrice = decimalMean(ExactLineItem::price, 6);
        var meanDiscount = decimalMean(ExactLineItem::discount, 6);
        var items = count();
        return tables.read("lineitem", ExactLineItem.class)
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
