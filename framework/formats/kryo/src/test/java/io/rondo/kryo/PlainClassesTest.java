package io.rondo.kryo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.codec.Codec;
import io.rondo.engine.data.codec.Codecs;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractCollection;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

/** What a plain class holds comes out of its codec as it went in. */
@SuppressWarnings({"serial", "JavaUtilDate", "DoubleBraceInitialization", "UnusedVariable"})
class PlainClassesTest {
    static final ZonedDateTime REPEATED_HOUR =
            Instant.parse("2025-10-26T01:30:00Z").atZone(ZoneId.of("Europe/Berlin"));

    record Price(long cents) {
        Price {
            cents = cents * 121 / 100;
        }
    }

    record Card(String number) {
        @Override
        public String number() {
            return "****";
        }
    }

    record Chain(Price price, List<Chain> rest, ZonedDateTime at) {}

    record Tags(Set<String> all) {
        @Override
        public Set<String> all() {
            return Set.copyOf(all);
        }
    }

    enum Sign {
        PLUS {},
        MINUS {}
    }

    static class Counts extends HashMap<String, Integer> {
        int total;
        Object owner;

        @Override
        public Integer put(String word, Integer count) {
            total += count;
            return super.put(word + "!", count);
        }
    }

    static final class MoreCounts extends Counts {
        final Price price = new Price(100);
    }

    static final class ByName<V> extends HashMap<String, V> {}

    static final class Labelled extends ArrayList<String> {
        final String label;

        Labelled(String label) {
            this.label = label;
        }
    }

    static final class Seeded extends ArrayList<String> {
        Seeded() {
            add("header");
        }
    }

    static final class Seen extends HashSet<String> {
        int tries;

        @Override
        public boolean add(String word) {
            tries++;
            return super.add(word);
        }
    }

    static final class Cache extends LinkedHashMap<String, Integer> {
        final int capacity;

        Cache(int capacity) {
            super(16, 0.75f, true);
            this.capacity = capacity;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
            return size() > capacity;
        }
    }

    static final class Ranking extends TreeMap<String, Integer> {
        String title;

        Ranking() {
            super(Comparator.reverseOrder());
        }
    }

    static final class Indexed extends ArrayList<String> {
        final transient Set<String> index = new HashSet<>();
        String label;

        @Override
        public boolean add(String word) {
            return index.add(word) && super.add(word);
        }
    }

    static final class Bag extends AbstractList<String> {
        final List<String> items = new ArrayList<>();
        String label;

        @Override
        public String get(int index) {
            return items.get(index);
        }

        @Override
        public int size() {
            return items.size();
        }
    }

    static final class Deadline extends Date {
        String reason;
    }

    static final class Stamp extends Timestamp {
        final String source;

        Stamp(String source) {
            super(5);
            this.source = source;
        }
    }

    static final class Money extends BigDecimal {
        final String currency;

        Money(String amount, String currency) {
            super(amount);
            this.currency = currency;
        }
    }

    static final class Flags extends BitSet {
        int version;
    }

    static final class Inbox extends LinkedBlockingQueue<String> {
        String owner;

        Inbox() {
            super(3);
        }
    }

    static final class Scaled extends ArrayList<Integer> {
        final IntUnaryOperator scale = number -> 2 * number;
        String unit;
    }

    static final class Guarded extends AbstractList<String> {
        final List<String> items = Collections.synchronizedList(new ArrayList<>());

        @Override
        public boolean add(String item) {
            return items.add(item);
        }

        @Override
        public String get(int index) {
            return items.get(index);
        }

        @Override
        public int size() {
            return items.size();
        }
    }

    public static final class Ordered extends TreeSet<String> {
        final transient Object lock = new Object();
        String label;

        public Ordered(Comparator<String> order) {
            super(order);
        }
    }

    static final class Holder {
        Object any;
        List<Object> list;
        Map<String, Object> map;
        Object[] array;
    }

    /** @param look gives what must be equal before and after. It may change the object */
    private record Row<T>(Supplier<T> make, Function<T, Object> look) {
        @SuppressWarnings("unchecked") // the classes are compared first
        void assertSameAs(Object back) {
            T original = make.get();
            assertEquals(original.getClass(), back.getClass());
            assertEquals(look.apply(original), look.apply((T) back));
        }

        /** An array's type declares the class of its elements, as a field's does. */
        void assertPassesDeclared() {
            T value = make.get();
            Object[] one = (Object[]) Array.newInstance(value.getClass(), 1);
            one[0] = value;
            assertSameAs(moved(one)[0]);
        }

