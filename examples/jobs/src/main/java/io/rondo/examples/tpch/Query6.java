package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;

/** Forecasting revenue change: what a year would have earned without some discounts on small quantities. */
final class Query6 {
    private Query6() {}

    record Row(Double revenue) {}

    static Dataset<?, Row> of(Tables tables) {
        Days year = Days.monthsFrom(1994, 1, 12);
        return tables.lineItems()
                .filter(item -> year.contains(item.shipDate()))
                .filter(item -> item.discount() >= 0.05 && item.discount() <= 0.07 && item.quantity() < 24)
                .aggregate(sum(item -> item.price() * item.discount()))
                .map(Row::new);
    }
}
