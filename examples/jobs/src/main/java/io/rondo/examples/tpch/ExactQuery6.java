package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.examples.tpch.Decimals.ExactLineItem;
import java.math.BigDecimal;

/** {@link Query6} with decimals. */
final class ExactQuery6 {
    private ExactQuery6() {}

    record Row(BigDecimal revenue) {}

    static Dataset<?, Row> of(Tables tables) {
        Days year = Days.monthsFrom(1994, 1, 12);
        BigDecimal lowest = new BigDecimal("0.05");
        BigDecimal highest = new BigDecimal("0.07");
        BigDecimal many = BigDecimal.valueOf(24);
        return tables.read("lineitem", ExactLineItem.class)
                .filter(item -> year.contains(item.shipDate()))
                .filter(item -> item.discount().compareTo(lowest) >= 0
                        && item.discount().compareTo(highest) <= 0
                        && item.quantity().compareTo(many) < 0)
                .aggregate(sum(item -> item.price().multiply(item.discount())))
                .map(Row::new);
    }
}