        void assertPassesUndeclared() {
            Holder holder = new Holder();
            holder.any = make.get();
            holder.list = List.of(make.get(), make.get());
            holder.map = Map.of("a", make.get());
            holder.array = new Object[] {make.get()};
            for (Holder back : List.of(moved(holder), Codecs.value(Holder.class).copy(holder))) {
                Stream.of(back.any, back.list.get(1), back.map.get("a"), back.array[0])
                        .forEach(this::assertSameAs);
            }
        }

        String name() {
            return make.get().getClass().getName();
        }
    }

    private static <T> Row<T> row(Supplier<T> make, Consumer<T> fill, Function<T, Object> look) {
        return new Row<>(
                () -> {
                    T value = make.get();
                    fill.accept(value);
                    return value;
                },
                look);
    }

    private static Row<?> equal(Object value) {
        return new Row<>(() -> value, same -> same);
    }

    @SuppressWarnings("unchecked")
    private static <T> T moved(T value) {
        Class<T> type = (Class<T>) value.getClass();
        return Codecs.value(type).decode(Codecs.value(type).encode(value));
    }

    private static void abc(Collection<String> words) {
        words.addAll(List.of("b", "a", "c"));
    }

    private static void abc(Map<String, Integer> counts) {
        Stream.of("b", "a", "c").forEach(word -> counts.put(word, 7));
    }

    private static Object afterUse(Map<String, Integer> cache) {
        cache.put("b", 1);
        cache.put("d", 2);
        return cache.toString();
    }

    private static TimeZone renamed(TimeZone zone) {
        zone.setID("Home");
        return zone;
    }

    private static TimeZone ownZone() {
        return new SimpleTimeZone(3_600_000, "Own", Calendar.MAY, 1, 0, 0, Calendar.JULY, 1, 0, 0);
    }

    private static Stream<Row<?>> plainValues() {
        return Stream.of(
                        REPEATED_HOUR,
                        REPEATED_HOUR.minusHours(1),
                        REPEATED_HOUR.getZone(),
                        Instant.MIN,
                        LocalDate.MIN,
                        LocalTime.MAX,
                        LocalDateTime.MAX,
                        OffsetDateTime.MIN,
                        OffsetTime.MAX,
                        ZoneOffset.ofTotalSeconds(-1),
                        Duration.ofSeconds(-1, 1),
                        Period.of(-1, 13, -40),
                        Year.of(-1),
                        YearMonth.of(-1, 2),
                        MonthDay.of(2, 29),
                        new Date(-1),
                        new java.sql.Date(1),
                        new Time(1),
                        Timestamp.from(Instant.ofEpochSecond(-1, 1)),
                        ownZone(),
                        new SimpleTimeZone(60_000, "Fixed"),
                        new SimpleTimeZone(
                                0,
                                "Sundays",
                                Calendar.MARCH,
                                8,
                                -Calendar.SUNDAY,
                                0,
                                Calendar.OCTOBER,
                                -20,
                                -Calendar.SUNDAY,
                                0),
                        new SimpleTimeZone(
                                0,
                                "Last",
                                Calendar.MARCH,
                                -1,
                                Calendar.SUNDAY,
                                0,
                                Calendar.OCTOBER,
                                2,
                                Calendar.SUNDAY,
                                0),
                        renamed(TimeZone.getTimeZone("Europe/Berlin")),
                        TimeZone.getTimeZone("Asia/Tokyo"),
                        GregorianCalendar.from(REPEATED_HOUR),
                        new GregorianCalendar(ownZone()),
                        Locale.ROOT,
                        Locale.forLanguageTag("zh-Hant"),
                        Locale.forLanguageTag("sr-Latn-RS-1994-u-nu-arab-x-own"),
                        Locale.of("ja", "JP", "JP"),
                        Locale.of("en", "US", "ill formed"),
                        Optional.of(REPEATED_HOUR),
                        EnumSet.of(Sign.MINUS),
                        new EnumMap<>(Map.of(DayOfWeek.MONDAY, new Price(100))),
                        new Price(100),
                        new Card("1234"),
                        new Tags(Collections.synchronizedSet(new HashSet<>(Set.of("a")))),
                        new Chain(new Price(100), List.of(new Chain(null, List.of(), REPEATED_HOUR)), null))
                .map(value -> value instanceof Tags tags ? new Row<>(() -> tags, Tags::all) : equal(value));
    }

