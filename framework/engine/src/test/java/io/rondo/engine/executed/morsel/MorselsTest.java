package io.rondo.engine.executed.morsel;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.codec.ByteView;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.engine.recorded.FailedAt;
import io.rondo.plan.cores.IdleCores;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs on lent cores give what one thread gives. The clock jumps at random, so morsels have all sizes. */
@Timeout(60)
@Tag("slow")
class MorselsTest {
    private static final int LINES = 3_000;
    private static final Set<Thread> THREADS = ConcurrentHashMap.newKeySet();
    private static final AtomicInteger OPEN = new AtomicInteger();

    @TempDir
    Path directory;

    private String input;

    record Line(int number, String text) {}

    @BeforeEach
    void writeInput() throws IOException {
        THREADS.clear();
        OPEN.set(0);
        input = Files.write(
                        directory.resolve("in"),
                        IntStream.range(0, LINES).mapToObj(String::valueOf).toList())
                .toString();
    }

    /** Time flies for the task's thread, so that it lends after a few records. */
    private static IdleCores lend(int count) {
        Random random = new Random(count);
        Thread owner = Thread.currentThread();
        Map<Thread, Long> now = new ConcurrentHashMap<>();
        return IdleCores.open(() -> count, () -> {
            boolean jumps = random.nextInt(Thread.currentThread() == owner ? 2 : 30) == 0;
            return now.merge(Thread.currentThread(), jumps ? 200_000_000L : random.nextInt(300_000), Long::sum);
        });
    }

    private interface Steps {
        Dataset<?, ?> after(Plan plan, Dataset<Long, String> lines);
    }

    /** All files and counters, or the failure with its place. */
    private String outcome(int count, Steps steps) {
        IdleCores cores = lend(count);
        try (cores) {
            LocalJobRunner.Result result = LocalJobRunner.run(
                    (plan, args) ->
                            steps.after(plan, plan.read(Text.lines(input))).write(Text.table(directory + "/out")),
                    1);
            return result.counters()
                    + result.files().keySet().stream()
                            .sorted()
                            .map(result::text)
                            .collect(Collectors.joining("\n--\n"));
        } catch (Exception e) {
            return e + " at " + FailedAt.in(e).orElse("no record");
        }
    }

    private String sameOnLentCores(Steps steps) {
        String alone = outcome(0, steps);
        assertEquals(alone, outcome(1, steps));
        assertEquals(alone, outcome(7, steps));
        return alone;
    }

    private static void assertContains(String part, String whole) {
        assertTrue(whole.contains(part), whole);
    }

    static final class WithParser implements Mapper<Long, String, String, String>, AutoCloseable {
        private final StringBuilder parser = new StringBuilder();
        private TaskContext context;
        private Thread thread;

        @Override
        public void setup(TaskContext task) throws Exception {
            context = task;
            thread = Thread.currentThread();
            // A setup that changes a static field itself would lose its threads.
            task.shared("open instances", first -> OPEN).incrementAndGet();
            task.counter("test", "setups").add(1);
            task.output("aside").emit("header", task.input());
        }

        @Override
        public void map(Long offset, String line, Emitter<String, String> out) {
            assertSame(thread, Thread.currentThread());
            THREADS.add(thread);
            context.counter("test", "lines").add(1);
            parser.setLength(0);
            parser.append(line).reverse();
            if (line.endsWith("7")) {
                context.output("aside").emit(line, parser);
            }
            out.emit(parser.toString(), context.input() + "@" + context.inputOffset());
        }

