package io.rondo.minicluster.programs;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.RejectLimit;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.formats.Csv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Programs that could tell a batch from a stream, or a task from the whole job, give what a Java stream gives. */
@SuppressWarnings({"ReferenceEquality", "UnnecessaryLambda"}) // the habits under test
class OneMeaningTest {
    private static final int ROWS = 3000;
    private static final long SUM_OF_IDS = ROWS * (ROWS + 1L) / 2;
    private static final long VALID = ROWS - ROWS / 10;
    private static final Long MISSING = -1000L;
    private static final Matcher SCRATCH = Pattern.compile("t(\\d+)").matcher("");
    private static final Predicate<Hit> IS_VALID = hit -> hit != Hit.INVALID;
    private static final AtomicLong CALLS = new AtomicLong();

    @TempDir
    Path directory;

    record Row(long id, String text) {}

    record Hit(long id) {
        static final Hit INVALID = new Hit(1);

        static Hit of(Row row) {
            return row.id % 10 == 0 ? INVALID : new Hit(row.id);
        }

        Hit plus(Hit other) {
            return other == INVALID ? new Hit(id + 1) : new Hit(id + other.id);
        }

        boolean isValid() {
            return this != INVALID;
        }
    }

    record Word(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Word word && word.text.length() == text.length();
        }

