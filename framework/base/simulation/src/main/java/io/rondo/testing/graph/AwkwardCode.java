package io.rondo.testing.graph;

import static io.rondo.testing.graph.Catalogue.filter;
import static io.rondo.testing.graph.Catalogue.flatMap;
import static io.rondo.testing.graph.Catalogue.map;
import static io.rondo.testing.graph.Catalogue.mapper;
import static io.rondo.testing.graph.Catalogue.reducer;
import static io.rondo.testing.graph.Values.digest;
import static io.rondo.testing.graph.Values.shopOf;

import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Mapper;
import io.rondo.testing.graph.Code.Role;
import io.rondo.testing.graph.Values.Basket;
import io.rondo.testing.graph.Values.Card;
import io.rondo.testing.graph.Values.Headers;
import io.rondo.testing.graph.Values.Item;
import io.rondo.testing.graph.Values.Name;
import io.rondo.testing.graph.Values.Order;
import io.rondo.testing.graph.Values.Sale;
import io.rondo.testing.graph.Values.Tally;
import io.rondo.testing.graph.Values.Taxed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The code of the {@link Habit}s. Each call gives alternatives, with new objects for them to capture. */
final class AwkwardCode {
    static final Code TAXED = map("taxed", Object.class, Taxed.class, v -> new Taxed("Bo", 100 + digest(v)));
    static final Code CARD =
            map("card", Object.class, Card.class, v -> new Card(digest(v) % 3 == 0 ? null : "Ann", digest(v)));
    static final Code NAME = map("name", Object.class, Name.class, value -> new Name(shopOf(digest(value))));
    static final Code HEADERS = map("headers", Object.class, Headers.class, value -> {
        Map<String, Long> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        byName.putAll(Map.of("Length", digest(value), "age", 1L));
        Set<Long> sizes = new TreeSet<>(Comparator.reverseOrder());
        sizes.addAll(List.of(digest(value), 500L));
        return new Headers(byName, sizes);
    });

    private static final Pattern DIGITS = Pattern.compile("[1-9][0-9]?");

    // Tasks share a JVM, so what is static belongs to a thread.
    private static final ThreadLocal<Matcher> MATCHER = ThreadLocal.withInitial(() -> DIGITS.matcher(""));
    private static final ThreadLocal<long[]> LAST = ThreadLocal.withInitial(() -> new long[1]);

    private AwkwardCode() {}

    /** The second step depends on something of the first that is not in the value. */
    record Accomplices(Code first, Code second) {}

    /** Emits one bean again and again. */
    public static final class Reusing implements Mapper<Object, Object, String, Tally> {
        private final Tally tally = new Tally();

        @Override
        public void map(Object key, Object value, Emitter<String, Tally> out) {
            out.emit(shopOf(digest(value)), tally.set("Ann", digest(value)));
            out.emit("Bo", tally.set("Bo", 1));
        }
    }

    /** Some of the other records are equal to the constant. */
    @SuppressWarnings("ReferenceEquality")
    static List<Accomplices> constantRecords() {
        Item missing = new Item("", 0);
        Code orNone = map("itemOrNone", Object.class, Item.class, v -> itemOr(Item.NONE, digest(v)));
        return List.of(
                new Accomplices(orNone, filter("item != NONE", Item.class, item -> item != Item.NONE)),
                new Accomplices(orNone, map("isNone", Item.class, Long.class, i -> i.isNone() ? 7 : i.amount())),
                new Accomplices(
                        map("saleOrNone", Sale.class, Item.class, s -> s.id() % 3 == 0 ? Item.NONE : new Item("", 0)),
                        filter("item == NONE", Item.class, item -> item == Item.NONE)),
                new Accomplices(
                        map("itemOrMissing", Object.class, Item.class, v -> itemOr(missing, digest(v))),
                        filter("item != missing", Item.class, item -> item != missing)),
                new Accomplices(
                        map(
                                "orderOfNone",
                                Object.class,
                                Order.class,
                                v -> new Order(null, itemOr(Item.NONE, digest(v)), 1.0)),
                        filter("order.item != NONE", Order.class, order -> order.item() != Item.NONE)));
    }

    private static Item itemOr(Item constant, long number) {
        return number % 3 == 0 ? constant : new Item("", number % 5);
    }