        @Override
        public void close() {
            OPEN.decrementAndGet();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeclaredMapperHasAnInstanceForEachThread(boolean asInstance) {
        assertContains("{test.lines=3000, test.setups=1}", sameOnLentCores((plan, lines) -> {
            plan.output("aside", Text.table(directory + "/aside"));
            return (asInstance ? lines.map(new WithParser()) : lines.map(WithParser.class)).stateless();
        }));
        assertTrue(THREADS.size() > 1);
        assertEquals(
                List.of(Thread.currentThread()),
                THREADS.stream().filter(Thread::isAlive).toList());
        assertEquals(0, OPEN.get());
    }

    @Test
    void aStepWithStateIsNeverCalledFromASecondThread() {
        assertContains("test.lines=3000", sameOnLentCores((plan, lines) -> {
            plan.output("aside", Text.table(directory + "/aside"));
            return lines.map(line -> line + "7").map(WithParser.class).map(text -> text + "!");
        }));
        assertEquals(Set.of(Thread.currentThread()), THREADS);
    }

    @Test
    void aFunctionThatReadsItsCounterHasState() {
        assertContains("{test.taken=2000}", sameOnLentCores((plan, lines) -> {
            Counter taken = plan.counter("test", "taken");
            return lines.map(line -> {
                taken.add(taken.value() < 2_000 ? 1 : 0);
                return taken.value();
            });
        }));
    }

    /** Only the stack of an exception tells provably stateless code where it runs. */
    private static String bottomOfStack() {
        StackTraceElement[] stack = new IllegalStateException().getStackTrace();
        return stack[stack.length - 1].getClassName();
    }

    /** The task's thread may finish so little work before another has woken up. */
    private void assertBorrows(Steps steps) {
        assertTrue(IntStream.range(0, 50).anyMatch(run -> outcome(3, steps).contains("LentThread")));
    }

    @Test
    void provablyStatelessCodeNeedsNoDeclaration() {
        assertBorrows((plan, lines) -> lines.map(line -> bottomOfStack()));
        assertBorrows((plan, lines) -> lines.map(line -> new Line(0, bottomOfStack())));
        assertBorrows((plan, lines) -> lines.groupBy(line -> line).mapGroups(group -> bottomOfStack()));
    }

    record Price(int cents) {
        private static final DecimalFormat FORMAT = new DecimalFormat("0.00");

        @Override
        public String toString() {
            return FORMAT.format(cents / 100.0);
        }
    }

    enum Style {
        PLAIN;

        final DecimalFormat format = new DecimalFormat("0.00");
    }

    @Test
    void stateInARowsMethodOrInAnEnumStaysOnOneThread() {
        String prices = sameOnLentCores((plan, lines) -> lines.map(line -> new Price(Integer.parseInt(line)))
                .groupBy(Price::cents)
                .mapGroups(group -> group.iterator().next() + bottomOfStack()));
        String styled = sameOnLentCores(
                (plan, lines) -> lines.map(line -> Style.values()[0].format.format(line.length()) + bottomOfStack()));
        assertEquals(LINES, prices.lines().count());
        assertEquals(LINES, styled.lines().count());
    }

    static final class Total implements Mapper<Long, String, String, Long> {
        private long lines;

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            lines++;
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            out.emit("lines", lines);
        }
    }

    @Test
    void aDeclaredClassMayNotEmitInItsCleanup() {
        assertContains(
                "Total emits a record, but its step is declared stateless()",
                sameOnLentCores((plan, lines) -> lines.map(Total.class).stateless()));
    }

    public static final class Warning implements Program {
        @Override
        public void define(Plan plan, Args args) {
            if (Thread.currentThread().getName().startsWith("lent-core")) {
                Warnings.give("Of define.");
            }
            plan.read(Text.lines(args.get(0)))
                    .map(line -> {
                        if (line.endsWith("999")) {
                            Warnings.give("Of " + line + ".");
                        }
                        return line;
                    })
                    .stateless()
                    .write(Text.table(args.get(1)));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7})
    void theWarningsAreThoseOfOneThread(int count) {
        TestJob job = TestJob.of(Warning.class, input, directory + "/out").setting("rondo.fail-on-warning", true);
        IdleCores cores = lend(count);
        try (cores) {
            RondoException stopped = assertThrows(RondoException.class, () -> LocalJobRunner.run(job));
            assertEquals(
                    Optional.of("Of 1999. Of 2999. Of 999."), Warnings.inFailure(stopped.code(), stopped.getMessage()));
        }
    }

