package io.rondo.testing.graph;

import static io.rondo.testing.graph.Values.digest;
import static io.rondo.testing.graph.Values.mix;
import static io.rondo.testing.graph.Values.shopOf;

import io.rondo.api.Combiner;
import io.rondo.api.Counter;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Lookup;
import io.rondo.api.Mapper;
import io.rondo.api.Reducer;
import io.rondo.testing.graph.Code.Role;
import io.rondo.testing.graph.Values.Band;
import io.rondo.testing.graph.Values.Basket;
import io.rondo.testing.graph.Values.Card;
import io.rondo.testing.graph.Values.Headers;
import io.rondo.testing.graph.Values.Item;
import io.rondo.testing.graph.Values.Order;
import io.rondo.testing.graph.Values.Place;
import io.rondo.testing.graph.Values.Rank;
import io.rondo.testing.graph.Values.Sale;
import io.rondo.testing.graph.Values.Size;
import io.rondo.testing.graph.Values.Tally;
import io.rondo.testing.graph.Values.Taxed;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The code from which programs are drawn. Each is a lambda or a class of its own, with its true types, since the engine
 * reads its bytecode. None keeps anything between calls that changes a result; {@link AwkwardCode} has those that do.
 */
final class Catalogue {
    static final Code NOT_NULL = filter("nonNull", Object.class, Objects::nonNull);
    static final Code DIGEST = map("digest", Object.class, Long.class, Values::digest);
    static final Code SUMMARY = map("summary", Object.class, String.class, result -> Values.summary(result));
    static final Code PARSE = map("parse", String.class, Sale.class, RandomInput::parse);
    static final Code PLAIN_SALE =
            map("plainPrice", Sale.class, Sale.class, sale -> sale.withPrice(Values.plain(sale.price())));
    static final Code GAP =
            pair(Role.PAIR, "gap", Object.class, Object.class, Boolean.class, (a, b) -> digest(b) - digest(a) > 10);

    /** Gives the columns of a pivot, and two more. */
    static final Code COLUMN = map("column?", Object.class, Long.class, v -> digest(v) % 5 == 0 ? null : digest(v) % 5);

    static final List<Long> COLUMNS = Arrays.asList(3L, null, 1L, 7L);

    private final List<Code> all = new ArrayList<>();

    /** Emits half of its records only at its end. */
    public static final class Late implements Mapper<Object, Item, String, Long> {
        private final List<Item> kept = new ArrayList<>();

        @Override
        public void map(Object key, Item item, Emitter<String, Long> out) {
            if (item.amount() % 2 == 0) {
                kept.add(item);
            } else {
                out.emit(item.shop(), item.amount());
            }
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            kept.forEach(item -> out.emit(item.shop(), item.amount()));
        }
    }

    /** Emits up to two items of a sale. */
    public static final class Pieces implements Mapper<Object, Sale, Size, Item> {
        @Override
        public void map(Object key, Sale sale, Emitter<Size, Item> out) {
            for (int piece = 0; piece < sale.pieces() % 3; piece++) {
                out.emit(sale.size(), new Item(sale.shop(), sale.id() + piece));
            }
        }
    }

    /** Emits the sum of a group under another key. */
    public static final class Total implements Reducer<Object, Item, String, Item> {
        @Override
        public void reduce(Object key, Iterable<Item> items, Emitter<String, Item> out) {
            long total = 0;
            for (Item item : items) {
                total += item.amount();
            }
            out.emit(shopOf(total), new Item(String.valueOf(key), total));
        }
    }

