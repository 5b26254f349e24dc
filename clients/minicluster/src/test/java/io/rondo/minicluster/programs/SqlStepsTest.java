package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Aggregate;
import io.rondo.api.Aggregates;
import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Lookup;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.junit.MiniClusterTest;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Null keys, decimals, windows and limits mean what they mean in SQL, on a cluster and in the local runner. */
@MiniClusterTest(shared = true)
class SqlStepsTest {
    private static final List<Row> LEFT = rows(null, "", "a", null, "\0", "b", "a");
    private static final List<Row> RIGHT = rows("a", null, "", "c", null);

    @TempDir
    Path directory;

    record Row(int id, String name) {}

    record Price(String article, BigDecimal amount) {}

    private static List<Row> rows(String... names) {
        List<Row> rows = new ArrayList<>();
        Arrays.asList(names).forEach(name -> rows.add(new Row(rows.size(), name)));
        return rows;
    }

    private static Dataset<Long, Long> numbers(Plan plan, long count) {
        return plan.read(Range.of(count, 2)).mapWithKey((n, none) -> n);
    }

    private static Dataset<Long, Row> read(Plan plan, List<Row> rows) {
        return numbers(plan, rows.size()).map(n -> rows.get(n.intValue()));
    }

    private TestJob job(Class<? extends Program> program) {
        return TestJob.of(program, directory.resolve("out")).reducers(2);
    }

    private TestJob job(Class<? extends Program> program, String broadcastLimit) {
        return job(program).setting("rondo.broadcast-limit", broadcastLimit);
    }