    private static String failFrom(int first, String line) {
        if (Integer.parseInt(line) >= first) {
            throw new IllegalArgumentException("line " + line);
        }
        return line;
    }

    @Test
    void theFirstFailureIsThatOfOneThread() {
        assertContains(
                "line 2500 at input", sameOnLentCores((plan, lines) -> lines.map(line -> failFrom(2_500, line))));
        assertContains(
                "line 2500 at input",
                sameOnLentCores((plan, lines) -> lines.map(line -> new Line(0, failFrom(2_500, line)))));
        assertContains(
                "line 2500 at the group of key 2500",
                sameOnLentCores((plan, lines) -> lines.groupBy(line -> Integer.valueOf(line))
                        .mapGroups(group -> failFrom(2_500, group.iterator().next()))));
    }

    @Test
    void theStepsAroundAPipelineFailInTheirTurn() {
        assertContains(
                "line 2500 at input",
                sameOnLentCores((plan, lines) ->
                        lines.map(line -> failFrom(2_501, line)).perTask().map(line -> failFrom(2_500, line))));
        assertContains(
                "line 2500 at input",
                sameOnLentCores((plan, lines) -> lines.map(line -> failFrom(2_501, line))
                        .map(line -> failFrom(2_500, line))
                        .perTask()));
    }

    static final class Reusing implements Mapper<Long, String, Integer, Map<String, Integer>> {
        @Override
        public void map(Long offset, String line, Emitter<Integer, Map<String, Integer>> out) {
            Map<String, Integer> reused = new HashMap<>(1_000);
            for (int i = 0; i < line.length(); i++) {
                reused.put(line.substring(i), i);
                out.emit(Integer.parseInt(line) % 500, reused);
            }
        }
    }

    static final class Growing implements Reducer<Integer, Map<String, Integer>, Integer, List<String>> {
        @Override
        public void reduce(Integer key, Iterable<Map<String, Integer>> maps, Emitter<Integer, List<String>> out) {
            List<String> reused = new ArrayList<>();
            for (Map<String, Integer> map : maps) {
                reused.add(map.toString());
                out.emit(key, reused);
            }
        }
    }

    @Test
    void objectsMayChangeAfterTheyAreEmitted() {
        assertContains("499\t{2999=0}\n", sameOnLentCores((plan, lines) -> lines.map(Reusing.class)));
        assertContains(
                "499\t[{499=0}]\n",
                sameOnLentCores((plan, lines) -> lines.map(Reusing.class).reduce(Growing.class)));
        assertContains(
                "499\t[{",
                sameOnLentCores((plan, lines) -> lines.map(Reusing.class)
                        .combine((left, right) -> {
                            left.putAll(right);
                            return left;
                        })
                        .reduce(Growing.class)));
    }

    /** Each key begins with a run, and most go on with other values. */
    static final class Runs implements Mapper<Long, String, Integer, Integer> {
        @Override
        public void map(Long offset, String line, Emitter<Integer, Integer> out) {
            int number = Integer.parseInt(line);
            for (int i = 0; i < 40; i++) {
                int key = number * i % 2_503;
                out.emit(key, number < key ? 1 : number);
            }
        }
    }

    /** Leaves the last values of some groups unread. */
    static final class Hashing implements Reducer<Integer, Integer, Integer, Integer> {
        @Override
        public void reduce(Integer key, Iterable<Integer> values, Emitter<Integer, Integer> out) {
            int hash = 0;
            for (int value : values) {
                hash = 31 * hash + value;
                if (hash % 97 == 0) {
                    break;
                }
            }
            out.emit(key, hash);
        }
    }