        @Override
        public int hashCode() {
            return text.length();
        }
    }

    enum Last {
        SEEN;

        private final long[] id = new long[1];
    }

    static class Tally {
        long rows;

        long next() {
            return ++rows;
        }

        boolean isEven() {
            return next() % 2 == 0;
        }
    }

    static final class Numbering implements Function1<Row, Hit> {
        private static final long serialVersionUID = 1L;
        private long rows;

        @Override
        public Hit apply(Row row) {
            return new Hit(++rows);
        }
    }

    /** Its position starts anew with each text, and its count does not reach a result. */
    static final class Parser {
        private int at;
        long texts;
        private long last;

        long number(String text) {
            texts++;
            last = 0;
            for (at = 1; at < text.length(); at++) {
                last = 10 * last + text.charAt(at) - '0';
            }
            return last;
        }
    }

    static final class Locating implements Mapper<Long, Hit, Long, Hit> {
        private TaskContext context;

        @Override
        public void setup(TaskContext given) {
            context = given;
        }

        @Override
        public void map(Long key, Hit hit, Emitter<Long, Hit> out) {
            out.emit(key, context.input().endsWith("rows.csv") && context.inputOffset() == key ? hit : new Hit(0));
        }
    }

    static final class Remembering implements Mapper<Long, Row, Long, Row> {
        @Override
        public void map(Long key, Row row, Emitter<Long, Row> out) {
            SCRATCH.reset(row.text).matches();
            out.emit(key, row);
        }
    }

    private static long matched(Matcher matcher) {
        return Long.parseLong(matcher.group(1));
    }

    private static <V> Dataset<?, ?> counted(Dataset<?, V> values) {
        return values.aggregate(count(value -> 1));
    }

    private static Dataset<?, ?> added(Dataset<?, Hit> hits) {
        return hits.aggregate(sum(Hit::id));
    }

    enum Habit {
        CONSTANT(VALID),
        CONSTANT_IN_A_METHOD(VALID),
        CONSTANT_IN_A_STATIC_PREDICATE(VALID),
        CONSTANT_IN_A_CAPTURED_PREDICATE(VALID),
        CONSTANT_IN_AN_AGGREGATE(VALID),
        CONSTANT_AFTER_A_JOIN(VALID),
        CONSTANT_BOX(VALID),
        IDENTITY_SET(VALID),
        CAPTURED_SCRATCH(SUM_OF_IDS),
        STATIC_SCRATCH(SUM_OF_IDS),
        SCRATCH_OF_A_MAPPER(SUM_OF_IDS),
        SCRATCH_IN_AN_AGGREGATE(SUM_OF_IDS),
        SCRATCH_IN_AN_ENUM(SUM_OF_IDS),
        NUMBERING(SUM_OF_IDS),
        RUNNING_TOTAL(SUM_OF_IDS),
        NUMBERING_IN_A_FIELD(SUM_OF_IDS),
        CONSTANT_AROUND_A_COUNTER(VALID),
        NUMBERING_IN_A_METHOD(SUM_OF_IDS),
        NUMBERING_IN_A_CLASS(SUM_OF_IDS),
        NUMBERING_WITH_REJECTS(SUM_OF_IDS),
        NUMBERING_BEFORE_A_MAPPER(SUM_OF_IDS),
        NUMBERING_IN_A_JOIN(SUM_OF_IDS),
        NUMBERING_IN_A_JOIN_OF_GROUPS(SUM_OF_IDS),
        NUMBERING_IN_A_JOIN_OF_SORTED_GROUPS(SUM_OF_IDS),
        NUMBERING_IN_A_COGROUP(SUM_OF_IDS),
        NUMBERING_OF_GROUPS(SUM_OF_IDS),
        NUMBERING_OF_AGGREGATES(SUM_OF_IDS),
        NUMBERING_IN_A_WINDOW(SUM_OF_IDS),
        EVERY_SECOND_BY_A_METHOD(ROWS / 2 * (ROWS / 2 + 1L)),
        FIRST_OF_EACH(7);

        final long expected;

        Habit(long expected) {
            this.expected = expected;
        }
    }

    public static final class Habits implements Program {
        @Override
        public void define(Plan plan, Args args) {
            steps(Habit.valueOf(args.get(2)), plan.read(Csv.rows(args.get(0), Row.class)))
                    .write(Text.table(args.get(1)));
        }

        private static Dataset<?, ?> steps(Habit habit, Dataset<Long, Row> rows) {
            Matcher scratch = Pattern.compile("t(\\d+)").matcher("");
            Predicate<Hit> isValid = hit -> hit != Hit.INVALID;
            Set<Hit> invalid = Collections.newSetFromMap(new IdentityHashMap<>());
            invalid.add(Hit.INVALID);
            AtomicLong next = new AtomicLong();
            long[] total = {0};
            Tally tally = new Tally();
            Set<Long> seen = new HashSet<>();
            return switch (habit) {
                case CONSTANT -> counted(rows.map(Hit::of).filter(hit -> hit != Hit.INVALID));
                case CONSTANT_IN_A_METHOD ->
                    counted(rows.map(Hit::of).filter(hit -> hit.id > 0).filter(Hit::isValid));
                case CONSTANT_IN_A_STATIC_PREDICATE -> counted(rows.map(Hit::of).filter(hit -> IS_VALID.test(hit)));
                case CONSTANT_IN_A_CAPTURED_PREDICATE ->
                    counted(rows.map(Hit::of).filter(isValid::test));
                case CONSTANT_IN_AN_AGGREGATE ->
                    rows.map(Hit::of).aggregate(count(hit -> hit == Hit.INVALID ? null : hit));
                case CONSTANT_AFTER_A_JOIN ->
                    counted(rows.join(rows, Row::id, Row::id, (row, same) -> Hit.of(row))
                            .filter(Hit::isValid));
                case CONSTANT_BOX ->
                    counted(rows.map(row -> row.id % 10 == 0 ? MISSING : Long.valueOf(row.id))
                            .filter(id -> (Object) id != MISSING));
                case IDENTITY_SET -> counted(rows.map(Hit::of).filter(hit -> !invalid.contains(hit)));
                case CAPTURED_SCRATCH ->
                    added(rows.filter(row -> scratch.reset(row.text).matches()).map(row -> new Hit(matched(scratch))));
                case STATIC_SCRATCH ->
                    added(rows.filter(row -> SCRATCH.reset(row.text).matches())
                            .filter(row -> row.id > 0)
                            .map(row -> new Hit(matched(SCRATCH))));
                case SCRATCH_OF_A_MAPPER -> added(rows.map(Remembering.class).map(row -> new Hit(matched(SCRATCH))));
                case SCRATCH_IN_AN_AGGREGATE ->
                    rows.filter(row -> scratch.reset(row.text).matches()).aggregate(sum(row -> matched(scratch)));
                case SCRATCH_IN_AN_ENUM ->
                    added(rows.filter(row -> (Last.SEEN.id[0] = row.id) > 0).map(row -> new Hit(Last.SEEN.id[0])));
                case NUMBERING -> added(rows.map(row -> new Hit(next.incrementAndGet() == row.id ? row.id : 0)));
                case RUNNING_TOTAL ->
                    added(rows.map(row -> new Hit(total[0] += row.id)).top(1, Hit::id));
                case NUMBERING_IN_A_FIELD -> added(rows.map(row -> new Hit(++tally.rows == row.id ? row.id : 0)));
                case CONSTANT_AROUND_A_COUNTER ->
                    counted(rows.map(Hit::of)
                            .filter(hit -> next.incrementAndGet() > 0)
                            .filter(Hit::isValid));
                case NUMBERING_IN_A_METHOD -> added(rows.map(row -> new Hit(tally.next())));
                case NUMBERING_IN_A_CLASS -> added(rows.map(new Numbering()));
                case NUMBERING_WITH_REJECTS -> {
                    var both = rows.mapWithRejects(
                            row -> new Hit(++total[0]), RejectLimit.ofCount(5), NumberFormatException.class);
                    yield added(both.accepted()
                            .union(both.rejects().map(reject -> new Hit(0)).keyBy(Hit::id)));
                }
                case NUMBERING_BEFORE_A_MAPPER ->
                    added(rows.map(row -> new Hit(++total[0])).map(Locating.class));
                case NUMBERING_IN_A_JOIN ->
                    added(rows.join(rows, Row::id, Row::id, (row, same) -> new Hit(++total[0])));
                case NUMBERING_IN_A_JOIN_OF_GROUPS ->
                    added(rows.groupBy(Row::id).count().join(rows.keyBy(Row::id), (one, row) -> new Hit(++total[0])));
                case NUMBERING_IN_A_JOIN_OF_SORTED_GROUPS ->
                    added(rows.groupBy(Row::id)
                            .mapGroups(group -> 1L)
                            .leftJoin(rows.keyBy(Row::id), (left, right) -> new Hit(++total[0])));
                case NUMBERING_IN_A_COGROUP ->
                    added(rows.keyBy(Row::id).cogroup(rows.keyBy(Row::id), (left, right) -> new Hit(++total[0])));
                case NUMBERING_OF_GROUPS -> added(rows.groupBy(Row::id).mapGroups(group -> new Hit(++total[0])));
                case NUMBERING_OF_AGGREGATES ->
                    added(rows.groupBy(Row::id)
                            .aggregate(sum(Row::id), count(Row::id), (ids, all) -> new Hit(++total[0])));
                case NUMBERING_IN_A_WINDOW ->
                    added(rows.groupBy(row -> row.id % 7).sortedBy(Row::id).rank((row, place) -> new Hit(++total[0])));
                case EVERY_SECOND_BY_A_METHOD ->
                    added(rows.filter(row -> tally.isEven()).map(row -> new Hit(row.id)));
                case FIRST_OF_EACH -> counted(rows.map(row -> row.id % 7).filter(seen::add));
            };
        }
    }

    @BeforeEach
    void writeRows() throws IOException {
        StringBuilder text = new StringBuilder("id,text\n");
        LongStream.rangeClosed(1, ROWS).forEach(id -> text.append(id + ",t" + id + "\n"));
        Files.writeString(directory.resolve("rows.csv"), text);
    }

    private List<String> run(Class<? extends Program> program, Object choice, String splitSize) throws Exception {
        TestJob job = TestJob.of(program, directory.resolve("rows.csv"), directory.resolve("out"), choice)
                .setting("rondo.split-size", splitSize)
                .setting("rondo.fail-on-warning", program == Habits.class && choice != Habit.STATIC_SCRATCH)
                .reducers(3);
        return LocalJobRunner.run(job)
                .text("main")
                .lines()
                .map(line -> line.substring(line.indexOf('\t') + 1))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void aHabitMeansWhatItMeansInAStream(Habit habit) throws Exception {
        assertEquals(List.of("" + habit.expected), run(Habits.class, habit, "1m"), "in one task");
        assertEquals(List.of("" + habit.expected), run(Habits.class, habit, "8k"), "in several");
    }

    /** Writes the rows' numbers, into as many files as it has tasks. */
    public static final class Counters implements Program {
        private static long rows;

        private static long next() {
            return ++rows;
        }

        @Override
        public void define(Plan plan, Args args) {
            Parser parser = new Parser();
            Function1<Row, Long> number = switch (args.get(2)) {
                case "static object" -> row -> CALLS.incrementAndGet();
                case "static field" -> row -> ++rows;
                case "static method" -> row -> next();
                case "statistics" ->
                    row -> {
                        next();
                        return row.id;
                    };
                default -> row -> parser.number(row.text);
            };
            plan.read(Csv.rows(args.get(0), Row.class)).map(number).write(Text.values(args.get(1)));
        }
    }

    /** The local runner's tasks take turns, so a static counter would be right there in several too. */
    @ParameterizedTest
    @CsvSource({"static object,true", "static field,true", "static method,true", "statistics,false", "scratch,false"})
    void onlyACountThatReachesTheResultNeedsOneTask(String counter, boolean inOneTask) throws Exception {
        TestJob job = TestJob.of(Counters.class, directory.resolve("rows.csv"), directory.resolve("out"), counter)
                .setting("rondo.split-size", "8k");
        assertEquals(inOneTask, LocalJobRunner.run(job).files().get("main").size() == 1);
    }

    @Test
    void aRankAsksForEachOrderOnce() throws Exception {
        CALLS.set(0);
        List<String> ranks = run(Sorts.class, "ranks", "8k");
        assertEquals(ROWS, CALLS.get());
        assertEquals(Set.of("1", "1001"), Set.copyOf(ranks));
    }

    @Test
    void aRankBeginsAgainInEachPartOfAGroup() throws Exception {
        assertEquals(List.of("1", "1", "3", "3", "1", "2", "2", "2"), run(Sorts.class, "ranks of parts", "1m"));
    }

    public static final class Sorts implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Row> rows = plan.read(Csv.rows(args.get(0), Row.class));
            Dataset<Long, Hit> sorted = switch (args.get(2)) {
                case "calls" ->
                    rows.map(row -> {
                                CALLS.incrementAndGet();
                                return new Hit(row.id);
                            })
                            .sortedBy(Hit::id);
                case "compares what it captures" -> {
                    Hit none = new Hit(0);
                    yield rows.map(row -> row.id % 3 == 0 ? none : new Hit(row.id))
                            .sortedBy(Hit::id)
                            .filter(hit -> hit != none);
                }
                case "ranks" ->
                    rows.groupBy(row -> row.id > 2000 ? 1L : 0L)
                            .sortedBy(row -> {
                                CALLS.incrementAndGet();
                                return row.id > 1000;
                            })
                            .rank((row, place) -> new Hit(place));
                case "ranks of parts" ->
                    rows.filter(row -> row.id < 9)
                            .groupBy(row -> 0L)
                            .sortedBy(row -> row.id / 3)
                            .splitWhen((row, next) -> next.id == 5)
                            .rank((row, place) -> new Hit(place));
                case "own equals" ->
                    rows.map(row -> new Word(row.text))
                            .distinct()
                            .map(word -> new Hit(0))
                            .keyBy(Hit::id);
                case "folds" -> rows.map(Hit::of).groupBy(hit -> 0L).fold(Hit::plus);
                case "compares" -> rows.map(Hit::of).sortedBy(Hit::id).filter(Hit::isValid);
                default ->
                    rows.map(Hit::of).filter(Hit::isValid).sortedBy(Hit::id).filter(Hit::isValid);
            };
            sorted.map(Hit::id).write(Text.table(args.get(1)));
        }
    }

    @Test
    void aStepThatLeavesATraceIsNotRunForASample() throws Exception {
        CALLS.set(0);
        assertEquals(
                LongStream.rangeClosed(1, ROWS).mapToObj(Long::toString).toList(), run(Sorts.class, "calls", "8k"));
        assertEquals(ROWS, CALLS.get());
    }

    @Test
    void aComparisonThatMayBeAShortcutGetsAWarning() throws Exception {
        long invalid = ROWS - VALID;
        long sum = SUM_OF_IDS - 10 * invalid * (invalid + 1) / 2 + invalid;
        assertEquals(List.of("" + sum), run(Sorts.class, "folds", "8k"));
        TestJob strict = TestJob.of(Sorts.class, directory.resolve("rows.csv"), directory.resolve("out"), "folds")
                .setting("rondo.fail-on-warning", true);
        String warning =
                assertThrows(Exception.class, () -> LocalJobRunner.run(strict)).getMessage();
        assertTrue(warning.contains("Hit.INVALID.equals"), warning);
    }

    @Test
    void aKeyWithItsOwnEqualsIsRefusedWithItsLine() {
        String refusal = assertThrows(Exception.class, () -> run(Sorts.class, "own equals", "1m"))
                .getMessage();
        assertTrue(refusal.matches("(?s).*Word cannot be a key.* The step is at OneMeaningTest.java:\\d+\\."), refusal);
    }

    @Test
    void aConstantThatAShuffleHasCopiedCannotBeCompared() throws Exception {
        String refusal = assertThrows(Exception.class, () -> run(Sorts.class, "compares", "1m"))
                .getMessage();
        assertTrue(
                refusal.matches("(?s).*filter at OneMeaningTest.java:\\d+ compares .*Hit.INVALID.equals.*"), refusal);
        String captured = assertThrows(Exception.class, () -> run(Sorts.class, "compares what it captures", "1m"))
                .getMessage();
        assertTrue(captured.contains("with a captured Hit by == or !="), captured);
        assertEquals(VALID, run(Sorts.class, "drops it before", "1m").size());
    }
}