    private static Stream<Row<?>> collectionsAndSubclasses() {
        return Stream.of(
                row(Counts::new, PlainClassesTest::abc, all -> all + " " + all.total),
                row(MoreCounts::new, PlainClassesTest::abc, all -> all + " " + all.total + all.price),
                row(ByName<Integer>::new, all -> Stream.of("a", "h").forEach(key -> all.put(key, 1)), Object::toString),
                row(() -> new Labelled("x"), PlainClassesTest::abc, all -> all + all.label),
                row(Seeded::new, PlainClassesTest::abc, Object::toString),
                row(Seen::new, all -> all.addAll(List.of("a", "a")), all -> all + " " + all.tries),
                row(() -> new Cache(3), PlainClassesTest::abc, PlainClassesTest::afterUse),
                row(Ranking::new, all -> all.title = "x", all -> afterUse(all) + all.title),
                row(
                        Indexed::new,
                        all -> {
                            all.label = "x";
                            all.add("a");
                        },
                        all -> all + all.label + all.index),
                row(
                        Bag::new,
                        all -> {
                            all.label = "x";
                            abc(all.items);
                        },
                        all -> all + all.label),
                row(
                        Deadline::new,
                        date -> {
                            date.reason = "x";
                            date.setTime(1);
                        },
                        date -> date.getTime() + date.reason),
                row(() -> new Stamp("x"), time -> time.setNanos(1), time -> time.toInstant() + time.source),
                new Row<>(() -> new Money("1.50", "EUR"), money -> money + money.currency),
                row(
                        Flags::new,
                        all -> {
                            all.version = 3;
                            all.set(1);
                        },
                        all -> all + " " + all.version),
                new Row<List<String>>(
                        () -> new ArrayList<>() {
                            {
                                add("a");
                            }
                        },
                        Object::toString),
                row(
                        () -> new LinkedHashMap<String, Integer>(16, 0.75f, true),
                        PlainClassesTest::abc,
                        PlainClassesTest::afterUse),
                row(
                        () -> new TreeMap<String, Integer>(Comparator.reverseOrder()),
                        PlainClassesTest::abc,
                        PlainClassesTest::afterUse),
                row(
                        () -> {
                            Properties defaults = new Properties();
                            defaults.setProperty("a", "default");
                            return new Properties(defaults);
                        },
                        all -> all.setProperty("b", "own"),
                        all -> all + all.getProperty("a")));
    }

    @TestFactory
    Stream<DynamicTest> anObjectIsKeptWhereverItIs() {
        return Stream.concat(plainValues(), collectionsAndSubclasses())
                .flatMap(row -> Stream.of(
                        dynamicTest("declared " + row.name(), row::assertPassesDeclared),
                        dynamicTest("undeclared " + row.name(), row::assertPassesUndeclared)));
    }

    private static Row<?> queue(Supplier<BlockingQueue<String>> make) {
        return row(make, PlainClassesTest::abc, all -> all.remainingCapacity() + all.poll() + all.poll());
    }

    @TestFactory
    Stream<DynamicTest> someClassesPassOnlyWhereTheyAreDeclared() {
        return Stream.of(
                        queue(() -> new ArrayBlockingQueue<>(5)),
                        queue(() -> new LinkedBlockingQueue<>(5)),
                        queue(() -> new LinkedBlockingDeque<>(5)),
                        queue(() -> new PriorityBlockingQueue<>(1, Comparator.reverseOrder())),
                        row(
                                () -> new ConcurrentSkipListSet<String>(Comparator.reverseOrder()),
                                PlainClassesTest::abc,
                                Object::toString),
                        row(
                                Inbox::new,
                                all -> {
                                    all.owner = "x";
                                    all.add("a");
                                },
                                all -> all + all.owner + all.remainingCapacity()),
                        row(
                                Scaled::new,
                                all -> {
                                    all.unit = "x";
                                    all.add(1);
                                },
                                all -> all + all.unit + all.scale.applyAsInt(1)),
                        row(Guarded::new, PlainClassesTest::abc, Object::toString))
                .map(row -> dynamicTest(row.name(), () -> {
                    row.assertPassesDeclared();
                    assertThrows(IllegalArgumentException.class, row::assertPassesUndeclared);
                }));
    }

    static final class Basket extends ArrayList<String> {
        final Map<String, Integer> places = new TreeMap<>();
        final Map<String, Integer> knownPlaces = Collections.unmodifiableMap(places);
        final List<String> view = Collections.unmodifiableList(this);