    /** @param n a number from 2 that lambdas capture */
    Catalogue(int n, Set<Habit> habits, Counter seen) {
        ofSales(n, seen);
        ofRecords(n, seen);
        ofScalars(n);
        ofAnything(n);
        ofTwo();
        ofGroups();
        if (habits.contains(Habit.NULLS)) {
            add(
                    map("itemOrNull?", Sale.class, Item.class, s -> s.id() % n == 0 ? null : new Item(null, s.id())),
                    map("digestOrNull?", Object.class, Long.class, v -> digest(v) % n == 0 ? null : digest(v)),
                    map("shopOrNull?", Object.class, String.class, v -> digest(v) % n == 0 ? null : shopOf(digest(v))),
                    map("noPlace", Item.class, Order.class, item -> new Order(null, item, null)),
                    pair(Role.OUTER_PAIR, "right?", Object.class, Item.class, Item.class, (left, right) -> right));
        }
        if (habits.contains(Habit.ODD_DOUBLES)) {
            add(map("oddDouble", Object.class, Double.class, v -> (digest(v) % 3 - 1) * 0.0 / (digest(v) % 5)));
        }
        if (habits.contains(Habit.DECIMAL_SCALES)) {
            add(map(
                    "anyScale",
                    Object.class,
                    BigDecimal.class,
                    v -> BigDecimal.valueOf(digest(v) % 4 * 50).setScale((int) (digest(v) % 3))));
        }
    }

    List<Code> all() {
        return all;
    }

    private void ofSales(int n, Counter seen) {
        LocalDate first = RandomInput.FIRST_DAY.plusDays(n);
        add(
                map("Sale::id", Sale.class, Long.class, Sale::id),
                map("Sale::shop?", Sale.class, String.class, Sale::shop),
                map("Sale::quantity?", Sale.class, Integer.class, Sale::quantity),
                map("Sale::weight", Sale.class, Double.class, Sale::weight),
                map("Sale::price?", Sale.class, BigDecimal.class, Sale::price),
                map("Sale::day?", Sale.class, LocalDate.class, Sale::day),
                map("Sale::time", Sale.class, Instant.class, Sale::time),
                map("Sale::size?", Sale.class, Size.class, Sale::size),
                map("band", Sale.class, Band.class, sale -> new Band(sale.size(), sale.price())),
                map("place", Sale.class, Place.class, sale -> new Place(sale.shop(), sale.pieces() % n)),
                map("item", Sale.class, Item.class, sale -> new Item(sale.shop(), sale.id() % 500 + sale.pieces())),
                map("countedItem", Sale.class, Item.class, sale -> {
                    seen.add(1);
                    return new Item(sale.shop(), sale.id());
                }),
                map(
                        "order",
                        Sale.class,
                        Order.class,
                        s -> new Order(new Place(s.shop(), s.pieces()), new Item(s.shop(), s.id()), s.weight())),
                map(
                        "discount",
                        Sale.class,
                        Sale.class,
                        s -> s.price() == null ? s : s.withPrice(s.price().subtract(BigDecimal.valueOf(n)))),
                map("tally", Sale.class, Tally.class, sale -> new Tally().set(sale.shop(), sale.pieces())),
                filter("idAbove", Sale.class, sale -> sale.id() > n),
                filter("notHeavy", Sale.class, sale -> !(sale.weight() > n)),
                filter("light", Sale.class, sale -> sale.weight() <= n),
                filter("recent", Sale.class, s -> s.day() != null && !s.day().isBefore(first)),
                filter("cheap", Sale.class, s -> s.price() == null || s.price().compareTo(BigDecimal.TEN) <= 0),
                filter("largeOrAnn", Sale.class, sale -> sale.size() == Size.LARGE || "Ann".equals(sale.shop())),
                flatMap("twoItems", Sale.class, Item.class, sale ->
                        new Item[] {new Item(sale.shop(), sale.id()), new Item("Bo", sale.pieces())}),
                iterable("shopAndPieces", Sale.class, Place.class, s -> List.of(new Place(s.shop(), s.pieces()))),
                stream(
                        "itemsOfPieces",
                        Sale.class,
                        Item.class,
                        sale -> Stream.of(1, 7)
                                .filter(least -> sale.pieces() > least)
                                .map(least -> new Item(sale.shop(), sale.id() + least))),
                withKey("keyedItem", Sale.class, Item.class, (key, sale) -> new Item(sale.shop(), mix(key, sale.id()))),
                new Code(Role.MAPPER, "Pieces", Sale.class, null, Size.class, Item.class, Pieces.class));
    }

