package io.rondo.testing.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.io.Attempt;
import io.rondo.api.io.Committer;
import io.rondo.api.io.Sink;
import io.rondo.api.io.SinkWriter;
import io.rondo.api.local.TestJob;
import io.rondo.engine.executed.local.Rehearsals;
import io.rondo.engine.recorded.graph.NoOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mistakes that one task hides are found on ten lines, and right programs pass. */
class JobDriverTest {
    private static final String SALES = """
            shop,amount
            north,0.1
            south,7.7
            north,0.2
            east,3.3
            north,0.3
            south,1.1
            west,9.9
            north,0.7
            east,2.2
            """;

    @TempDir
    Path directory;

    private TestJob job(Class<? extends Program> program) throws IOException {
        return TestJob.of(program, Files.writeString(directory.resolve("sales.txt"), SALES), directory.resolve("out"));
    }

    private String failure(Class<? extends Program> program) {
        return assertThrows(AssertionError.class, () -> JobDriver.verify(job(program)))
                .getMessage();
    }

    private static void assertBegins(String expected, String message) {
        assertTrue(message.startsWith(expected), message);
    }

    private static void emitSale(String line, Emitter<String, Double> out) {
        int comma = line.indexOf(',');
        out.emit(line.substring(0, comma), Double.valueOf(line.substring(comma + 1)));
    }

    static final class ByOffset implements Mapper<Long, String, String, Double> {
        @Override
        public void map(Long offset, String line, Emitter<String, Double> out) {
            if (offset > 0) {
                emitSale(line, out);
            }
        }
    }

    static final class ByFlag implements Mapper<Long, String, String, Double> {
        private boolean pastHeader;

        @Override
        public void map(Long offset, String line, Emitter<String, Double> out) {
            if (pastHeader) {
                emitSale(line, out);
            }
            pastHeader = true;
        }
    }

    /** Writes what its steps make of the sales. */
    private abstract static class OfSales implements Program {
        @Override
        public void define(Plan plan, Args args) {
            steps(plan.read(Text.lines(args.get(0))).map(ByOffset.class), plan).write(Text.table(args.get(1)));
        }