        @Override
        public boolean add(String item) {
            places.put(item, size());
            return super.add(item);
        }
    }

    @Test
    void aSubclassKeepsTheViewsOfItselfAndOfItsFieldsAlive() {
        Basket basket = new Basket();
        basket.add("a");
        Basket back = moved(basket);
        back.add("b");
        assertEquals(List.of("a", "b"), back.view);
        assertEquals(Map.of("a", 0, "b", 1), back.knownPlaces);
    }

    static final class ByLength extends ConcurrentSkipListSet<String> {
        ByLength() {
            super(Comparator.comparing(String::length));
        }
    }

    @Test
    void aSubclassGetsAComparatorThatCannotBeSerialisedFromItsConstructor() {
        ByLength words = new ByLength();
        words.addAll(List.of("aa", "b"));
        assertEquals(List.of("b", "aa"), List.copyOf(moved(words)));
    }

    static final class Linked extends AbstractCollection<String> {
        static final class Node {
            static final Node END = new Node();
            String item;
            Node next;
        }

        Node head = Node.END;
        String name;

        @Override
        public boolean add(String item) {
            Node node = new Node();
            node.item = item;
            node.next = head;
            head = node;
            return true;
        }

        private Stream<String> items() {
            return Stream.iterate(head, node -> node != Node.END, node -> node.next)
                    .map(node -> node.item);
        }

        @Override
        public Iterator<String> iterator() {
            return items().iterator();
        }

        @Override
        public int size() {
            return (int) items().count();
        }
    }

    @Test
    void aCollectionWithASentinelIsRebuiltFromItsElements() {
        Linked words = new Linked();
        abc(words);
        assertEquals(Set.of("a", "b", "c"), Set.copyOf(moved(words)));
    }

    private static void assertLoses(String part, Executable move) {
        RondoException refusal = assertThrows(RondoException.class, move);
        assertEquals("changed-value", refusal.code());
        assertTrue(refusal.getMessage().startsWith(part), refusal.getMessage());
    }

    @Test
    void whatTheElementsDoNotMakeAgainIsRefused() {
        Linked named = new Linked();
        named.name = "x";
        assertLoses("The field name", () -> moved(named));
        assertLoses(
                "The comparator",
                () -> moved(new ConcurrentSkipListSet<String>((left, right) -> right.compareTo(left))));
    }

    static final class Customer {
        Price price = new Price(100);
        Record choice = new Card("1234");
        ByName<Long> generic = new ByName<>();
    }

    @Test
    void aFieldMayBeARecordOrAGenericSubclass() {
        Customer customer = new Customer();
        customer.generic.put("a", 1L);
        Customer back = moved(customer);
        assertEquals(
                List.of(customer.price, customer.choice, customer.generic),
                List.of(back.price, back.choice, back.generic));
    }

    @Test
    void aSubclassTakesPartInSharedReferencesAndCycles() {
        Holder holder = new Holder();
        Counts counts = new Counts();
        ByName<Object> names = new ByName<>();
        counts.owner = holder;
        names.putAll(Map.of("self", names, "counts", counts));
        holder.any = counts;
        holder.map = names;

        Holder back = moved(holder);

        assertSame(back, ((Counts) back.any).owner);
        assertSame(back.any, back.map.get("counts"));
        assertSame(back.map, back.map.get("self"));
    }

    static final class Tally extends ArrayList<String> {
        transient int hits = 1;
    }

    @Test
    void aTransientFieldOfASubclassIsCopiedButNotSerialised() {
        Tally tally = new Tally();
        tally.hits = 5;
        assertEquals(1, moved(tally).hits);
        assertEquals(5, Codecs.value(Tally.class).copy(tally).hits);

        Ordered ordered = new Ordered(Comparator.reverseOrder());
        abc(ordered);
        ordered.label = "x";
        Ordered back = moved(ordered);
        assertNotNull(back.lock);
        assertEquals("[c, b, a]x", back + back.label);
    }

    @Test
    void onlyAValueWhoseFieldCannotBeSerialisedIsRefused() {
        Codec<Counts> used = Codecs.value(Counts.class);
        Counts unusual = new Counts();
        unusual.owner = (Runnable) () -> {};
        Counts counts = new Counts();
        counts.owner = "x";

        assertLoses("The field owner", () -> used.encode(unusual));
        assertEquals("x", used.decode(used.encode(counts)).owner);
    }
}