    /** Filters that compare components with bounds, which lie among the values of an input if {@code n} is below 30. */
    static List<Code> rangeFilters(int n) {
        long id = (long) n * n;
        int quantity = n % 12;
        double weight = n % 5 == 0 ? 0.0 : n / 4.0;
        String shop = shopOf(n);
        BigDecimal price = BigDecimal.valueOf(5L * n, 1);
        LocalDate day = RandomInput.FIRST_DAY.plusDays(n);
        Instant time = Instant.ofEpochMilli(500 * id);
        return List.of(
                filter("idFrom" + id, Sale.class, s -> s.id() >= id),
                filter("idNear" + id, Sale.class, s -> s.id() > id && s.id() <= 2 * id),
                filter("quantityOf" + quantity, Sale.class, s -> s.quantity() != null && s.quantity() == quantity),
                filter("noQuantityOrIdBelow" + id, Sale.class, s -> s.quantity() == null || s.id() < id),
                filter("upTo" + weight, Sale.class, s -> s.weight() <= weight),
                filter("notAbove" + weight, Sale.class, s -> !(s.weight() > weight)),
                filter("notBelow" + weight, Sale.class, s -> !(s.weight() < weight)),
                filter("shopOf" + n, Sale.class, s -> shop.equals(s.shop())),
                filter(
                        "afterShopOf" + n,
                        Sale.class,
                        s -> s.shop() == null || s.shop().compareTo(shop) > 0),
                filter(
                        "above" + price,
                        Sale.class,
                        s -> s.price() != null && s.price().compareTo(price) > 0),
                filter("notOn" + day, Sale.class, s -> !day.equals(s.day())),
                filter(
                        "before" + day,
                        Sale.class,
                        s -> s.day() != null && s.day().isBefore(day)),
                filter("earlyOrHeavy" + n, Sale.class, s -> s.time().isBefore(time) || s.weight() > weight),
                filter("noSizeOrIdOf" + id, Sale.class, s -> s.size() == null || s.id() == id));
    }

    private void ofRecords(int n, Counter seen) {
        add(
                map("Item::shop?", Item.class, String.class, Item::shop),
                map("Item::amount", Item.class, Long.class, Item::amount),
                map("sameItem", Item.class, Item.class, item -> item),
                map("more", Item.class, Item.class, item -> new Item(item.shop(), item.amount() + n)),
                map("wrap", Item.class, Order.class, i -> new Order(new Place(i.shop(), n), i, i.amount() / 10.0)),
                map("basket", Item.class, Basket.class, i -> new Basket(i.shop(), amounts(i.amount()))),
                filter("amountNotOne", Item.class, item -> item.amount() % n != 1),
                filter("counted", Object.class, value -> {
                    seen.add(1);
                    return true;
                }),
                code(Role.TOTAL_ORDER, "wholeItem", Item.class, Item.class, item -> item),
                new Code(Role.MAPPER, "Late", Item.class, null, String.class, Long.class, Late.class),
                map("Order::item", Order.class, Item.class, Order::item),
                map("Order::place?", Order.class, Place.class, Order::place),
                map("Order::share?", Order.class, Double.class, Order::share),
                map(
                        "innerAmount",
                        Order.class,
                        Long.class,
                        order -> order.item().amount()),
                filter(
                        "upstairs",
                        Order.class,
                        o -> o.place() == null || o.place().floor() > 0),
                code(Role.TOTAL_ORDER, "wholeOrder", Order.class, Order.class, order -> order),
                map("Place::shop?", Place.class, String.class, Place::shop),
                map("Band::size?", Band.class, Size.class, Band::size),
                map("Basket::shop?", Basket.class, String.class, Basket::shop),
                map("addToBasket", Basket.class, Basket.class, basket -> {
                    basket.amounts().add((long) n);
                    return basket;
                }),
                flatMap("amounts", Basket.class, Long.class, b -> b.amounts().toArray(Long[]::new)),
                iterable("Basket::amounts", Basket.class, Long.class, Basket::amounts),
                map("total", Tally.class, Long.class, tally -> tally.total),
                map("addToTally", Tally.class, Tally.class, tally -> tally.set(tally.shop, tally.total + n)),
                map("untally", Tally.class, Item.class, tally -> new Item(tally.shop, tally.total)),
                map("Taxed::cents", Taxed.class, Long.class, Taxed::cents),
                map("Card::holder", Card.class, String.class, Card::holder),
                map("Card::number", Card.class, Long.class, Card::number),
                map("Card::check", Card.class, Long.class, Card::check),
                map("header?", Headers.class, Long.class, h -> h.byName().get("LENGTH")),
                map(
                        "firstSize",
                        Headers.class,
                        Long.class,
                        h -> h.sizes().iterator().next()));
    }