    /**
     * Runs a job with both runners, which must agree, and returns the lines of its output.
     *
     * @param order gives the lines an order if the job promises none
     */
    private List<String> run(MiniCluster cluster, TestJob job, UnaryOperator<List<String>> order) throws Exception {
        List<String> local = LocalJobRunner.run(job).text("main").lines().toList();
        cluster.run(job);
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            for (Path file : files.sorted().toList()) {
                if (file.getFileName().toString().startsWith("part-")) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        assertEquals(order.apply(local), order.apply(lines));
        return order.apply(lines);
    }

    private static List<String> sorted(List<String> lines) {
        return lines.stream().sorted().toList();
    }

    static final class NullJoins implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var left = read(plan, LEFT);
            var right = read(plan, RIGHT);
            Lookup<String, Row> named = right.keyBy(Row::name).lookup();
            left.join(right, Row::name, Row::name, (a, b) -> "inner " + a + b)
                    .union(left.leftJoin(right, Row::name, Row::name, (a, b) -> "left " + a + b))
                    .union(left.fullJoin(right, Row::name, Row::name, (a, b) -> "full " + a + b))
                    .union(left.semiJoin(right, Row::name, Row::name).map(a -> "semi " + a))
                    .union(left.antiJoin(right, Row::name, Row::name).map(a -> "anti " + a))
                    .union(left.keyBy(Row::name).map(a -> "lookup " + a + named.get(a.name)))
                    .write(Text.values(args.get(0)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1m"})
    void aNullKeyFindsNoPartner(String broadcastLimit, MiniCluster cluster) throws Exception {
        List<String> expected = new ArrayList<>();
        for (Row a : LEFT) {
            Row b = partner(a, RIGHT);
            expected.addAll(List.of("left " + a + b, "full " + a + b, "lookup " + a + b));
            expected.addAll(b == null ? List.of("anti " + a) : List.of("inner " + a + b, "semi " + a));
        }
        RIGHT.stream().filter(b -> partner(b, LEFT) == null).forEach(b -> expected.add("full null" + b));
        assertEquals(sorted(expected), run(cluster, job(NullJoins.class, broadcastLimit), SqlStepsTest::sorted));
    }

    private static Row partner(Row row, List<Row> others) {
        return others.stream()
                .filter(other -> row.name != null && row.name.equals(other.name))
                .findFirst()
                .orElse(null);
    }

    static final class SortedIntoOneFile implements Program {
        @Override
        public void define(Plan plan, Args args) {
            numbers(plan, 300)
                    .sortedByDescending(n -> n)
                    .filter(n -> n % 3 != 0)
                    .flatMap(n -> new String[] {n + "b", n + "a"})
                    .reducers(1)
                    .write(Text.values(args.get(0)));
        }
    }

    @Test
    void aSortHoldsThroughLaterStepsIntoOneFile(MiniCluster cluster) throws Exception {
        List<String> expected = LongStream.iterate(299, n -> n >= 0, n -> n - 1)
                .filter(n -> n % 3 != 0)
                .boxed()
                .flatMap(n -> Stream.of(n + "b", n + "a"))
                .toList();
        assertEquals(expected, run(cluster, job(SortedIntoOneFile.class, "1m"), lines -> lines));
        assertEquals(expected, Files.readAllLines(directory.resolve("out/part-r-00000")));
    }

    static final class GroupedAfterASort implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var sorted = numbers(plan, 4).keyBy(n -> n % 2).sortedByDescending(n -> n);
            var groups = args.get(1).equals("byKey")
                    ? sorted.map(n -> n).byKey().reducers(1)
                    : sorted.keyBy(n -> n % 2).reducers(1);
            groups.write(Text.values(args.get(0)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"byKey", "keyBy"})
    void keysThatAreChosenAfterASortStillFormGroups(String choice) throws Exception {
        TestJob job = TestJob.of(GroupedAfterASort.class, directory.resolve("out"), choice);
        assertEquals("2\n0\n3\n1\n", LocalJobRunner.run(job).text("main"));
    }

    static final class RecordsAndDecimals implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var amounts = List.of("10.50", "10.500", "100.0", "7");
            var prices = numbers(plan, 4).map(n -> new Price(null, new BigDecimal(amounts.get(n.intValue()))));
            var others = prices.filter(price -> price.amount.scale() % 2 == 1)
                    .map(price -> new Price(null, price.amount.setScale(18)));
            Lookup<BigDecimal, Price> known = others.keyBy(Price::amount).lookup();
            var joined = prices.join(others, a -> a, b -> b, (a, b) -> a.amount);
            var counts = prices.groupBy(Price::amount).count();
            var keyless = others.distinct();
            keyless.join(keyless, (a, b) -> "pair")
                    .union(prices.union(others).distinct().map(price -> "distinct " + price.amount))
                    .keyBy(line -> line)
                    .union(joined.mapWithKey((key, own) -> "join " + key.amount + " " + own)
                            .keyBy(line -> line))
                    .union(counts.mapWithKey((key, count) -> "count " + key + " " + count)
                            .keyBy(line -> line))
                    .union(prices.filter(a -> known.get(a.amount) == null)
                            .map(a -> "unknown " + a.amount)
                            .keyBy(line -> line))
                    .write(Text.values(args.get(0)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1m"})
    void decimalsAreEqualByValueAndNullComponentsAndVoidKeysMatch(String broadcastLimit, MiniCluster cluster)
            throws Exception {
        String expected = "count 10.5 2;count 100 1;count 7 1;distinct 10.50;distinct 100.0;distinct 7;"
                + "join 10.5 10.50;join 10.5 10.500;join 100 100.0;pair;pair;pair;pair;unknown 7";
        assertEquals(
                expected,
                String.join(";", run(cluster, job(RecordsAndDecimals.class, broadcastLimit), SqlStepsTest::sorted)));
    }

    /** Nothing stands between the shuffle and the output, so a cluster passes the keys as views. */
    static final class SortedNulls implements Program {
        @Override
        public void define(Plan plan, Args args) {
            read(plan, LEFT)
                    .map(
                            (Long n, Row row, Emitter<String, Long> out) -> out.emit(row.name, 1L),
                            String.class,
                            Long.class)
                    .fold(Long::sum)
                    .sorted()
                    .write(Text.table(args.get(0)));
        }
    }

    @Test
    void nullKeysAreOneGroupAndComeFirst(MiniCluster cluster) throws Exception {
        assertEquals(
                List.of("2", "\t1", "\0\t1", "a\t2", "b\t1"), run(cluster, job(SortedNulls.class), lines -> lines));
    }

    static final class NullGroups implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var left = read(plan, LEFT).keyBy(row -> row.name == null ? null : row.name.length());
            var right = read(plan, RIGHT).keyBy(row -> row.name == null ? null : row.name.length());
            left.cogroup(right, (a, b) -> "cogroup " + ids(a) + ids(b))
                    .union(left.byKey().mapGroups(all -> "group " + ids(all)))
                    .union(left.byKey().sortedBy(Row::id).mapGroups(all -> "sorted " + ids(all)))
                    .union(left.byKey().count().map(count -> "count " + count))
                    .mapWithKey((key, line) -> key == null ? line : "")
                    .filter(line -> !line.isEmpty())
                    .write(Text.values(args.get(0)));
        }

        private static List<Integer> ids(Iterable<Row> rows) {
            return StreamSupport.stream(rows.spliterator(), false)
                    .map(Row::id)
                    .sorted()
                    .toList();
        }
    }

    @Test
    void eachKindOfGroupTakesNullKeysTogether(MiniCluster cluster) throws Exception {
        assertEquals(
                List.of("cogroup [0, 3][1, 4]", "count 2", "group [0, 3]", "sorted [0, 3]"),
                run(cluster, job(NullGroups.class, "0"), SqlStepsTest::sorted));
    }

    /** Its functions spoil the arrays that they are given. */
    static final class Windows implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var sessions = numbers(plan, 5)
                    .map(n -> new long[] {n < 3 ? n : 10 * (n - 2) + 1})
                    .groupBy(cell -> "all")
                    .sortedBy(cell -> cell[0])
                    .splitWhen((before, cell) -> before[0] == 2);
            Aggregate<long[], long[]> sum = Aggregates.fold(cell -> cell, (a, b) -> new long[] {a[0] + b[0]});
            sessions.lag(1, (cell, before) -> "lag " + spoil(cell) + " " + spoil(before))
                    .union(sessions.running(sum, (cell, total) -> "sum " + spoil(cell) + " " + spoil(total)))
                    .write(Text.values(args.get(0)));
        }

        private static Long spoil(long[] cell) {
            return cell == null ? null : cell[0]++;
        }
    }

    @Test
    void windowsKeepCopiesAndStartAfreshWhereAGroupIsCut(MiniCluster cluster) throws Exception {
        assertEquals(
                "lag 0 null;lag 1 0;lag 2 1;lag 11 null;lag 21 11;sum 0 0;sum 1 1;sum 2 3;sum 11 11;sum 21 32",
                String.join(";", run(cluster, job(Windows.class), lines -> lines)));
    }

    static final class Limits implements Program {
        @Override
        public void define(Plan plan, Args args) {
            var all = numbers(plan, 12_000);
            all.sortedByDescending(n -> n)
                    .limit(10_001)
                    .union(all.limit(3))
                    .union(all.limit(0))
                    .write(Text.values(args.get(0)));
        }
    }

    @Test
    @Tag("full")
    void aLargeLimitKeepsTheOrderOfASortAndAnotherTakesTheFirstRecords(MiniCluster cluster) throws Exception {
        LongStream descending = LongStream.iterate(11_999, n -> n - 1).limit(10_001);
        assertEquals(
                LongStream.concat(descending, LongStream.range(0, 3))
                        .mapToObj(String::valueOf)
                        .toList(),
                run(cluster, job(Limits.class), lines -> lines));
    }
}
