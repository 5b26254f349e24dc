package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.max;
import static io.rondo.api.Aggregates.min;
import static io.rondo.api.Aggregates.sum;
import static io.rondo.api.SortOrder.desc;

import io.rondo.api.Dataset;
import io.rondo.formats.row.Column;
import java.util.List;

/** Suppliers who kept orders waiting: those of Saudi Arabia who alone were late for an order with other suppliers. */
final class Query21 {
    private Query21() {}

    /** The late items of an order. It has a culprit if several suppliers took part and only that one was late. */
    record Delay(boolean hasCulprit, long supplier, long items) {}

    record Row(
            @Column("s_name") String name,
            @Column("numwait") long items) {}

    static Dataset<?, Row> of(Tables tables) {
        var suppliers = tables.suppliersOf("SAUDI ARABIA").keyBy(Supplier::key).map(Supplier::name);
        var lateItems = tables.lineItems()
                .filter(LineItem::late)
                .keyBy(LineItem::supplier)
                .semiJoin(suppliers);
        var delayed = tables.orders()
                .filter(order -> order.status().equals("F"))
                .semiJoin(lateItems, Order::key, LineItem::order);

        return culprits(tables.lineItems().semiJoin(delayed, LineItem::order, Order::key), suppliers);
    }

    /** @param ofDelayed all items of the delayed orders, by their order */
    private static Dataset<?, Row> culprits(Dataset<Long, LineItem> ofDelayed, Dataset<Long, String> suppliers) {
        // There is a single supplier if the smallest key is also the largest, which is cheaper than a distinct count.
        var first = min(LineItem::supplier);
        var last = max(LineItem::supplier);
        var firstLate = min(Query21::supplierIfLate);
        var lastLate = max(Query21::supplierIfLate);
        var late = count(Query21::supplierIfLate);
        return ofDelayed
                .byKey()
                .aggregate(
                        List.of(first, last, firstLate, lastLate, late),
                        (order, items) -> new Delay(
                                items.get(first) < items.get(last)
                                        && items.get(firstLate).equals(items.get(lastLate)),
                                items.get(firstLate),
                                items.get(late)))
                .filter(Delay::hasCulprit)
                .keyBy(Delay::supplier)
                .join(suppliers, (delay, name) -> new Row(name, delay.items()))
                .groupBy(Row::name)
                .aggregate(sum(Row::items))
                .mapWithKey(Row::new)
                .orderBy(desc(Row::items).thenAsc(Row::name))
                .limit(100);
    }

    /** Null for an item that came in time, so that aggregates skip it. */
    private static Long supplierIfLate(LineItem item) {
        return item.late() ? item.supplier() : null;
    }

    record Sent(Supplier supplier, LineItem item) {}

    record Ordered(Sent sent, Order order) {}

    record Joined(Ordered ordered, Nation nation) {}

    static Dataset<?, Row> asInSql(Tables tables) {
        var delayed = tables.suppliers()
                .join(tables.lineItems(), Supplier::key, LineItem::supplier, Sent::new)
                .join(tables.orders(), s -> s.item().order(), Order::key, Ordered::new)
                .join(tables.nations(), o -> o.sent().supplier().nation(), Nation::key, Joined::new)
                .filter(j -> j.ordered().order().status().equals("F")
                        && j.ordered().sent().item().late()
                        && j.nation().name().equals("SAUDI ARABIA"))
                .keyBy(j -> j.ordered().order().key());
        return culprits(
                tables.lineItems().keyBy(LineItem::order).semiJoin(delayed),
                tables.suppliersOf("SAUDI ARABIA").keyBy(Supplier::key).map(Supplier::name));
    }
}
