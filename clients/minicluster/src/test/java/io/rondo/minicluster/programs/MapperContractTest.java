package io.rondo.minicluster.programs;

import static io.rondo.minicluster.programs.Observed.assertRefused;
import static io.rondo.minicluster.programs.Observed.ofSteps;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Combiner;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Grouped;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The life of mappers, reducers and combiners, and the ways to give them to a step. */
class MapperContractTest {
    record Words(int shortest) implements Mapper<Long, String, String, Long> {
        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            for (String word : line.split(" ", -1)) {
                if (word.length() >= shortest) {
                    out.emit(word, 1L);
                }
            }
        }
    }

    static class Sum implements Reducer<String, Long, String, Long> {
        @Override
        public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
            long sum = 0;
            for (long count : counts) {
                sum += count;
            }
            out.emit(word, sum);
        }
    }

    static final class SumOfBothKinds extends Sum implements Combiner<Long> {
        @Override
        public Long combine(Long left, Long right) {
            return left + right;
        }
    }

    record Without(String unwanted) implements Reducer<String, Long, String, Long> {
        @Override
        public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
            if (!word.equals(unwanted)) {
                counts.forEach(count -> out.emit(word, count));
            }
        }
    }

    private static Dataset<String, Long> words(Plan plan) {
        return plan.createDataset(List.of("the cat a the", "dog the cat"), String.class)
                .map(new Words(3));
    }

    private static List<String> lines(Function<Plan, Dataset<?, ?>> steps) throws Exception {
        return LocalJobRunner.run((plan, args) -> steps.apply(plan).write(Text.table("out")), 1)
                .text("main")
                .replace('\t', ' ')
                .lines()
                .toList();
    }

    @Test
    void aReducerIsTheCombinerAndAnInstanceStandsForAClass() throws Exception {
        List<String> all = List.of("cat 2", "dog 1", "the 3");
        assertEquals(all, lines(plan -> words(plan).combineWith(Sum.class).reduce(Sum.class)));
        assertEquals(all, lines(plan -> words(plan).combineWith(new Sum()).reduce(new Sum())));
        assertEquals(
                all, lines(plan -> words(plan).sorted().combineWith(Sum.class).reduce(Sum.class)));
        assertEquals(
                List.of("cat 2", "dog 1"),
                lines(plan -> words(plan).combineWith(new Without("the")).reduce(Sum.class)));
        assertEquals(
                List.of("cat 1", "dog 1", "the 1"),
                lines(plan -> words(plan).combineWith(Sum.class).count()));
    }

    @Test
    void partialResultsOfACombinerAreNeverWritten() throws Exception {
        List<String> twice = List.of("cat 4", "dog 2", "the 6");
        Function<Plan, Grouped<String, Long>> combined =
                plan -> words(plan).union(words(plan)).combineWith(Sum.class);
        assertEquals(twice, lines(plan -> combined.apply(plan).records()));
        assertEquals(twice, lines(plan -> combined.apply(plan).sorted()));
        assertEquals(twice, lines(plan -> combined.apply(plan).sorted().reduce(Sum.class)));
    }

    @Test
    void aCombinerGetsMoreKeysThanItsTableHolds() throws Exception {
        assertEquals(
                List.of(100_000L),
                LocalJobRunner.collect(plan -> plan.read(Range.of(300_000, 1))
                        .map((n, none, out) -> out.emit("k" + n % 100_000, 1L), String.class, Long.class)
                        .combineWith(Sum.class)
                        .reduce(Sum.class)
                        .groupBy(sum -> sum == 3)
                        .count()));
    }

    /** Each of these methods has an overload that would fit a mapper or a reducer. */
    @Test
    void whatCompiledBeforeIsNotAmbiguous() throws Exception {
        ofSteps(numbers -> numbers.map(String::valueOf)).assertQuietly("3", "1", "2");
        ofSteps(numbers -> numbers.map((key, n, out) -> out.emit("", new BigDecimal(n)), String.class, BigDecimal.class)
                        .combine(BigDecimal::add)
                        .records())
                .assertQuietly("6");
        assertEquals(
                List.of("cat 2", "dog 1", "the 3"),
                lines(plan -> words(plan).combine(new SumOfBothKinds()).reduce(Sum.class)));
    }

    /** Notes the calls that it gets, and fails in one of them. */
    static class Resource
            implements Mapper<String, Long, String, Long>,
                    Reducer<String, Long, String, Long>,
                    Combiner<Long>,
                    AutoCloseable {
        private final List<String> calls;
        private final String failing;

        Resource(List<String> calls, String failing) {
            this.calls = calls;
            this.failing = failing;
        }

        private void note(String call) {
            if (!call.equals("work")) {
                calls.add(call);
            }
            if (call.equals(failing)) {
                throw new IllegalStateException(call + " has failed");
            }
        }

        @Override
        public void setup(TaskContext context) {
            note("setup");
        }

        @Override
        public void map(String word, Long count, Emitter<String, Long> out) {
            note("work");
        }

        @Override
        public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
            note("work");
        }

        @Override
        public Long combine(Long left, Long right) {
            note("work");
            return left;
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            note("cleanup");
        }

        @Override
        public void close() {
            note("close");
        }
    }

    private interface Use {
        Dataset<?, ?> of(Dataset<String, Long> words, Resource resource);
    }

    private static final List<Use> USES = List.of(
            (words, resource) -> words.map(resource),
            (words, resource) -> words.reduce(resource),
            (words, resource) -> words.byKey().sortedBy(n -> n).reduce(resource),
            (words, resource) -> words.fold(Long::sum).reduce(resource),
            (words, resource) -> words.combineWith((Reducer<String, Long, String, Long>) resource)
                    .reduce(Sum.class));

    @Test
    void anInstanceIsClosedAfterAnyEnd() throws Exception {
        for (Use use : USES) {
            List<String> ofSuccess = new CopyOnWriteArrayList<>();
            lines(plan -> use.of(words(plan), new Resource(ofSuccess, "none")));
            assertEquals(List.of("setup", "cleanup", "close"), ofSuccess);
            for (String failing : List.of("setup", "work", "cleanup", "close")) {
                List<String> calls = new CopyOnWriteArrayList<>();
                assertRefused(
                        failing + " has failed",
                        () -> lines(plan -> use.of(words(plan), new Resource(calls, failing))));
                assertEquals(
                        failing.startsWith("cl") ? List.of("setup", "cleanup", "close") : List.of("setup", "close"),
                        calls);
            }
        }
    }

    @Test
    void aCombinerIsClosedAfterAFailure() {
        List<String> calls = new CopyOnWriteArrayList<>();
        assertRefused("work has failed", () -> lines(plan -> words(plan).fold(new Resource(calls, "work"))));
        assertEquals(List.of("close"), calls);
    }

    static final class SelfClosing extends Resource {
        SelfClosing(List<String> calls, String failing) {
            super(calls, failing);
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            release();
        }

        private void release() {
            close();
        }
    }

    @Test
    void anInstanceWhoseCleanupClosesItIsClosedOnce() throws Exception {
        List<String> calls = new CopyOnWriteArrayList<>();
        lines(plan -> words(plan).map(new SelfClosing(calls, "none")));
        assertEquals(List.of("setup", "close"), calls);
        calls.clear();
        assertRefused("work has failed", () -> lines(plan -> words(plan).map(new SelfClosing(calls, "work"))));
        assertEquals(List.of("setup", "close"), calls);
    }

    /** All instances write to one log, which stands for a shared connection. */
    static final class Sharing implements Mapper<String, Long, String, Long>, AutoCloseable {
        private static final Writer LOG = Writer.nullWriter();

        @Override
        public void map(String word, Long count, Emitter<String, Long> out) throws IOException {
            LOG.write(word);
            out.emit(word, count);
        }

        @Override
        public void close() throws IOException {
            release();
        }

        private static void release() throws IOException {
            LOG.close();
        }
    }

    static final class SharingPool implements Mapper<String, Long, String, Long>, AutoCloseable {
        private static final ForkJoinPool POOL = new ForkJoinPool(1);

        @Override
        public void map(String word, Long count, Emitter<String, Long> out) {
            out.emit(word, POOL.submit(() -> count).join());
        }

        @Override
        public void close() {
            POOL.shutdown();
        }
    }

    /** Negates the count of a stop word, so that a second pass with the same list restores it. */
    static final class SharingStopWords implements Mapper<String, Long, String, Long>, AutoCloseable {
        private static final List<String> STOP_WORDS = new CopyOnWriteArrayList<>(List.of("the"));

        @Override
        public void map(String word, Long count, Emitter<String, Long> out) {
            out.emit(word, STOP_WORDS.contains(word) ? -count : count);
        }

        @Override
        public void close() {
            STOP_WORDS.clear();
        }
    }

    @Test
    void aCloseThatReleasesAStaticFieldIsRefused() {
        assertRefused("static field LOG", () -> lines(plan -> words(plan).map(new Sharing())));
        assertRefused("static field POOL", () -> lines(plan -> words(plan).map(SharingPool.class)));
        assertRefused("static field STOP_WORDS", () -> lines(plan -> words(plan).map(SharingStopWords.class)));
    }

    /** Any task may clear its cache. */
    public static final class Caching implements Program {
        static final class Strips implements Mapper<Long, String, Long, String>, AutoCloseable {
            private static final Map<String, String> CACHE = new ConcurrentHashMap<>();

            @Override
            public void map(Long key, String word, Emitter<Long, String> out) {
                out.emit(key, CACHE.computeIfAbsent(word, String::strip));
            }

            @Override
            public void close() {
                CACHE.clear();
            }
        }

        @Override
        public void define(Plan plan, Args args) {
            plan.createDataset(List.of(" a "), String.class).map(new Strips()).write(Text.values("out"));
        }
    }

    @Test
    void anAcceptedCloseIsCalled() throws Exception {
        TestJob job = TestJob.of(Caching.class).setting("rondo.accept", "closes-static-field");
        assertEquals("a\n", LocalJobRunner.run(job).text("main"));
        assertEquals(Map.of(), Caching.Strips.CACHE);
    }
}