    static List<Accomplices> capturedScratch() {
        Matcher matcher = DIGITS.matcher("");
        long[] last = new long[1];
        Tally bean = new Tally();
        return List.of(
                new Accomplices(
                        filter(
                                "matcher.find",
                                Object.class,
                                v -> matcher.reset("#" + digest(v)).find()),
                        map("matcher.group", Object.class, Long.class, value -> Long.valueOf(matcher.group()))),
                new Accomplices(
                        map("shopAndKeepId", Sale.class, String.class, sale -> {
                            last[0] = sale.id();
                            return String.valueOf(sale.shop());
                        }),
                        map("keptId", String.class, Item.class, shop -> new Item(shop, last[0]))),
                new Accomplices(
                        map("fillBean", Object.class, Long.class, v -> bean.set("Bo", digest(v)).total / 2),
                        filter("beanIsEven", Object.class, value -> bean.total % 2 == 0)));
    }

    static List<Accomplices> staticScratch() {
        return List.of(
                new Accomplices(
                        filter(
                                "MATCHER.find",
                                Object.class,
                                v -> MATCHER.get().reset("#" + digest(v)).find()),
                        map(
                                "MATCHER.group",
                                Object.class,
                                Long.class,
                                v -> Long.valueOf(MATCHER.get().group()))),
                new Accomplices(
                        map("remember", Object.class, Item.class, value -> new Item("Bo", remember(digest(value)))),
                        map("recall", Item.class, Long.class, item -> item.amount() + recall())));
    }

    private static long remember(long number) {
        LAST.get()[0] = number;
        return number % 7;
    }

    private static long recall() {
        return LAST.get()[0];
    }

    static List<Code> runningCounts() {
        long[] next = new long[1];
        AtomicLong last = new AtomicLong();
        Tally bean = new Tally();
        return List.of(
                map("next[0]++", Object.class, Long.class, value -> next[0]++),
                map("incrementAndGet", Object.class, Long.class, value -> last.incrementAndGet()),
                map("++bean.total", Object.class, Item.class, value -> new Item("Bo", ++bean.total)),
                map("bean.next", Object.class, Long.class, value -> bean.next()));
    }

    /** For a step of groups or of two values. */
    static Code runningCount(boolean ofGroups) {
        Tally bean = new Tally();
        Function1<Object, Long> ofOne = group -> bean.next();
        Function2<Object, Object, Long> ofTwo = (left, right) -> bean.next();
        return new Code(
                ofGroups ? Role.GROUP : Role.OUTER_PAIR,
                "bean.next",
                Object.class,
                Object.class,
                null,
                Long.class,
                ofGroups ? ofOne : ofTwo);
    }

    static List<Code> seenSets() {
        Set<Object> seen = new HashSet<>();
        return List.of(
                filter("seen::add", Object.class, seen::add),
                filter("seen.add(value)", Object.class, value -> seen.add(value)));
    }

    /** Each call appends a line to the file. */
    static List<Code> effects(Path file) {
        return List.of(
                filter("logAndPass", Object.class, value -> log(file, digest(value)) >= 0),
                map("logId", Sale.class, Item.class, sale -> new Item(sale.shop(), log(file, sale.id()))),
                map("logDigest", Object.class, Long.class, value -> log(file, digest(value))));
    }

    private static long log(Path file, long number) throws Exception {
        Files.writeString(file, number + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return number;
    }

    static List<Code> reusedObjects() {
        Tally tally = new Tally();
        List<Long> amounts = new ArrayList<>();
        Long[] two = new Long[2];
        return List.of(
                map("sameTally", Object.class, Tally.class, value -> tally.set(shopOf(digest(value)), digest(value))),
                map("sameList", Object.class, Basket.class, value -> {
                    amounts.clear();
                    amounts.add(digest(value));
                    return new Basket("Bo", amounts);
                }),
                flatMap("sameArray", Object.class, Long.class, value -> {
                    two[0] = digest(value);
                    two[1] = digest(value) / 2;
                    return two;
                }),
                mapper("emitSameTally", Object.class, Long.class, Tally.class, (key, value, out) -> {
                    out.emit(digest(value) % 50, tally.set("ann", digest(value)));
                }),
                new Code(Role.MAPPER, "Reusing", Object.class, null, String.class, Tally.class, Reusing.class),
                reducer("reduceToSameTally", Long.class, Tally.class, (key, values, out) -> {
                    out.emit(digest(key), tally.set("Ann", Catalogue.sum(values)));
                }));
    }
}