    private void ofScalars(int n) {
        add(
                map("plus", Long.class, Long.class, number -> number + n),
                map("residue", Long.class, Integer.class, number -> (int) (number % (7L * n))),
                map("cents", Long.class, BigDecimal.class, number -> BigDecimal.valueOf(number, 2)),
                map("itemOf", Long.class, Item.class, number -> new Item(shopOf(number), number)),
                filter("notOne", Long.class, number -> number % n != 1),
                flatMap("upToTwo", Long.class, Long.class, x -> Arrays.copyOf(new Long[] {x, x / 2}, (int) (x % 3))),
                code(Role.TOTAL_ORDER, "wholeLong", Long.class, Long.class, number -> number),
                map("String::length", String.class, Integer.class, String::length),
                map("suffix", String.class, String.class, text -> text + n),
                flatMap("words", String.class, String.class, text -> text.split(" ", 3)),
                code(Role.TOTAL_ORDER, "wholeString", String.class, String.class, text -> text),
                map("negate", Double.class, Double.class, number -> -number),
                code(Role.TOTAL_ORDER, "wholeDouble", Double.class, Double.class, number -> number),
                map("BigDecimal::scale", BigDecimal.class, Integer.class, BigDecimal::scale),
                map("tenfold", BigDecimal.class, BigDecimal.class, decimal -> decimal.multiply(BigDecimal.TEN)),
                map("nextDay", LocalDate.class, LocalDate.class, day -> day.plusDays(1)),
                map("Instant::getNano", Instant.class, Integer.class, Instant::getNano));
    }

    private void ofAnything(int n) {
        add(
                DIGEST,
                map("anyShop", Object.class, String.class, value -> shopOf(digest(value))),
                map("anyItem", Object.class, Item.class, value -> new Item(shopOf(digest(value) / n), digest(value))),
                filter("digestNotOne", Object.class, value -> digest(value) % n != 1),
                flatMap("twoDigests", Object.class, Long.class, value -> new Long[] {digest(value), (long) n}),
                iterable("someDigests", Object.class, Long.class, value -> amounts(digest(value))),
                stream(
                        "shopsInParallel",
                        Object.class,
                        String.class,
                        v -> LongStream.range(0, digest(v) % 3).parallel().mapToObj(Values::shopOf)),
                withKey("mixWithKey", Object.class, Long.class, Values::mix),
                code(Role.TOTAL_ORDER, "rank", Object.class, Rank.class, v -> new Rank(digest(v) % n, "" + v)),
                mapper("byDigest", Object.class, Long.class, String.class, (key, value, out) -> {
                    out.emit(digest(value), shopOf(digest(value)));
                }));
    }