    @Test
    void rangesOfKeysHaveRunsListsAndUnreadValues() {
        assertContains(
                "\n2502\t",
                sameOnLentCores((plan, lines) -> lines.map(Runs.class).reduce(Hashing.class)));
        assertContains(
                "line 2400 at the group of key 2400",
                sameOnLentCores((plan, lines) -> lines.map(Runs.class)
                        .reduce(Hashing.class)
                        .mapWithKey((key, hash) -> failFrom(2_400, key.toString()))
                        .perTask()));
    }

    /** The receiver encodes such keys again, so its threads get single groups in place of ranges. */
    @Test
    void groupsOfListKeysHaveRunsToo() {
        assertContains(
                "\n[2502]\t",
                sameOnLentCores((plan, lines) -> lines.map(Runs.class)
                        .map(ListKeys.class)
                        .byKey()
                        .mapGroups(group -> {
                            int hash = 0;
                            for (int value : group) {
                                hash = 31 * hash + value;
                            }
                            return hash;
                        })));
    }

    static final class ListKeys implements Mapper<Integer, Integer, List<Integer>, Integer> {
        @Override
        public void map(Integer key, Integer value, Emitter<List<Integer>, Integer> out) {
            out.emit(List.of(key), value);
        }
    }

    /** Two lines give more bytes than may wait, and their groups are too large for a morsel. */
    static final class Exploding implements Mapper<Long, String, Integer, byte[]> {
        private final long bytes;

        Exploding(long bytes) {
            this.bytes = bytes;
        }

        @Override
        public void map(Long offset, String line, Emitter<Integer, byte[]> out) {
            int number = Integer.parseInt(line);
            for (long left = number / 2 == 1_400 ? bytes : 1; left > 0; left -= 1_024) {
                out.emit(number, new byte[1_024]);
            }
        }
    }

    @Test
    void resultsAndGroupsMayExceedTheMemoryForMorsels() {
        Steps steps =
                (plan, lines) -> lines.map(new Exploding(40 << 20)).byKey().mapGroups(group -> {
                    long bytes = 0;
                    for (byte[] value : group) {
                        bytes += value.length;
                    }
                    return bytes;
                });
        assertContains("2799\t1024\n2800\t41943040\n2801\t41943040\n2802\t1024\n", outcome(1, steps));
    }

    @Test
    void compressedFilesAreReadAndWrittenAlike() throws Exception {
        Program write = (plan, args) -> plan.read(Text.lines(input))
                .map(line -> line.repeat(600))
                .write(Text.values(directory + "/out").compressed("gzip"));
        byte[] alone = LocalJobRunner.run(write, 1)
                .files()
                .get("main")
                .values()
                .iterator()
                .next();
        IdleCores cores = lend(2);
        try (cores) {
            assertArrayEquals(
                    alone,
                    LocalJobRunner.run(write, 1)
                            .files()
                            .get("main")
                            .values()
                            .iterator()
                            .next());
        }
        input = Files.write(directory.resolve("whole.gz"), alone).toString();
        assertContains("\t2999\n", sameOnLentCores((plan, lines) -> lines.map(line -> line.substring(0, 4))));
        assertContains(
                "line 2900 at input",
                sameOnLentCores((plan, lines) ->
                        lines.map(line -> failFrom(2_900, line.substring(0, line.length() / 600)))));
        input = Files.write(directory.resolve("cut.gz"), Arrays.copyOf(alone, alone.length - 500))
                .toString();
        assertContains("cut short", sameOnLentCores((plan, lines) -> lines.map(String::length)));
    }

    @Test
    void aCapturedViewOrRandomStaysOnOneThread() {
        assertContains("\t2999\n", sameOnLentCores((plan, lines) -> {
            ByteView reused = new ByteView();
            return lines.map(line ->
                    bottomOfStack() + "\t" + reused.set(line.getBytes(StandardCharsets.UTF_8), 0, line.length()));
        }));
        assertContains("\t2999\n", sameOnLentCores((plan, lines) -> {
            Random seeded = new Random(1);
            return lines.map(line -> new BigInteger(30, seeded) + bottomOfStack() + "\t" + line);
        }));
    }
}
