package io.rondo.testing.graph;

import io.rondo.api.codec.Descending;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

/** The types of random programs. The text of a value shows all of it. */
final class Values {
    /** The last two sort otherwise by code point than by {@code compareTo}. */
    static final List<String> SHOPS = List.of("Ann", "ann", "Bo", "mill 7", "", "caf\u00e9", "\uff5a", "\ud83d\ude00");

    private Values() {}

    enum Size {
        SMALL,
        MEDIUM,
        LARGE
    }

    /** A row of an input. */
    record Sale(
            long id,
            String shop,
            Integer quantity,
            double weight,
            BigDecimal price,
            LocalDate day,
            Instant time,
            Size size) {
        int pieces() {
            return quantity == null ? 0 : quantity;
        }

        Sale withPrice(BigDecimal other) {
            return new Sale(id, shop, quantity, weight, other, day, time, size);
        }

        /** The same in each JVM, which the hash code of an enum is not. */
        int hash() {
            int hash = 31 * (31 * Long.hashCode(id) + Objects.hashCode(shop)) + Objects.hashCode(quantity);
            hash = 31 * (31 * hash + Double.hashCode(weight)) + Objects.hashCode(price);
            return 31 * (31 * (31 * hash + Objects.hashCode(day)) + time.hashCode())
                    + String.valueOf(size).hashCode();
        }

        /** Quicker than the compiler's. */
        @Override
        public String toString() {
            return "Sale[" + id + ", " + shop + ", " + quantity + ", " + weight + ", " + price + ", "
                    + (day == null ? null : day.toEpochDay()) + ", " + time.toEpochMilli() + ", " + size + "]";
        }
    }

    record Item(String shop, long amount) {
        static final Item NONE = new Item("", 0);

        @SuppressWarnings("ReferenceEquality")
        boolean isNone() {
            return this == NONE;
        }
    }

    record Place(String shop, int floor) {}

    record Order(Place place, Item item, Double share) {}

    record Band(Size size, @Descending BigDecimal price) {}

    /** Orders any values so that only equal ones tie. */
    record Rank(long number, String text) {}

    record Basket(String shop, List<Long> amounts) {}

    static final class Tally {
        String shop;
        long total;

        long next() {
            return ++total;
        }

        Tally set(String newShop, long newTotal) {
            shop = newShop;
            total = newTotal;
            return this;
        }

        @Override
        public String toString() {
            return "Tally[" + shop + ", " + total + "]";
        }
    }

    record Taxed(String shop, long cents) {
        Taxed {
            cents = cents * 121 / 100;
        }
    }

    record Card(String holder, long number) {
        @Override
        public String holder() {
            return holder == null ? "unknown" : holder;
        }

        @Override
        public long number() {
            return number % 10;
        }

        long check() {
            return holder == null ? 0 : number;
        }
    }

    record Headers(Map<String, Long> byName, Set<Long> sizes) {}

    record Name(String text) {
        @Override
        public final boolean equals(Object other) {
            return other instanceof Name name && toString().equals(name.toString());
        }

        @Override
        public int hashCode() {
            return toString().hashCode();
        }

        @Override
        public String toString() {
            return text.toLowerCase(Locale.ROOT);
        }
    }

    /** A number below 1,000 that depends on all of a value. */
    static long digest(Object value) {
        return Math.floorMod(
                value instanceof Sale sale ? sale.hash() : String.valueOf(value).hashCode(), 1_000);
    }

    /** A number below 1,000 that depends on both values and their order. */
    static long mix(Object left, Object right) {
        return (31 * digest(left) + 7 * digest(right) + 1) % 1_000;
    }

    static String shopOf(long number) {
        return SHOPS.get(Math.floorMod(number, SHOPS.size()));
    }

    /** A value that is safe from later changes to this one. */
    static Object copy(Object value) {
        if (value instanceof Tally tally) {
            return new Tally().set(tally.shop, tally.total);
        }
        return value instanceof Basket basket ? new Basket(basket.shop(), new ArrayList<>(basket.amounts())) : value;
    }

    /** The order of keys: null first, strings by code point, records by component, and all else as is natural. */
    @SuppressWarnings("unchecked")
    static int compare(Object left, Object right) {
        if (left == null || right == null) {
            return Boolean.compare(left != null, right != null);
        } else if (left instanceof String text) {
            return Arrays.compareUnsigned(
                    text.getBytes(StandardCharsets.UTF_8), ((String) right).getBytes(StandardCharsets.UTF_8));
        } else if (left instanceof Band a && right instanceof Band b) {
            return a.size() != b.size() ? compare(a.size(), b.size()) : compare(b.price(), a.price());
        } else if (left instanceof Record) {
            return Arrays.compare(components(left), components(right), Values::compare);
        }
        return ((Comparable<Object>) left).compareTo(right);
    }

    private static Object[] components(Object key) {
        if (key instanceof Item item) {
            return new Object[] {item.shop(), item.amount()};
        } else if (key instanceof Place place) {
            return new Object[] {place.shop(), place.floor()};
        } else if (key instanceof Order order) {
            return new Object[] {order.place(), order.item(), order.share()};
        }
        return new Object[] {((Rank) key).number(), ((Rank) key).text()};
    }

    /** Without the zeros that end a fraction. */
    static BigDecimal plain(BigDecimal decimal) {
        return decimal == null
                ? null
                : decimal.setScale(Math.max(0, decimal.stripTrailingZeros().scale()));
    }

    /** The same for all decimals of a value. */
    static Object plain(Object value) {
        if (value instanceof Sale sale) {
            return sale.withPrice(plain(sale.price()));
        } else if (value instanceof Band band) {
            return new Band(band.size(), plain(band.price()));
        }
        return value instanceof BigDecimal decimal ? plain(decimal) : value;
    }

    /**
     * The text of aggregates, without what may differ between runs. Doubles are rounded at an irrational number, which
     * the last digits of a sum do not cross.
     */
    static String summary(Object... results) {
        return Arrays.stream(results).map(Values::steady).toList().toString();
    }

    private static Object steady(Object result) {
        if (result instanceof Map<?, ?> pivot) {
            return pivot.keySet() + "=" + summary(pivot.values().toArray());
        }
        return result instanceof Double number ? Math.floor(number + Math.PI) : plain(result);
    }

    /** The values of a dataset from a list. */
    static List<Item> items(int count) {
        return LongStream.range(0, count)
                .mapToObj(i -> new Item(shopOf(3 * i), i % 7))
                .toList();
    }
}