    private void ofTwo() {
        Function<Lookup<Object, Object>, Function2<Object, Object, Long>> mixed =
                table -> (key, value) -> mix(value, table.get(key));
        Function<Lookup<Object, Object>, Function2<Object, Sale, Item>> found =
                table -> (key, sale) -> new Item(sale.shop(), digest(table.get(key)));
        Function<Lookup<Object, Object>, Reducer<Object, Object, String, Long>> reducer =
                table -> (key, values, out) -> out.emit(shopOf(digest(key)), mix(sum(values), table.get(key)));
        add(
                pair(Role.OUTER_PAIR, "mix", Object.class, Object.class, Long.class, Values::mix),
                pair(Role.PAIR, "shopAndId", Sale.class, Sale.class, Item.class, (a, b) -> new Item(a.shop(), b.id())),
                pair(Role.PAIR, "otherPrice", Sale.class, Sale.class, Sale.class, (a, b) -> a.withPrice(b.price())),
                pair(Role.PAIR, "leftSale", Sale.class, Object.class, Sale.class, (sale, other) -> sale),
                pair(Role.PAIR, "rightSale", Object.class, Sale.class, Sale.class, (other, sale) -> sale),
                pair(Role.PAIR, "amountOf", Item.class, Long.class, Item.class, (i, x) -> new Item(i.shop(), x)),
                pair(
                        Role.PAIR,
                        "orderOf",
                        Sale.class,
                        Item.class,
                        Order.class,
                        (sale, item) -> new Order(new Place(sale.shop(), 1), item, sale.weight())),
                pair(
                        Role.OUTER_PAIR,
                        "shopOrId",
                        Sale.class,
                        Sale.class,
                        Item.class,
                        (a, b) -> new Item(a == null ? "none" : a.shop(), b == null ? 0 : b.id())),
                pair(
                        Role.OUTER_PAIR,
                        "amountOrNone",
                        Object.class,
                        Item.class,
                        Long.class,
                        (other, item) -> item == null ? 0 : item.amount()),
                new Code(Role.LOOKUP, "mixWithFound", Object.class, null, null, Long.class, mixed),
                new Code(Role.LOOKUP, "foundItem", Sale.class, null, null, Item.class, found),
                new Code(Role.LOOKUP_IN_REDUCER, "sumAndFound", Object.class, null, String.class, Long.class, reducer));
    }

    private void ofGroups() {
        Function2<Iterable<Object>, Iterable<Object>, Long> sums = (left, right) -> mix(sum(left), sum(right));
        Function2<Iterable<Item>, Iterable<Object>, Long> twice = (items, others) -> {
            long total = sum(items);
            for (Item item : items) {
                total += item.amount();
            }
            return mix(total, sum(others));
        };
        add(
                combiner("Long::sum", Long.class, Long::sum),
                combiner("BigDecimal::add", BigDecimal.class, BigDecimal::add),
                combiner("Math::max", Double.class, Math::max),
                combiner("laterText", String.class, (a, b) -> a.compareTo(b) > 0 ? a : b),
                combiner("largerItem", Item.class, (a, b) -> a.toString().compareTo(b.toString()) > 0 ? a : b),
                combiner("intoLeft", Tally.class, (a, b) -> a.set(later(a.shop, b.shop), a.total + b.total)),
                combiner("intoLeftList", Basket.class, (a, b) -> {
                    a.amounts().addAll(b.amounts());
                    a.amounts().sort(null);
                    a.amounts()
                            .subList(
                                    Math.min(3, a.amounts().size()), a.amounts().size())
                            .clear();
                    return new Basket(later(a.shop(), b.shop()), a.amounts());
                }),
                group(Role.GROUP, "sumOfDigests", Object.class, Long.class, Catalogue::sum),
                group(Role.GROUP, "sumOfPieces", Sale.class, Long.class, sales -> {
                    long pieces = 0;
                    for (Sale sale : sales) {
                        pieces += sale.pieces();
                    }
                    return pieces;
                }),
                group(Role.GROUP, "collected", Object.class, Long.class, values -> {
                    List<Object> kept = new ArrayList<>();
                    values.forEach(kept::add);
                    return sum(kept);
                }),
                group(Role.SORTED_GROUP, "chain", Object.class, Long.class, values -> {
                    long chain = 0;
                    for (Object value : values) {
                        chain = mix(chain, value);
                    }
                    return chain;
                }),
                group(
                        Role.SORTED_GROUP,
                        "firstItem",
                        Item.class,
                        Item.class,
                        items -> items.iterator().next()),
                new Code(Role.COGROUP, "sums", Object.class, Object.class, null, Long.class, sums),
                new Code(Role.COGROUP, "itemsTwice", Item.class, Object.class, null, Long.class, twice),
                new Code(Role.REDUCER, "Total", Item.class, null, String.class, Item.class, Total.class),
                reducer(
                        "sumByDigest",
                        Long.class,
                        Long.class,
                        (key, values, out) -> out.emit(digest(key), sum(values))));
    }

