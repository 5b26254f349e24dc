package io.rondo.minicluster.programs;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Function2;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random chains of joins, filters and maps give the rows, the count and the failure that loops over lists give, wherever the planner
 * drops rows early and however it divides partitions. {@code -Drondo.seed} and {@code -Drondo.programs} choose them.
 */
@MiniClusterTest(shared = true)
class JoinChainsTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final String FAILS = "fails";

    @TempDir
    Path directory;

    record Line(long id, Long a, int b, String c, String name, int size) {}

    /** A row of each of the three small tables, which has all three kinds of key. */
    record Item(Long a, int b, String c, String name, int size) {}

    record Both(Line line, Item item) {}

    record Three(Both both, Item item) {}

    record Pair(int b, String c) {}

    @Test
    void chainsGiveWhatLoopsGive() throws Exception {
        for (long seed = SEED; seed < SEED + Integer.getInteger("rondo.programs", 60); seed++) {
            String found;
            try {
                LocalJobRunner.Result result = LocalJobRunner.run(job(seed));
                found = outcome(result.text("main").lines(), result.counters());
            } catch (NullPointerException | IllegalStateException | ArithmeticException e) {
                found = FAILS;
            }
            assertEquals(expected(seed), found, "seed " + seed);
        }
    }

    /** Only a cluster counts what the engine does. It draws until both rules have applied. */
    @Test
    void rowsAreSievedAndPartitionsSplitOnACluster(MiniCluster cluster) throws Exception {
        Set<String> counted = new HashSet<>();
        for (long seed = 1;
                !counted.containsAll(Set.of("rondo.sieved-records", "rondo.split-partition-tasks"));
                seed++) {
            assertTrue(seed < 40, counted::toString);
            String expected = expected(seed);
            if (!expected.equals(FAILS)) {
                Map<String, Long> counters = cluster.run(job(seed)).counters();
                List<String> lines = new ArrayList<>();
                try (Stream<Path> files = Files.list(out(seed))) {
                    for (Path part : files.filter(file -> file.toString().contains("part-"))
                            .toList()) {
                        lines.addAll(Files.readAllLines(part));
                    }
                }
                assertEquals(expected, outcome(lines.stream(), counters), "seed " + seed);
                counters.forEach((name, count) -> counted.add(count > 0 ? name : ""));
            }
        }
    }

    /** The first argument names what is odd about it. */
    public static final class Odd implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Tables tables = new Tables(plan, args.get(1), false);
            Dataset<?, Line> lines = tables.read("lines", Line.class);
            Dataset<?, Item> items = tables.read("items", Item.class);
            Dataset<?, Long> ids = args.get(0).equals("catch")
                    ? lines.join(items.map(Odd::withLeastSize), Line::a, Item::a, Both::new)
                            .filter(both -> both.line().size() >= both.item().size())
                            .map(both -> both.line().id())
                    : lines.map(line -> line.id() == 5 ? null : line)
                            .join(items, line -> line == null ? (Long) 1L : line.a(), Item::a, Both::new)
                            .join(
                                    tables.read("items", Item.class).filter(item -> item.b() == 7),
                                    both -> both.line() == null
                                            ? 7
                                            : both.line().b(),
                                    Item::b,
                                    Three::new)
                            .map(three -> three.both().line() == null
                                    ? -1
                                    : three.both().line().id());
            ids.write(Text.values("out"));
        }

        @SuppressWarnings({"CatchingUnchecked", "ReturnValueIgnored"})
        private static Item withLeastSize(Item item) {
            try {
                item.name().length();
                return new Item(item.a(), 0, null, null, 8);
            } catch (NullPointerException e) {
                return new Item(item.a(), 0, null, null, 0);
            }
        }
    }

    @Test
    void aHandlerAndANullRowKeepTheirResults() throws Exception {
        write(directory, "items", "a,b,c,name,size", List.of(new Item(1L, 7, "c", null, 1)));
        write(
                directory,
                "lines",
                "id,a,b,c,name,size",
                IntStream.range(0, 900)
                        .mapToObj(id -> new Line(id, 1L, 3, "c", "red", 2))
                        .toList());

        assertEquals(
                900,
                LocalJobRunner.run(TestJob.of(Odd.class, "catch", directory))
                        .text("main")
                        .lines()
                        .count());
        assertEquals(
                "-1\n",
                LocalJobRunner.run(TestJob.of(Odd.class, "null", directory)).text("main"));
    }

    private Path out(long seed) {
        return directory.resolve(seed + "/out");
    }

    private static String outcome(Stream<String> lines, Map<String, Long> counters) {
        return counters.getOrDefault("test.seen", 0L) + " seen\n"
                + lines.sorted().collect(joining("\n"));
    }

    private TestJob job(long seed) throws Exception {
        Random random = new Random(~seed * 31);
        Path in = Files.createDirectories(directory.resolve("" + seed));
        Chain chain = new Chain(seed);
        write(in, "lines", "id,a,b,c,name,size", chain.lines);
        for (int table = 0; table < chain.tables.size(); table++) {
            write(in, "items" + table, "a,b,c,name,size", chain.tables.get(table));
        }
        return TestJob.of(Chained.class, seed, in, out(seed))
                .setting(
                        "rondo.broadcast-limit",
                        List.of("0", "1500", "64m", "64m").get(random.nextInt(4)))
                .setting("rondo.reducers", 1 + random.nextInt(5))
                .setting("rondo.split-size", "8k");
    }

    private static void write(Path in, String name, String header, List<?> rows) throws Exception {
        Path csv = in.resolve(name + ".csv");
        Files.writeString(
                csv,
                rows.stream()
                        .map(row -> row.toString().replaceAll("\\w+\\[|]|\\w+=|null| ", ""))
                        .collect(joining("\n", header + "\n", "\n")));
        Class<?> type = rows.get(0).getClass();
        String parquet = in.resolve(name + ".parquet").toString();
        Program copy = (plan, args) -> copy(plan, csv.toString(), parquet, type);
        byte[] bytes = LocalJobRunner.run(copy, 1).files().get("main").entrySet().stream()
                .filter(file -> file.getKey().startsWith("part-"))
                .findFirst()
                .orElseThrow()
                .getValue();
        Files.write(Path.of(parquet), bytes);
    }

    private static <R> void copy(Plan plan, String csv, String parquet, Class<R> type) {
        plan.read(Csv.rows(csv, type)).write(Parquet.rows(parquet));
    }

    private static String expected(long seed) {
        Chain chain = new Chain(seed);
        try {
            List<Line> lines = chain.lines;
            for (Link link : chain.links) {
                lines = link.onLists.apply(lines);
            }
            Stream<String> texts = lines.stream().map(Line::toString);
            return outcome(chain.folds ? texts.distinct() : texts, Map.of("test.seen", chain.seen));
        } catch (NullPointerException | IllegalStateException | ArithmeticException e) {
            return FAILS;
        }
    }

    public static final class Chained implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Chain chain = new Chain(Long.parseLong(args.get(0)));
            Tables tables = new Tables(plan, args.get(1), chain.inParquet);
            Dataset<?, Line> lines = tables.read("lines", Line.class);
            for (Link link : chain.links) {
                lines = link.onDatasets.apply(lines, tables);
            }
            (chain.folds ? lines.distinct() : lines).map(Line::toString).write(Text.values(args.get(2)));
        }
    }

    private record Tables(Plan plan, String directory, boolean inParquet) {
        <R> Dataset<?, R> read(String name, Class<R> type) {
            String path = directory + "/" + name;
            return plan.read(inParquet ? Parquet.rows(path + ".parquet", type) : Csv.rows(path + ".csv", type));
        }
    }

    /** A step in its two meanings, which call the same functions. */
    private record Link(
            BiFunction<Dataset<?, Line>, Tables, Dataset<?, Line>> onDatasets, UnaryOperator<List<Line>> onLists) {}

    /** A small table, which a filter may precede. */
    private record Side(int table, List<Item> rows, Function1<Item, Boolean> filter) {
        Dataset<?, Item> in(Tables tables) {
            Dataset<?, Item> all = tables.read("items" + table, Item.class);
            return filter == null ? all : all.filter(filter);
        }

        List<Item> matches(Object key, Function1<Item, ?> keyOf) {
            return rows.stream()
                    .filter(item ->
                            key != null && key.equals(call(keyOf, item)) && (filter == null || call(filter, item)))
                    .toList();
        }
    }

    private static <A, R> R call(Function1<A, R> function, A value) {
        return call((one, none) -> function.apply(one), value, null);
    }

    private static <A, B, R> R call(Function2<A, B, R> function, A one, B other) {
        try {
            return function.apply(one, other);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** The data and the steps of one seed. */
    private static final class Chain {
        private static final List<Function1<Line, Boolean>> FILTERS = List.of(
                line -> line.name().equals("red"),
                line -> "blue".equals(line.name()),
                line -> line.size() > 6,
                line -> line.size() < 4 && line.name().contains("re"),
                line -> line.name().endsWith("e") && line.size() != 2,
                line -> line.b() < 9 || line.size() == 1,
                line -> line.id() < 500 && line.name() == null,
                line -> line.a() != null && line.a() > 7,
                line -> line.id() % 3 == 0,
                line -> 90 / line.size() > 20,
                JoinChainsTest::refusesRare);

        private static final List<Function2<Line, Item, Line>> RESULTS = List.of(
                (line, item) -> new Line(line.id(), line.a(), line.b(), line.c(), item.name(), line.size()),
                (line, item) -> new Line(line.id(), line.a(), line.b(), line.c(), line.name(), item.size()),
                (line, item) -> new Line(line.id(), line.a(), item.b(), line.c(), item.name(), item.size()),
                (line, item) -> new Line(line.id(), item.a(), line.size(), item.c(), line.name(), line.b()),
                (line, item) -> new Line(
                        line.id(),
                        line.a(),
                        line.b(),
                        line.c(),
                        line.name(),
                        item.name().length()),
                (line, item) -> item == null
                        ? line
                        : new Line(line.id(), line.a(), line.b(), line.c(), item.name(), item.size() + 1),
                (line, item) -> new Line(
                        line.id(), line.a(), line.b(), line.c(), item == null ? null : item.name(), line.size()),
                (line, item) -> line);

        final List<Line> lines;
        final List<List<Item>> tables = new ArrayList<>();
        final List<Link> links = new ArrayList<>();
        final boolean folds;
        final boolean inParquet;
        long seen;
        private final Random random;

        Chain(long seed) {
            random = new Random(new Random(seed).nextLong());
            boolean nulls = random.nextInt(3) == 0;
            lines = IntStream.range(0, 1500)
                    .mapToObj(id -> new Line(
                            id,
                            random.nextInt(8) == 0 ? null : (Long) (random.nextBoolean() ? 3L : random.nextInt(30)),
                            random.nextBoolean() ? 5 : random.nextInt(30),
                            random.nextInt(8) == 0 ? null : "c" + random.nextInt(30),
                            name(nulls && id % 300 == 0),
                            1 + random.nextInt(9)))
                    .toList();
            for (int table = 0; table < 3; table++) {
                boolean hasNulls = random.nextInt(3) == 0;
                tables.add(IntStream.range(0, 28)
                        .mapToObj(row -> new Item(
                                row == 20 ? null : (Long) (long) (row % 26),
                                row % 27,
                                row == 21 ? null : "c" + row,
                                name(hasNulls && random.nextInt(20) == 0),
                                (hasNulls ? 0 : 1) + random.nextInt(9)))
                        .toList());
            }
            folds = random.nextBoolean();
            inParquet = random.nextBoolean();
            for (int left = 2 + random.nextInt(3); left > 0; left--) {
                links.add(random.nextInt(6) == 0 ? other() : join());
            }
            for (int left = random.nextInt(3); left > 0; left--) {
                links.add(filter());
            }
        }

        private String name(boolean isNull) {
            return isNull ? null : any(List.of("red", "green", "blue", "white"));
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private Link filter() {
            Function1<Line, Boolean> test = any(FILTERS);
            return new Link(
                    (all, unused) -> all.filter(test),
                    all -> all.stream().filter(line -> call(test, line)).toList());
        }

        private Link other() {
            if (random.nextBoolean()) {
                return filter();
            } else if (random.nextBoolean()) {
                Function1<Line, Line> swap =
                        line -> new Line(line.id(), line.a(), line.size(), line.c(), line.name(), line.b());
                return new Link(
                        (all, unused) -> all.map(swap),
                        all -> all.stream().map(line -> call(swap, line)).toList());
            }
            return new Link(
                    (all, in) -> {
                        Counter counter = in.plan.counter("test", "seen");
                        return all.map(line -> {
                            counter.add(1);
                            return line;
                        });
                    },
                    all -> {
                        seen += all.size();
                        return all;
                    });
        }

        private Side side() {
            int table = random.nextInt(3);
            return new Side(table, tables.get(table), random.nextInt(3) == 0 ? item -> item.size() < 6 : null);
        }

        private Link join() {
            return switch (random.nextInt(9)) {
                case 0, 1 -> join(Line::a, Item::a);
                case 2, 3 -> join(Line::b, Item::b);
                case 4, 5 -> join(Line::c, Item::c);
                case 6 -> join(line -> new Pair(line.size(), "c" + line.size()), item -> new Pair(item.b(), item.c()));
                case 7 -> join(line -> new Pair(line.b(), line.c()), item -> new Pair(item.size(), item.c()));
                default -> nested();
            };
        }

        private <K> Link join(Function1<Line, K> key, Function1<Item, K> itsKey) {
            Side side = side();
            int kind = random.nextInt(9);
            Function2<Line, Item, Line> result =
                    kind == 2 && random.nextInt(8) > 0 ? any(RESULTS.subList(5, 8)) : any(RESULTS);
            Function2<Line, Item, Line> ofFull = (line, item) ->
                    line == null ? new Line(-1, item.a(), item.b(), item.c(), item.name(), item.size()) : line;
            Function2<Item, Line, Line> reversed =
                    (item, line) -> new Line(line.id(), line.a(), line.b(), line.c(), item.name(), item.size());
            return new Link(
                    (all, in) -> switch (kind) {
                        case 0 -> all.semiJoin(side.in(in), key, itsKey);
                        case 1 -> all.antiJoin(side.in(in), key, itsKey);
                        case 2 -> all.leftJoin(side.in(in), key, itsKey, result);
                        case 3 -> all.fullJoin(side.in(in), key, itsKey, ofFull);
                        case 4 -> side.in(in).join(all, itsKey, key, reversed);
                        default -> all.join(side.in(in), key, itsKey, result);
                    },
                    all -> {
                        List<Line> results = new ArrayList<>();
                        Set<Item> matched = new HashSet<>();
                        for (Line line : all) {
                            List<Item> matches = side.matches(call(key, line), itsKey);
                            matched.addAll(matches);
                            if (kind < 2) {
                                results.addAll(matches.isEmpty() == (kind == 1) ? List.of(line) : List.of());
                            } else if (matches.isEmpty() && kind < 4) {
                                results.add(call(kind == 3 ? ofFull : result, line, null));
                            } else {
                                matches.forEach(item -> results.add(
                                        kind == 4
                                                ? call(reversed, item, line)
                                                : call(kind == 3 ? ofFull : result, line, item)));
                            }
                        }
                        side.rows.stream()
                                .filter(item -> kind == 3
                                        && !matched.contains(item)
                                        && (side.filter == null || call(side.filter, item)))
                                .forEach(item -> results.add(call(ofFull, null, item)));
                        return results;
                    });
        }

        /** Two joins that keep their rows whole. */
        private Link nested() {
            Side first = side();
            Side second = side();
            Function1<Three, Boolean> test = any(List.of(
                    three -> three.item().name().equals("red")
                            && three.both().item().name().equals("blue"),
                    three -> three.both().line().size() > 4 && three.item().size() < 5,
                    three -> Objects.hashCode(three.both().item().name()) % 2 == 0));
            Function1<Three, Line> flat = three -> new Line(
                    three.both().line().id(),
                    three.item().a(),
                    three.both().line().b(),
                    three.both().line().c(),
                    three.both().item().name(),
                    three.item().size());
            return new Link(
                    (all, in) -> all.join(first.in(in), Line::a, Item::a, Both::new)
                            .join(second.in(in), both -> both.line().b(), Item::b, Three::new)
                            .filter(test)
                            .map(flat),
                    all -> all.stream()
                            .flatMap(line ->
                                    first.matches(line.a(), Item::a).stream().map(item -> new Both(line, item)))
                            .flatMap(both -> second.matches(both.line().b(), Item::b).stream()
                                    .map(item -> new Three(both, item)))
                            .filter(three -> call(test, three))
                            .map(three -> call(flat, three))
                            .toList());
        }
    }

    private static boolean refusesRare(Line line) {
        if (line.id() % 211 == 0 && line.size() == 9) {
            throw new IllegalStateException("not " + line.id());
        }
        return "green".equals(line.name());
    }
}