        abstract Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan);
    }

    static final class HeaderByFlag implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(ByFlag.class).perTask().write(Text.table(args.get(1)));
        }
    }

    @Test
    void aHeaderThatIsSkippedByAFlagIsFound() {
        assertBegins("""
                HeaderByFlag writes other rows to main with up to 2 splits of each input.
                  expected: north → 0.3
                  found:    no such row
                Likely cause: A mapper takes its task for the whole input""", failure(HeaderByFlag.class));
    }

    static final class Best implements Reducer<String, Double, String, Double> {
        private String shop = "none";
        private double best;

        @Override
        public void reduce(String key, Iterable<Double> amounts, Emitter<String, Double> out) {
            for (double amount : amounts) {
                if (amount > best) {
                    best = amount;
                    shop = key;
                }
            }
        }

        @Override
        public void cleanup(Emitter<String, Double> out) {
            out.emit(shop, best);
        }
    }

    static final class BestOfEachTask extends OfSales {
        @Override
        Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan) {
            return sales.reduce(Best.class).perTask();
        }
    }

    static final class BestOfAll extends OfSales {
        @Override
        Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan) {
            return sales.reducers(1).reduce(Best.class);
        }
    }

    @Test
    void aBestValueFromCleanupIsFoundUnlessOneReducerIsAskedFor() throws Exception {
        String message = failure(BestOfEachTask.class);
        assertBegins("BestOfEachTask writes other rows to main with 2 reducers.\n  expected: no such row\n", message);
        assertTrue(message.contains("reducers(1)"), message);
        assertEquals("west\t9.9\n", JobDriver.verify(job(BestOfAll.class)).text("main"));
        assertEquals(
                "west\t9.9\n",
                JobDriver.verify(job(BestOfEachTask.class).reducers(1)).text("main"));
    }

    static final class Mean implements Reducer<String, Double, String, Double> {
        @Override
        public void reduce(String shop, Iterable<Double> amounts, Emitter<String, Double> out) {
            double sum = 0;
            int count = 0;
            for (double amount : amounts) {
                sum += amount;
                count++;
            }
            out.emit(shop, sum / count);
        }
    }

    static final class MeanOfMeans extends OfSales {
        @Override
        Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan) {
            return sales.combine((left, right) -> (left + right) / 2).reduce(Mean.class);
        }
    }

    static final class FoldedMean extends OfSales {
        @Override
        Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan) {
            return sales.fold((left, right) -> (left + right) / 2);
        }
    }

    @Test
    void aCombinerThatAveragesIsFound() {
        String message = failure(MeanOfMeans.class);
        assertBegins("MeanOfMeans writes other rows to main without its combiner.\n  expected: north → 0.46", message);
        assertTrue(message.contains("found:    north → 0.32"), message);
        assertTrue(message.contains("Likely cause: The combiner"), message);
    }

    static final class MeanAsCombiner extends OfSales {
        @Override
        Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan) {
            return sales.combineWith(Mean.class).reduce(Mean.class);
        }
    }

    static final class CountAsCombiner extends OfSales {
        static final class Count implements Reducer<String, Double, String, Double> {
            @Override
            public void reduce(String shop, Iterable<Double> amounts, Emitter<String, Double> out) {
                double count = 0;
                for (Iterator<Double> each = amounts.iterator(); each.hasNext(); each.next()) {
                    count++;
                }
                out.emit(shop, count);
            }
        }

        @Override
        Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan) {
            return sales.combineWith(Count.class).reduce(Count.class);
        }
    }

    @Test
    void aReducerThatCannotBeTheCombinerIsFound() {
        assertTrue(failure(CountAsCombiner.class).contains("Likely cause: The combiner"));
        assertTrue(failure(MeanAsCombiner.class).contains("Likely cause: The combiner"));
    }

    @Test
    void aFoldThatAveragesIsFound() {
        assertTrue(failure(FoldedMean.class).contains("a fold depends on how its values are paired"));
    }

    static final class Numbered extends OfSales {
        private static final AtomicInteger NEXT = new AtomicInteger();

        static final class Numbers implements Mapper<String, Double, String, Integer> {
            @Override
            public void map(String shop, Double amount, Emitter<String, Integer> out) {
                out.emit(shop, NEXT.incrementAndGet());
            }
        }

        @Override
        Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan) {
            return sales.map(Numbers.class);
        }
    }

    @Test
    void aStaticFieldIsFound() {
        assertBegins("Numbered writes other rows to main when its tasks run again.", failure(Numbered.class));
    }

    static final class FirstOnly extends OfSales {
        static final class Picky implements Reducer<String, Double, String, Double> {
            private final List<String> shops = new ArrayList<>();

            @Override
            public void reduce(String shop, Iterable<Double> amounts, Emitter<String, Double> out) {
                shops.add(shop);
            }

            @Override
            public void cleanup(Emitter<String, Double> out) {
                out.emit(shops.get(3), 0.0);
            }
        }

        @Override
        Dataset<?, ?> steps(Dataset<String, Double> sales, Plan plan) {
            return sales.reduce(Picky.class).perTask();
        }
    }

    @Test
    void aFailureOfAnotherRunSaysWhichItWas() {
        AssertionError failure = assertThrows(AssertionError.class, () -> JobDriver.verify(job(FirstOnly.class)));
        assertBegins("FirstOnly fails with 2 reducers: ", failure.getMessage());
        assertInstanceOf(IndexOutOfBoundsException.class, failure.getCause());
    }

    /** Its sums are rounded, its lists and rows have no promised order, and its folds are no combiners. */
    static final class Right implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<String, Double> sales = plan.read(Text.lines(args.get(0))).map(ByOffset.class);
            Dataset<String, Double> totals = sales.fold(Double::sum);
            totals.write(Text.table(args.get(1)));
            sales.combine(Double::max).reduce(Largest.class).write(Text.table(args.get(1) + "-largest"));
            sales.fold(Double::sum).reducers(3).reduce(Mean.class).write(Text.table(args.get(1) + "-folded"));
            sales.map(Double::floatValue).fold(Float::sum).write(Text.table(args.get(1) + "-floats"));
            totals.map(UnderOneKey.class)
                    .byKey()
                    .mapGroups(shops -> String.join(",", shops))
                    .write(Text.table(args.get(1) + "-shops"));
            String start = plan.startTime().toString();
            sales.map(amount -> start).write(Text.table(args.get(1) + "-times"));
        }
    }

    static final class Largest implements Reducer<String, Double, String, Double> {
        @Override
        public void reduce(String shop, Iterable<Double> amounts, Emitter<String, Double> out) {
            double largest = 0;
            for (double amount : amounts) {
                largest = Math.max(largest, amount);
            }
            out.emit(shop, largest);
        }
    }

    static final class UnderOneKey implements Mapper<String, Double, String, String> {
        @Override
        public void map(String shop, Double total, Emitter<String, String> out) {
            out.emit("all", shop);
        }
    }

    @Test
    void aRightProgramPassesWithTheResultOfAPlainRun() throws Exception {
        assertEquals(
                "east\t3.3\nnorth\t0.7\nsouth\t7.7\nwest\t9.9\n",
                JobDriver.verify(job(Right.class)).text("main-2"));
    }

    static final class Sequential implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(ByFlag.class).sequential().write(Text.table(args.get(1)));
        }
    }

    @Test
    void aSequentialStepMaySkipItsHeaderByAFlag() throws Exception {
        assertEquals(
                9, JobDriver.verify(job(Sequential.class)).text("main").lines().count());
    }

    /** Chooses among shops of which two have two sales, and among all in no order. */
    static final class Ties implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<String, Long> counts = plan.read(Text.lines(args.get(0)))
                    .map(ByOffset.class)
                    .byKey()
                    .count();
            counts.top(2, count -> count).write(Text.table(args.get(1)));
            counts.limit(1).write(Text.table(args.get(1) + "-any"));
        }
    }

    @Test
    void aChoiceThatTheEngineMayMakeIsNoMistake() throws Exception {
        assertEquals(2, JobDriver.verify(job(Ties.class)).text("main").lines().count());
    }

    @Test
    void roundingIsNoDifferenceButACentIs() {
        assertEquals(Optional.empty(), difference("0.6000000000000001", "0.6"));
        assertEquals(Optional.empty(), difference("5.551115123125783E-17", "0.0"));
        assertEquals(Optional.empty(), difference("1.3000001", "1.3"));
        assertEquals(Optional.empty(), difference("Bins[counts=[J@1b6d3586]", "Bins[counts=[J@4554617c]"));
        assertTrue(difference("1000000.01", "1000000.02").isPresent());
        assertTrue(difference("10000000000", "10000000001").isPresent());
        assertTrue(difference("-1", "1").isPresent());
    }

    private static Optional<String> difference(String expected, String found) {
        return RowComparison.firstDifference(
                List.of(new Rehearsals.Row("key", expected)), List.of(new Rehearsals.Row("key", found)));
    }

    /** Writes to a sink that counts its commits. */
    static final class ToSink implements Program {
        private static final AtomicInteger PUBLISHED = new AtomicInteger();

        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).write(new Counted());
        }

        static final class Counted implements Sink<Long, String> {
            @Override
            public String name() {
                return "counted";
            }

            @Override
            public SinkWriter<Long, String> open(Attempt attempt) {
                return new NoOutput<Long, String>((key, value) -> {}).open(attempt);
            }

            @Override
            public Committer committer(String job, long call) {
                return new Committer() {
                    @Override
                    public void reserve() {}

                    @Override
                    public String prepare(List<String> written) {
                        return "";
                    }

                    @Override
                    public void publish(String prepared) {
                        PUBLISHED.incrementAndGet();
                    }

                    @Override
                    public void clean(Optional<String> published) {}
                };
            }
        }
    }

    @Test
    void aSinkIsCommittedOnce() throws Exception {
        JobDriver.verify(job(ToSink.class));
        assertEquals(1, ToSink.PUBLISHED.get());
    }

    /** Leaves a unit for its mapper in the thread that runs {@code define}. */
    static final class UnitOfThread implements Program {
        private static final ThreadLocal<String> UNIT = new ThreadLocal<>();

        static final class WithUnit implements Mapper<Long, String, String, String> {
            @Override
            public void map(Long offset, String line, Emitter<String, String> out) {
                out.emit(line, String.valueOf(UNIT.get()));
            }
        }

        @Override
        public void define(Plan plan, Args args) {
            UNIT.set("euro");
            plan.read(Text.lines(args.get(0))).map(WithUnit.class).stateless().write(Text.table(args.get(1)));
        }
    }

    @Test
    void aDeclaredStepThatDependsOnItsThreadIsFound() {
        String message = failure(UnitOfThread.class);
        assertBegins("UnitOfThread writes other rows to main on several threads.", message);
        assertTrue(message.contains("Likely cause: A step is declared stateless()"), message);
    }

    static final class Translates implements Mapper<Long, String, String, String> {
        @Override
        public void map(Long offset, String line, Emitter<String, String> out) throws Exception {
            TaskContext task = TaskContext.current();
            task.counter("lines", "all").add(1);
            Map<String, String> names = task.shared("names", first -> Map.of("shop,amount", "header"));
            if (names.containsKey(line)) {
                out.emit(line, names.get(line));
            }
        }
    }

    static final class Translation implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Text.lines(args.get(0))).map(Translates.class).write(Text.table(args.get(1)));
        }
    }

    @Test
    void allDriversGiveAMapperItsTaskAndSharedObjects() throws Exception {
        assertEquals(
                "shop,amount\theader\n",
                JobDriver.verify(job(Translation.class)).text("main"));
        MapDriver.of(Translates.class)
                .input(0L, "shop,amount")
                .input(12L, "north,0.1")
                .expect("shop,amount", "header")
                .expectCounter("lines", "all", 2)
                .verify();
    }
}
