package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Mapper;
import io.rondo.api.Program;
import io.rondo.api.Reducer;
import io.rondo.api.SaveMode;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.base.config.Settings;
import io.rondo.base.log.LogLevel;
import io.rondo.base.log.ProcessLog;
import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.executed.sampling.KeySampler;
import io.rondo.engine.planned.JobSubmitter;
import io.rondo.engine.planned.job.JobRequest;
import io.rondo.engine.planned.job.LoadedProgram;
import io.rondo.engine.planned.job.PathResolution;
import io.rondo.engine.planned.job.StateReport;
import io.rondo.engine.planned.physical.Stage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only stateless steps get tasks that are fitted to the machine. */
class TaskBordersTest {
    @TempDir
    Path directory;

    static class Words implements Mapper<Long, String, String, Long> {
        private final Pattern spaces = Pattern.compile(" +");

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            spaces.splitAsStream(line).forEach(word -> out.emit(word, 1L));
        }
    }

    static class Sum implements Reducer<String, Long, String, Long> {
        @Override
        public void reduce(String word, Iterable<Long> counts, Emitter<String, Long> out) {
            Set<Long> distinct = new HashSet<>();
            counts.forEach(distinct::add);
            out.emit(word, (long) distinct.size());
        }
    }

    static class AfterHeader extends Words {
        private boolean header = true;

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            if (!header) {
                super.map(offset, line, out);
            }
            header = false;
        }
    }

    static final class SplitsAfterHeader extends Words {
        private Pattern header;

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            if (header == null) {
                header = Pattern.compile(",");
                return;
            }
            header.splitAsStream(line).forEach(word -> out.emit(word, 1L));
        }
    }

    /** Combines in the mapper, caches, reuses a buffer and counts for its log. */
    static final class Tutorial extends Words {
        private final Map<String, Long> counts = new HashMap<>();
        private final Map<String, String> stems = new HashMap<>();
        private final Set<String> stopWords = new HashSet<>();
        private final StringBuilder buffer = new StringBuilder();
        private long lines;

        @Override
        public void setup(TaskContext context) {
            stopWords.addAll(context.settings().keySet());
        }

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            if (++lines % 1000 == 0) {
                System.getLogger("lines").log(System.Logger.Level.DEBUG, lines);
            }
            buffer.setLength(0);
            if (!stopWords.contains(line)) {
                out.emit(
                        buffer.append(stems.computeIfAbsent(line, String::trim)).toString(), 0L);
                counts.merge(line, 1L, Long::sum);
            }
            if (counts.size() > 10_000) {
                cleanup(out);
            }
        }

        @Override
        public void cleanup(Emitter<String, Long> out) {
            counts.forEach(out::emit);
            counts.clear();
        }
    }

    static final class Inherits extends AfterHeader {}

    static final class WithSetup extends Words {
        @Override
        public void setup(TaskContext context) {}
    }

    static final class NumbersItself extends Words {
        private static final AtomicInteger MADE = new AtomicInteger();
        final int number = MADE.incrementAndGet();
    }

    @SuppressWarnings({"DateFormatConstant", "JavaUtilDate"}) // as a careless program has them
    static final class SharesFormat extends Words {
        private static final SimpleDateFormat YEAR = new SimpleDateFormat("yyyy", Locale.ROOT);
        private static final Set<String> STOP_WORDS = new HashSet<>(List.of("a"));

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            if (!STOP_WORDS.contains(line)) {
                out.emit(YEAR.format(new Date(offset)), 1L);
            }
        }
    }

    static final class WithCleanup extends Sum {
        @Override
        public void cleanup(Emitter<String, Long> out) {
            out.emit("end", 0L);
        }
    }

    private record Planned(List<Integer> tasks, List<String> state, List<String> notices, String report) {}

    /** Plans a job on a sparse file, which nothing reads. */
    private Planned plan(
            int megabytes, Map<String, String> settings, Function<Dataset<Long, String>, Dataset<?, ?>> steps) {
        Path input = directory.resolve(megabytes + ".txt");
        try (RandomAccessFile file = new RandomAccessFile(input.toFile(), "rw")) {
            file.writeBytes("a line of text\n".repeat(1000));
            file.setLength(megabytes * 1_000_000L);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Program program = (plan, args) ->
                steps.apply(plan.read(Text.lines(input.toString()))).write(Text.table("out"));
        JobRequest request = JobRequest.of(
                new LoadedProgram(program, LoadedProgram.beside(getClass(), List.of())),
                List.of(),
                List.of(),
                settings,
                Settings.of(Map.of()),
                SaveMode.ERROR_IF_EXISTS);
        List<String> notices = new CopyOnWriteArrayList<>();
        ProcessLog.divert(event -> event.level() == LogLevel.INFO && notices.add(event.message()));
        try {
            JobSubmitter.Explained job = new JobSubmitter(
                            uri -> new LocalStorage(), new PathResolution(true), KeySampler::withRanges)
                    .explain(request);
            List<String> state = new ArrayList<>();
            job.state().stream().filter(step -> !step.stateless()).forEach(step -> state.add(step.reason()));
            return new Planned(
                    job.graph().stages().stream().map(Stage::tasks).toList(),
                    state,
                    notices,
                    StateReport.of(job.state()).text());
        } finally {
            ProcessLog.divert(event -> false);
        }
    }

    private static Map<String, String> slots(int slots) {
        return Map.of("rondo.slots", Integer.toString(slots), "rondo.worker-memory", "8g");
    }

    /** Splits shrink to 16 MiB or a little more. */
    private void assertFitted(Function<Dataset<Long, String>, Dataset<?, ?>> steps) {
        assertFitted(8, steps);
    }

    private void assertFitted(int tasks, Function<Dataset<Long, String>, Dataset<?, ?>> steps) {
        Planned planned = plan(150, slots(32), steps);
        assertEquals(List.of(), planned.state());
        assertEquals(tasks, planned.tasks().get(0));
    }

    private void assertFixed(String reason, Function<Dataset<Long, String>, Dataset<?, ?>> steps) {
        for (int slots : new int[] {1, 2, 32}) {
            assertEquals(1, plan(40, slots(slots), steps).tasks().get(0));
            Planned planned = plan(150, slots(slots), steps);
            assertEquals(3, planned.tasks().get(0));
            assertTrue(planned.state().get(0).contains(reason), planned::toString);
        }
    }

    @Test
    void statelessCodeNeedsNoDeclaration() {
        assertFitted(32, lines -> lines.map(Words.class).reduce(Sum.class));
        assertFitted(lines -> lines.map(new Words(), String.class, Long.class));
        assertFitted(
                32,
                lines -> lines.filter(line -> !line.isEmpty())
                        .groupBy(String::length)
                        .count());
    }

    @Test
    void aDeclarationIsBelieved() {
        assertFitted(
                32,
                lines -> lines.map(WithSetup.class)
                        .stateless()
                        .reduce(WithCleanup.class)
                        .stateless());
        assertFixed("declared perTask", lines -> lines.map(Words.class).perTask());
        Observed.assertRefused(
                "both perTask and stateless",
                () -> Observed.ofSteps(all -> all.map(n -> n).stateless().perTask()));
    }

    /** Each function does one thing to a static field, as declared programs do. */
    @SuppressWarnings({"DateFormatConstant", "JavaUtilDate"})
    static final class Statics {
        static final List<String> NAMES = new ArrayList<>();
        static final Map<String, List<String>> LISTS = new HashMap<>();
        static final Map<String, Integer> CACHE = new ConcurrentHashMap<>();
        static final AtomicInteger TALLY = new AtomicInteger();
        static final int[][] GRID = new int[2][2];
        static final SimpleDateFormat YEAR = new SimpleDateFormat("yyyy", Locale.ROOT);
        static final ThreadLocal<SimpleDateFormat> OWN_YEAR =
                ThreadLocal.withInitial(() -> new SimpleDateFormat("yyyy", Locale.ROOT));
        static final Statics INSTANCE = new Statics();
        static String last;

        int calls;

        static Statics instance() {
            return INSTANCE;
        }

        int count() {
            return ++calls;
        }

        static boolean fill(List<String> list, String line) {
            return Collections.addAll(list, line);
        }

        static String reads(String line) {
            List<String> copy = new ArrayList<>(NAMES);
            for (String name : NAMES) {
                copy.add(name + last + Arrays.toString(GRID[0]) + instance().calls);
            }
            return copy
                    + OWN_YEAR.get().format(new Date(0))
                    + NAMES.stream().filter(line::contains).count()
                    + LISTS.get(line);
        }

        static String afterUnseenCode(String line) throws Exception {
            return String.class.getMethod("trim").invoke(line) + formats();
        }

        static String formats() {
            return YEAR.format(new Date(0));
        }
    }

    static final class TalliesInSetup extends Words {
        @Override
        public void setup(TaskContext context) {
            Statics.TALLY.incrementAndGet();
        }
    }

    @SuppressWarnings("JavaUtilDate")
    static final class KeepsStaticFormat extends Words {
        private final SimpleDateFormat year = Statics.YEAR;

        @Override
        public void map(Long offset, String line, Emitter<String, Long> out) {
            out.emit(year.format(new Date(offset)), 1L);
        }
    }

    private void assertOverruled(String field, Function<Dataset<Long, String>, Dataset<?, ?>> steps) {
        Planned planned = plan(150, slots(32), lines -> steps.apply(lines).stateless());
        assertEquals(3, planned.tasks().get(0));
        assertEquals(1, planned.notices().size(), planned::toString);
        assertTrue(
                planned.notices().get(0).matches(".*declared stateless, but it .* field Statics." + field + ".*"),
                planned::toString);
    }

    @Test
    void aDeclarationDoesNotCoverAStaticFieldThatIsSeenToChange() {
        assertOverruled("last", lines -> lines.map(line -> Statics.last = line));
        assertOverruled("NAMES", lines -> lines.map(line -> Statics.NAMES.add(line)));
        assertOverruled("NAMES", lines -> lines.map(line -> Statics.fill(Statics.NAMES, line)));
        assertOverruled(
                "NAMES",
                lines -> lines.map(line -> {
                    line.lines().forEach(Statics.NAMES::add);
                    return line;
                }));
        assertOverruled(
                "LISTS", lines -> lines.map(line -> Statics.LISTS.get(line).add(line)));
        assertOverruled("GRID", lines -> lines.map(line -> Statics.GRID[0][1]++));
        assertOverruled("calls", lines -> lines.map(line -> Statics.instance().count()));
        assertOverruled("YEAR", lines -> lines.map(Statics::afterUnseenCode));
        assertOverruled("YEAR", lines -> lines.map(KeepsStaticFormat.class));
        assertOverruled("TALLY", lines -> lines.map(TalliesInSetup.class));
    }

    @Test
    void readingAndThreadSafeChangesRemainTheAuthorsWord() {
        assertFitted(lines -> lines.map(Statics::reads).stateless());
        assertFitted(lines -> lines.map(line -> Statics.CACHE.computeIfAbsent(line, String::length))
                .stateless());
        assertFitted(lines -> lines.map(line -> Statics.TALLY.incrementAndGet()).stateless());
    }

    @Test
    void theDeclarationIsAdvisedOnlyWhereItWouldHold() {
        assertTrue(
                plan(1, slots(2), lines -> lines.map(WithSetup.class)).report().contains("add .stateless()"));
        String report =
                plan(1, slots(2), lines -> lines.map(TalliesInSetup.class)).report();
        assertTrue(report.contains("Statics.TALLY") && !report.contains("stateless()"), report);
    }

    @Test
    void aMapperWhoseStateDecidesItsRecordsReadsWholeFiles() {
        for (Function<Dataset<Long, String>, Dataset<?, ?>> steps :
                List.<Function<Dataset<Long, String>, Dataset<?, ?>>>of(
                        lines -> lines.map(AfterHeader.class),
                        lines -> lines.map(Inherits.class),
                        lines -> lines.map(new AfterHeader(), String.class, Long.class))) {
            Planned planned = plan(150, slots(32), steps);
            assertEquals(List.of(1), planned.tasks());
            assertEquals(
                    List.of("it depends on the field AfterHeader.header, so each task reads one whole file"),
                    planned.state());
        }
    }

    @Test
    void aLazyFieldIsStateIfItsFirstRecordIsSkipped() {
        assertEquals(
                List.of(1),
                plan(150, slots(2), lines -> lines.map(SplitsAfterHeader.class)).tasks());
    }

    @Test
    void theFieldsOfATutorialsMapperCostItNoTask() {
        Planned planned = plan(150, slots(2), lines -> lines.map(Tutorial.class));
        assertEquals(List.of(3), planned.tasks());
        assertEquals(List.of(), planned.notices());
    }

    @Test
    void codeThatCouldSeeATasksBordersGetsWholeSplits() {
        assertFixed("WithSetup has a setup", lines -> lines.map(WithSetup.class));
        assertFixed("NumbersItself.MADE", lines -> lines.map(NumbersItself.class));
        assertFixed("SharesFormat.", lines -> lines.map(SharesFormat.class));
        assertFixed(
                "TimeZone",
                lines -> lines.map(line -> {
                    TimeZone.setDefault(TimeZone.getTimeZone(line));
                    return line;
                }));
        assertFixed("command", lines -> lines.pipe("tail -n +2"));
        assertFixed(
                "partitioner",
                lines -> lines.map(Words.class)
                        .partitionBy((word, all) -> all - 1)
                        .reduce(Sum.class));
        assertFixed("a captured Random", lines -> {
            Random random = new Random(42);
            return lines.filter(line -> random.nextBoolean());
        });
    }

    @Test
    void aReducerWithStateIsNotMultipliedToFitMemory() {
        Map<String, String> small = Map.of("rondo.slots", "2", "rondo.worker-memory", "32m");
        assertEquals(
                List.of(2, 1, 2),
                plan(30, small, lines -> lines.map(Words.class).reduce(Sum.class))
                        .tasks());
        Planned withState = plan(30, small, lines -> lines.map(Words.class).reduce(WithCleanup.class));
        assertEquals(
                new Planned(
                        List.of(1, 1),
                        List.of("it emits in cleanup, so it has one task"),
                        List.of(),
                        withState.report()),
                withState);
    }

    @Test
    void aReducerWithStateHasOneTaskUnlessTheProgramSetsANumber() {
        Planned planned = plan(150, slots(32), lines -> lines.map(Words.class).reduce(WithCleanup.class));
        assertEquals(List.of(3, 1), planned.tasks());
        assertTrue(planned.notices().get(0).contains("choose a number with .reducers(n)"), planned::toString);
        Planned chosen =
                plan(150, slots(32), lines -> lines.map(Words.class).reducers(4).reduce(WithCleanup.class));
        assertEquals(List.of(3, 4), chosen.tasks());
        assertEquals(List.of(), chosen.notices());
    }

    static final class SumWithSetup extends Sum {
        @Override
        public void setup(TaskContext context) {}
    }

    @Test
    void aReducerThatIsOnlySetUpHasTheTasksOfAStatelessOne() {
        assertEquals(
                plan(1100, slots(32), lines -> lines.map(Words.class).reduce(Sum.class))
                        .tasks()
                        .getLast(),
                plan(1100, slots(32), lines -> lines.map(Words.class).reduce(SumWithSetup.class))
                        .tasks()
                        .getLast());
    }

    static final class Ranks implements Mapper<String, Long, String, Long> {
        private long rank;

        @Override
        public void map(String word, Long count, Emitter<String, Long> out) {
            out.emit(word, ++rank);
        }
    }

    @Test
    void aSmallSortedResultReachesAStepWithStateInOneTask() {
        Planned planned = plan(
                150,
                slots(32),
                lines -> lines.map(Words.class)
                        .fold(Long::sum)
                        .sortedBy(count -> count)
                        .map(Ranks.class));
        assertEquals(List.of(3, 5, 1), planned.tasks());
        assertEquals(List.of(), planned.notices());
    }

    @Test
    void aStaticFormatGetsANoticeIfItsTasksMustTakeTurns() {
        List<String> notices =
                plan(150, slots(2), lines -> lines.map(SharesFormat.class)).notices();
        assertEquals(1, notices.size(), notices::toString);
        assertTrue(notices.get(0).contains("static field SharesFormat.YEAR, so a process runs one"), notices::toString);
        assertEquals(
                List.of(),
                plan(1, slots(2), lines -> lines.map(SharesFormat.class)).notices());
    }

    @Test
    void aSplitSizeThatEqualsTheDefaultCounts() {
        Map<String, String> given = Map.of("rondo.slots", "32", "rondo.split-size", "64m");
        assertEquals(
                List.of(3), plan(150, given, lines -> lines.map(Words.class)).tasks());
    }
}