    private void add(Code... codes) {
        all.addAll(List.of(codes));
    }

    private static List<Long> amounts(long amount) {
        return new ArrayList<>(List.of(amount, amount / 2).subList(0, (int) (amount % 3)));
    }

    private static String later(String a, String b) {
        return a == null || (b != null && a.compareTo(b) < 0) ? b : a;
    }

    static long sum(Iterable<?> values) {
        long sum = 0;
        for (Object value : values) {
            sum += digest(value);
        }
        return sum;
    }

    private static <V, R> Code code(Role role, String name, Class<V> takes, Class<R> gives, Function1<V, R> body) {
        return new Code(role, name, takes, null, null, gives, body);
    }

    static <V, R> Code map(String name, Class<V> takes, Class<R> gives, Function1<V, R> body) {
        return code(Role.MAP, name, takes, gives, body);
    }

    static <V> Code filter(String name, Class<V> takes, Function1<V, Boolean> body) {
        return code(Role.FILTER, name, takes, Boolean.class, body);
    }

    static <V, R> Code flatMap(String name, Class<V> takes, Class<R> gives, Function1<V, R[]> body) {
        return new Code(Role.FLAT_MAP, name, takes, null, null, gives, body);
    }

    private static <V, R> Code iterable(String name, Class<V> takes, Class<R> gives, Function1<V, Iterable<R>> body) {
        return new Code(Role.TO_ITERABLE, name, takes, null, null, gives, body);
    }

    private static <V, R> Code stream(String name, Class<V> takes, Class<R> gives, Function1<V, Stream<R>> body) {
        return new Code(Role.TO_STREAM, name, takes, null, null, gives, body);
    }

    private static <V, R> Code withKey(String name, Class<V> takes, Class<R> gives, Function2<Object, V, R> body) {
        return new Code(Role.WITH_KEY, name, takes, null, null, gives, body);
    }

    private static <V, W, R> Code pair(
            Role role, String name, Class<V> takes, Class<W> takesToo, Class<R> gives, Function2<V, W, R> body) {
        return new Code(role, name, takes, takesToo, null, gives, body);
    }

    private static <V> Code combiner(String name, Class<V> type, Combiner<V> body) {
        return new Code(Role.COMBINER, name, type, null, null, type, body);
    }

    private static <V, R> Code group(
            Role role, String name, Class<V> takes, Class<R> gives, Function1<Iterable<V>, R> body) {
        return new Code(role, name, takes, null, null, gives, body);
    }

    static <V, K, R> Code mapper(
            String name, Class<V> takes, Class<K> key, Class<R> gives, Mapper<Object, V, K, R> body) {
        return new Code(Role.MAPPER, name, takes, null, key, gives, body);
    }

    static <K, R> Code reducer(String name, Class<K> key, Class<R> gives, Reducer<Object, Object, K, R> body) {
        return new Code(Role.REDUCER, name, Object.class, null, key, gives, body);
    }
}
