package io.rondo.minicluster.programs;

import static io.rondo.minicluster.programs.Observed.assertFinding;
import static io.rondo.minicluster.programs.Observed.assertRefused;
import static io.rondo.minicluster.programs.Observed.ofSteps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimap;
import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Text;
import io.rondo.base.error.Finding;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A value passes a shuffle or reaches a second consumer as it was, or the job says that it does not. */
class WholeValuesTest {
    static final class Request {
        final Multimap<String, Integer> parameters = ArrayListMultimap.create();

        Request(int number) {
            parameters.put("n", number);
        }
    }

    static final class Sale {
        int net;
        transient int gross;

        Sale(int net) {
            this.net = net;
            this.gross = 2 * net;
        }
    }

    static final class Cached {
        final transient StringBuilder scratch = new StringBuilder();
        int number;
        private transient String text;

        static Cached of(int number) {
            Cached cached = new Cached();
            cached.number = number;
            return cached;
        }

        String text() {
            if (text == null) {
                text = scratch.append(number).toString();
            }
            return text;
        }
    }

    static final class Notes {
        private transient List<Integer> all;

        Notes(int number) {
            all().add(number);
        }

        List<Integer> all() {
            if (all == null) {
                all = new ArrayList<>();
            }
            return all;
        }
    }

    static final class Week {
        final EnumMap<DayOfWeek, List<Integer>> days = new EnumMap<>(DayOfWeek.class);
        final Map<DayOfWeek, Integer> empty = new EnumMap<>(DayOfWeek.class);

        Week(int number) {
            days.put(DayOfWeek.MONDAY, List.of(number));
        }
    }

    record Event(JsonNode body) {}

    record Loose(Map<String, Object> members) {}

    record Stamped(Date time) {}

    static final class Deadline extends Date {
        private static final long serialVersionUID = 1;
    }

    record Release(String name) implements Comparable<Release> {
        @Override
        public int compareTo(Release other) {
            return Integer.compare(name.length(), other.name.length());
        }
    }

    record Version(int major) implements Comparable<Version> {
        @Override
        public int compareTo(Version other) {
            return Integer.compare(major, other.major);
        }
    }

    static final class Versioned implements Serializable {
        private static final long serialVersionUID = 1;

        final transient StringBuilder scratch = new StringBuilder();
        int number = 7;

        private void writeObject(ObjectOutputStream out) throws IOException {
            out.defaultWriteObject();
            out.writeInt(number);
        }
    }

    sealed interface Booking {}

    record Payment(int cents) implements Booking {}

    record Refund(int cents) implements Booking {}

