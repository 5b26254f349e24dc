package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.util.List;

/** Shipping modes: how many items that were sent in time by mail or ship came late, urgent ones and others. */
final class Query12 {
    private Query12() {}

    record Delivery(String mode, boolean urgent) {}

    record Row(
            @Column("l_shipmode") String mode,
            @Column("high_line_count") long urgent,
            @Column("low_line_count") long others) {}

    static Dataset<?, Row> of(Tables tables) {
        Days year = Days.monthsFrom(1994, 1, 12);
        var urgent = sum((Delivery delivery) -> delivery.urgent() ? 1L : 0L);
        var all = count();
        return tables.lineItems()
                .filter(item ->
                        item.shipMode().equals("MAIL") || item.shipMode().equals("SHIP"))
                .filter(item -> year.contains(item.receiptDate())
                        && item.late()
                        && item.shipDate().isBefore(item.commitDate()))
                .join(
                        tables.orders(),
                        LineItem::order,
                        Order::key,
                        (item, order) -> new Delivery(item.shipMode(), isUrgent(order)))
                .groupBy(Delivery::mode)
                .aggregate(
                        List.of(urgent, all),
                        (mode, group) -> new Row(mode, group.get(urgent), group.get(all) - group.get(urgent)))
                .sorted();
    }

    private static boolean isUrgent(Order order) {
        return order.priority().equals("1-URGENT") || order.priority().equals("2-HIGH");
    }

    record Joined(Order order, LineItem item) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        Days year = Days.monthsFrom(1994, 1, 12);
        var urgent = sum((Joined j) -> isUrgent(j.order()) ? 1L : 0L);
        var all = count();
        return tables.orders()
                .join(tables.lineItems(), Order::key, LineItem::order, Joined::new)
                .filter(j -> (j.item().shipMode().equals("MAIL")
                                || j.item().shipMode().equals("SHIP"))
                        && j.item().late()
                        && j.item().shipDate().isBefore(j.item().commitDate())
                        && year.contains(j.item().receiptDate()))
                .groupBy(j -> j.item().shipMode())
                .aggregate(
                        List.of(urgent, all),
                        (mode, group) -> new Row(mode, group.get(urgent), group.get(all) - group.get(urgent)))
                .sorted();
    }
}
