package io.rondo.examples.tpch;

import static io.rondo.api.Aggregates.sum;

import io.rondo.api.Dataset;
import java.util.Map;
import java.util.Set;

/** Discounted revenue: from three kinds of parts, in certain quantities, flown and delivered in person. */
final class Query19 {
    private Query19() {}

    record Kind(Set<String> containers, int maxSize, int minQuantity) {
        boolean includes(Part part) {
            return part.size() >= 1 && part.size() <= maxSize && containers.contains(part.container());
        }
    }

    private static final Map<String, Kind> KINDS_BY_BRAND = Map.of(
            "Brand#12", new Kind(Set.of("SM CASE", "SM BOX", "SM PACK", "SM PKG"), 5, 1),
            "Brand#23", new Kind(Set.of("MED BAG", "MED BOX", "MED PKG", "MED PACK"), 10, 10),
            "Brand#34", new Kind(Set.of("LG CASE", "LG BOX", "LG PACK", "LG PKG"), 15, 20));

    record Sale(double quantity, int minQuantity, double revenue) {}

    record Row(Double revenue) {}

    static Dataset<?, Row> of(Tables tables) {
        var minQuantities = tables.parts()
                .filter(part -> KINDS_BY_BRAND.containsKey(part.brand())
                        && KINDS_BY_BRAND.get(part.brand()).includes(part))
                .keyBy(Part::key)
                .map(part -> KINDS_BY_BRAND.get(part.brand()).minQuantity());
        return tables.lineItems()
                .filter(item -> item.shipMode().equals("AIR") || item.shipMode().equals("AIR REG"))
                .filter(item -> item.shipInstructions().equals("DELIVER IN PERSON"))
                .keyBy(LineItem::part)
                .join(minQuantities, (item, minQuantity) -> new Sale(item.quantity(), minQuantity, item.revenue()))
                .filter(sale -> sale.quantity() >= sale.minQuantity() && sale.quantity() <= sale.minQuantity() + 10)
                .aggregate(sum(Sale::revenue))
                .map(Row::new);
    }

    record Joined(LineItem item, Part part) {
        boolean is(String brand, Kind kind) {
            return part.brand().equals(brand)
                    && kind.includes(part)
                    && item.quantity() >= kind.minQuantity()
                    && item.quantity() <= kind.minQuantity() + 10;
        }
    }

    static Dataset<?, Row> asInSql(Tables tables) {
        Kind small = KINDS_BY_BRAND.get("Brand#12");
        Kind medium = KINDS_BY_BRAND.get("Brand#23");
        Kind large = KINDS_BY_BRAND.get("Brand#34");
        return tables.lineItems()
                .join(tables.parts(), LineItem::part, Part::key, Joined::new)
                .filter(j -> (j.is("Brand#12", small) || j.is("Brand#23", medium) || j.is("Brand#34", large))
                        && (j.item().shipMode().equals("AIR")
                                || j.item().shipMode().equals("AIR REG"))
                        && j.item().shipInstructions().equals("DELIVER IN PERSON"))
                .aggregate(sum((Joined j) -> j.item().revenue()))
                .map(Row::new);
    }
}