    private static JsonNode tree(int number) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("n", number);
        tree.putArray("all").add(new BigDecimal("1.50")).add(1L).add(true).addNull();
        return tree;
    }

    private static Map<String, Object> members(int number) {
        return new TreeMap<>(Map.of("n", number, "all", List.of("a", Map.of("b", 1L))));
    }

    private static <T> Dataset<Long, T> generic(Dataset<Long, Integer> numbers, Function1<Integer, T> make) {
        return numbers.map(number -> make.apply(number));
    }

    /** What the second consumer sees after the first has had each value. */
    private static <T> Observed second(
            Function1<Integer, T> make, Function1<T, Object> first, Function1<T, Object> look) throws Exception {
        return ofSteps(numbers -> {
            Dataset<Long, T> values = numbers.map(make).check("runs", value -> first.apply(value) != null);
            return values.map(look);
        });
    }

    private static <T> void assertPasses(Function1<Integer, T> make) throws Exception {
        ofSteps(numbers -> numbers.map(make).limit(2))
                .assertQuietly(make.apply(3).toString(), make.apply(1).toString());
    }

    @Test
    void anObjectThatKryoWouldEmptyIsRefused() {
        assertRefused("ArrayListMultimap keeps its contents", () -> assertPasses(Request::new));
        assertRefused("ArrayListMultimap keeps its contents", () -> second(Request::new, one -> 1, one -> 1));
    }

    @Test
    void aTransientFieldIsCopiedForAConsumerAndGetsANoticeInAShuffle() throws Exception {
        second(Sale::new, sale -> sale.gross == 2 * sale.net ? sale : null, sale -> sale.gross)
                .assertQuietly("6", "2", "4");
        ofSteps(numbers -> numbers.map(Sale::new).sortedBy(sale -> sale.net).map(sale -> sale.gross))
                .assertNotices("field gross of .*Sale");
        ofSteps(numbers -> numbers.map(Notes::new).limit(1).map(Notes::all)).assertNotices("field all of .*Notes");
        ofSteps(numbers -> numbers.map(Cached::of).sortedBy(Cached::text).map(Cached::text))
                .assertQuietly("1", "2", "3");
    }

    @Test
    void aTimestampDoesNotBecomeADateInSilence() throws Exception {
        Function1<Integer, Stamped> fine = n -> new Stamped(Timestamp.from(Instant.ofEpochSecond(0, n)));
        assertPasses(fine);
        ofSteps(numbers -> numbers.map(n -> (Date) Timestamp.from(Instant.ofEpochSecond(-n, n)))
                        .limit(1)
                        .map(Date::toInstant))
                .assertQuietly(Instant.ofEpochSecond(-3, 3).toString());
        assertFinding(
                Finding.CHANGED_VALUE,
                "compared by its milliseconds",
                () -> ofSteps(numbers -> numbers.groupBy(fine).count()));
        second(fine, one -> (Timestamp) one.time, one -> ((Timestamp) one.time).getNanos())
                .assertQuietly("3", "1", "2");
        assertPasses(n -> new Stamped(new Timestamp(n)));
        assertPasses(n -> new Stamped(new java.sql.Date(n)));
        assertPasses(n -> new Stamped(new Time(n)));
        assertFinding(
                Finding.CHANGED_VALUE, "Deadline.* a plain Date", () -> assertPasses(n -> new Stamped(new Deadline())));
        assertPasses(n -> Timestamp.from(Instant.ofEpochSecond(0, n)));
    }

    @Test
    void aConsumerDoesNotSeeWhatAnotherChanges() throws Exception {
        second(WholeValuesTest::tree, tree -> ((ObjectNode) tree).remove("n"), tree -> tree.get("n"))
                .assertQuietly("3", "1", "2");
        second(
                        n -> List.of(new Event(tree(n))),
                        all -> ((ObjectNode) all.get(0).body).remove("n"),
                        all -> all.get(0).body.get("n"))
                .assertQuietly("3", "1", "2");
        second(
                        n -> Map.of("a", Optional.of(new Sale(n))),
                        all -> all.get("a").orElseThrow().net++,
                        all -> all.get("a").orElseThrow().net)
                .assertQuietly("3", "1", "2");
        second(n -> new Loose(members(n)), one -> one.members.remove("n"), one -> one.members.get("n"))
                .assertQuietly("3", "1", "2");
    }

    @Test
    void anObjectWithoutACopyIsRefusedOnlyIfAConsumerChangesIt() throws Exception {
        second(n -> new Request(n).parameters, one -> one.get("m").size(), one -> one.size())
                .assertQuietly("1", "1", "1");
        assertFinding(
                Finding.CHANGED_VALUE,
                "changed a .*ArrayListMultimap",
                () -> second(n -> new Request(n).parameters, one -> one.put("m", 1), one -> one.size()));
        second(
                        n -> new Loose(Map.of(
                                "a",
                                List.of(
                                        Path.of("a"),
                                        Pattern.compile("a"),
                                        Locale.ROOT,
                                        Set.of(n),
                                        ImmutableList.of(n, n),
                                        URI.create("a:b")))),
                        one -> 1,
                        one -> 1)
                .assertQuietly("1", "1", "1");
    }

    @Test
    void aCompareToWithAnotherOrderIsRefusedOnlyWhereTheOrderShows() throws Exception {
        List<Function<Dataset<Long, Integer>, Dataset<?, ?>>> sorts = List.of(
                numbers -> numbers.top(1, n -> new Release("r" + n)),
                numbers -> numbers.keyBy(n -> new Release("r" + n)).sorted(),
                numbers -> numbers.sortedBy(n -> List.of(new Release("r" + n))),
                numbers -> numbers.groupBy(n -> 1)
                        .sortedBy(n -> new Release("r" + n))
                        .records());
        for (var sort : sorts) {
            assertFinding(Finding.IGNORED_COMPARISON, "Release .* compareTo", () -> ofSteps(sort));
        }
        ofSteps(numbers -> numbers.groupBy(n -> new Release("r")).count()).assertQuietly("3");
        ofSteps(numbers -> numbers.map(n -> new Release("r")).distinct().map(Release::name))
                .assertQuietly("r");
        ofSteps(numbers -> numbers.top(1, Version::new)).assertQuietly("3");
    }

    @Test
    void aLineBreakInATableIsRefusedButValuesMayTakeSeveralLines() throws Exception {
        for (String text : List.of("a\nb", "a\r", "\n" + "long".repeat(100_000))) {
            assertFinding(Finding.LINE_BREAK, "The key is ", () -> table(text, "value"));
            assertFinding(Finding.LINE_BREAK, "The key is key", () -> table("key", text));
        }
        table("a\tb", "long".repeat(100_000)).assertQuietly("a\tb\t" + "long".repeat(100_000));
        ofSteps(numbers -> numbers.limit(1).map(n -> "a\nb")).assertQuietly("a", "b");
    }

    private static Observed table(String key, String value) throws Exception {
        return Observed.of((plan, args) -> plan.createDataset(List.of(value), String.class)
                .keyBy(any -> key)
                .write(Text.table("out")));
    }

    @Test
    void aTransientFieldThatWriteObjectLeavesOutIsNotRefused() throws Exception {
        ofSteps(numbers -> numbers.map(n -> new Versioned())
                        .limit(1)
                        .map(one -> one.scratch.append(one.number).toString()))
                .assertQuietly("7");
    }

    @Test
    void everydayTypesPassAShuffle() throws Exception {
        assertPasses(WholeValuesTest::members);
        assertPasses(n -> new Loose(members(n)));
        assertPasses(n -> Optional.of(Set.of(n)));
        assertPasses(n -> n > 1 ? new Payment(n) : new Refund(n));
        assertPasses(n -> IntStream.range(1, n).summaryStatistics());
        assertPasses(n -> IntStream.range(1, n).asDoubleStream().summaryStatistics());
        assertPasses(n -> new LongSummaryStatistics(2, 1, n, n + 1L));
        assertPasses(WholeValuesTest::tree);
        ofSteps(numbers -> numbers.map(n -> new Event(tree(n))).limit(1).map(event -> event.body.equals(tree(3))))
                .assertQuietly("true");
        ofSteps(numbers ->
                        generic(numbers, Payment::new).sortedBy(Payment::cents).map(Payment::cents))
                .assertQuietly("1", "2", "3");
        ofSteps(numbers -> numbers.map(Week::new)
                        .limit(1)
                        .map(week -> week.days + " " + week.empty.merge(DayOfWeek.FRIDAY, 1, Integer::sum)))
                .assertQuietly("{MONDAY=[3]} 1");
    }

    @Test
    void whatCannotPassIsNamed() {
        assertRefused(
                "would lose what it has captured",
                () -> assertPasses(n -> Map.<String, Supplier<Integer>>of("a", () -> n)));
        assertRefused(
                "Object does not tell",
                () -> ofSteps(
                        numbers -> numbers.groupBy(WholeValuesTest::members).count()));
    }
}
