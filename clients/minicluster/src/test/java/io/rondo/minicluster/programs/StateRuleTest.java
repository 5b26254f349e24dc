package io.rondo.minicluster.programs;

import static io.rondo.api.Aggregates.count;
import static io.rondo.api.Aggregates.sum;
import static java.nio.charset.StandardCharsets.UTF_8;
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
import io.rondo.api.Reducer;
import io.rondo.api.TaskContext;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.formats.Csv;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The declarations, refusals and notices about state. All jobs here fail on a warning. */
class StateRuleTest {
    private static final Logger LOG = Logger.getLogger("rows");
    private static final StringBuilder SCRATCH = new StringBuilder();
    private static final int ROWS = 3000;
    private static final List<Long> IDS =
            LongStream.rangeClosed(1, ROWS).boxed().toList();

    @TempDir
    Path directory;

    record Row(long id, long key) {}

    static final class Strokes {
        private final StringBuilder strokes = new StringBuilder();

        long next() {
            return strokes.append('|').length();
        }
    }

    static final class Parser {
        long id;

        boolean parse(Row row) {
            if (row.id < 0) {
                return false;
            }
            id = row.id;
            return true;
        }
    }

    static final class CountingMapper implements Mapper<Long, Row, Long, Long> {
        private long rows;

        @Override
        public void map(Long key, Row row, Emitter<Long, Long> out) {
            out.emit(key, ++rows);
        }
    }

    static final class CountingReducer implements Reducer<Long, Row, Long, Long> {
        private long groups;

        @Override
        public void reduce(Long key, Iterable<Row> rows, Emitter<Long, Long> out) {
            out.emit(key, ++groups);
        }
    }

    public static final class Steps implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<?, ?> step = step(args.get(2), plan, plan.read(Csv.rows(args.get(0), Row.class)));
            Dataset<?, ?> declared = switch (args.get(3)) {
                case "sequential" -> step.sequential();
                case "perTask" -> step.perTask();
                case "both" -> step.perTask().sequential();
                default -> step;
            };
            declared.write(Text.values(args.get(1)));
        }

        @SuppressWarnings("unchecked")
        private static Dataset<?, ?> step(String name, Plan plan, Dataset<Long, Row> rows) {
            Strokes strokes = new Strokes();
            Parser parser = new Parser();
            Set<Long> seen = new HashSet<>();
            long[] variable = {0};
            return switch (name) {
                case "map" -> rows.map(row -> strokes.next());
                case "filter" -> rows.map(Row::id).filter(id -> strokes.next() == id);
                case "flatMap" -> rows.flatMap(row -> List.of(strokes.next()), Long.class);
                case "sorted" -> rows.sortedBy(Row::id).map(row -> strokes.next() == row.id ? row.id : 0);
                case "join" -> rows.join(rows, Row::id, Row::id, (row, same) -> strokes.next());
                case "key" -> rows.join(rows, row -> strokes.next(), Row::id, (row, other) -> other.id);
                case "mapGroups" -> rows.groupBy(Row::id).mapGroups(group -> strokes.next());
                case "rank" -> rows.groupBy(Row::key).sortedBy(Row::id).rank((row, place) -> strokes.next());
                case "rowNumber" -> rows.rowNumber((row, number) -> strokes.next() == number ? number : 0L);
                case "results" ->
                    rows.groupBy(Row::id).aggregate(sum(Row::id), count(Row::id), (sum, count) -> strokes.next());
                case "emitting" -> rows.map((key, row, out) -> out.emit(key, strokes.next()), Long.class, Long.class);
                case "check" -> rows.map(Row::id).check("few", id -> strokes.next() <= id);
                case "mapper" -> rows.map(CountingMapper.class);
                case "mapper object" -> rows.map(new CountingMapper(), Long.class, Long.class);
                case "reducer" -> rows.keyBy(Row::id).reduce(CountingReducer.class);
                case "sum" -> rows.aggregate(sum(row -> strokes.next()));
                case "resized" ->
                    rows.map(Row::id)
                            .keyBy(id -> id)
                            .fold((one, other) -> strokes.next())
                            .perTask()
                            .sorted();
                case "concurrent" -> rows.mapConcurrent(2, Row::id);
                case "concurrent scratch" ->
                    rows.mapConcurrent(2, row -> {
                        SCRATCH.setLength(0);
                        return SCRATCH.append(row.id).toString();
                    });
                case "no codec" ->
                    rows.map(row -> (LongSupplier) row::id)
                            .map(id -> strokes.next() == id.getAsLong() ? id.getAsLong() : 0L);
                case "files of a union" ->
                    rows.union(rows)
                            .map(row -> strokes.next())
                            .map(number -> TaskContext.current().input());
                case "two inputs" -> rows.map(row -> ++variable[0]).union(rows.map(row -> ++variable[0]));
                case "parser" -> rows.filter(parser::parse).map(row -> parser.id);
                case "wrapped" -> {
                    Predicate<Long> isNew = id -> seen.add(id);
                    Predicate<Long> isOld = id -> seen.contains(id);
                    yield rows.map(Row::id)
                            .filter(id -> isNew.test(id))
                            .filter(id -> isOld.test(id))
                            .perTask();
                }
                case "counter" -> {
                    var counter = plan.counter("rows", "all");
                    yield rows.map(row -> {
                        counter.add(1);
                        seen.add(row.key);
                        return row.id;
                    });
                }
                case "first of each key" -> {
                    Map<Long, Long> first = new HashMap<>();
                    yield rows.map(row -> first.computeIfAbsent(row.key, key -> row.id));
                }
                case "heading" ->
                    rows.filter(row -> {
                                if (row.id == 1) {
                                    variable[0] = row.id;
                                    return false;
                                }
                                return true;
                            })
                            .map(row -> variable[0]);
                case "logged" ->
                    rows.map(Row::key).filter(key -> {
                        if (!seen.add(key)) {
                            LOG.fine("again");
                            return false;
                        }
                        return true;
                    });
                case "limit" ->
                    rows.map(row -> {
                        if (++variable[0] > ROWS) {
                            LOG.fine("too many");
                            throw new IllegalStateException();
                        }
                        return row.id;
                    });
                case "one message" ->
                    rows.map(row -> {
                        if (seen.add(row.key) && LOG.isLoggable(Level.FINE)) {
                            LOG.severe(row + " in " + Thread.currentThread().getName());
                        }
                        return row.id;
                    });
                case "unreadable" ->
                    rows.map(Row::id).filter((Function1<Long, Boolean>) Proxy.newProxyInstance(
                            Steps.class.getClassLoader(),
                            new Class<?>[] {Function1.class},
                            (proxy, method, given) ->
                                    method.getName().equals("hashCode") ? (Object) 0 : (Object) true));
                default -> rows;
            };
        }
    }

    @BeforeEach
    void writeRows() throws IOException {
        StringBuilder text = new StringBuilder("id,key\n");
        IDS.forEach(id -> text.append(id + "," + id % 3 + "\n"));
        Files.writeString(directory.resolve("rows.csv"), text);
    }

    private List<Long> run(String step, String declaration, String splitSize) throws Exception {
        TestJob job = TestJob.of(
                        Steps.class, directory.resolve("rows.csv"), directory.resolve("out"), step, declaration)
                .setting("rondo.split-size", splitSize)
                .setting("rondo.fail-on-warning", true)
                .reducers(3);
        return LocalJobRunner.run(job)
                .text("main")
                .lines()
                .map(Long::valueOf)
                .sorted()
                .toList();
    }

    private void assertFails(String step, String declaration, String pattern) {
        String message = assertThrows(Exception.class, () -> run(step, declaration, "1m"))
                .getMessage();
        assertTrue(message.matches("(?s).*" + pattern + ".*"), message);
    }

    private String notices(String step, String declaration, String splitSize) throws Exception {
        PrintStream before = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            run(step, declaration, splitSize);
        } finally {
            System.setErr(before);
        }
        return printed.toString(UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "map",
                "filter",
                "flatMap",
                "sorted",
                "join",
                "key",
                "mapGroups",
                "rank",
                "rowNumber",
                "results",
                "emitting",
                "check",
                "no codec"
            })
    void stateInAFunctionSeesAllRecordsInTheirOrder(String step) throws Exception {
        assertEquals(IDS, run(step, "none", "8k"));
        assertEquals(IDS, run(step, "sequential", "8k"));
        run(step, "perTask", "8k");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mapper", "mapper object", "reducer"})
    void theFieldsOfAMapperOrReducerAreCutOnlyIfDeclared(String step) throws Exception {
        assertEquals(IDS, run(step, "none", "8k"));
        assertTrue(Set.copyOf(run(step, "perTask", "8k")).size() < ROWS);
        assertEquals(IDS, run(step, "sequential", "8k"));
    }

    @Test
    void aFunctionWithStateIsSequentialUnlessDeclared() throws Exception {
        assertEquals(List.of(0L, 1L, 2L), run("logged", "none", "8k"));
        assertTrue(run("logged", "perTask", "8k").size() > 3);
        assertEquals(Set.of(1L), Set.copyOf(run("heading", "none", "8k")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"parser", "counter", "resized", "one message"})
    void harmlessOrDeclaredStateIsNotMentioned(String step) throws Exception {
        assertEquals("", notices(step, "none", "8k"));
    }

    @ParameterizedTest
    @CsvSource({
        "two inputs,none,changes in another task.*--accept state-across-tasks",
        "sum,none,Move the state into a map.*--accept state-across-tasks",
        "sum,sequential,Move the state into a map",
        "read,sequential,cannot apply to read.*StateRuleTest.java",
        "read,perTask,cannot apply to read",
        "concurrent scratch,none,StateRuleTest.SCRATCH on several threads at once",
        "files of a union,none,stood in its file.*--accept files-lost",
        "concurrent,sequential,cannot apply to mapConcurrent",
        "map,both,both sequential and perTask"
    })
    void whatOneTaskCannotMendIsSaid(String step, String declaration, String pattern) {
        assertFails(step, declaration, pattern);
    }

    /** Kotlin wraps each of its lambdas in this way. */
    @Test
    void aLambdaWithinALambdaIsToldFromOthersOfItsType() throws Exception {
        assertTrue(notices("wrapped", "none", "8k").contains(" depends on a captured Set, so one task"));
    }

    @Test
    void noticesFailNoJob() throws Exception {
        assertTrue(notices("logged", "none", "8k").contains("one task takes all its input"));
        assertEquals("", notices("logged", "none", "1m"));
        assertTrue(notices("mapper", "none", "8k")
                .matches("(?s).*CountingMapper.rows, so each task reads one whole file.*perTask.*"));
        assertTrue(notices("reducer", "none", "8k")
                .matches("(?s).*CountingReducer.groups, so it has one task.*reducers\\(n\\).*"));
        assertTrue(notices("first of each key", "none", "8k").contains("may depend on a captured Map"));
        assertTrue(notices("limit", "none", "8k").contains("one task takes all its input"));
        assertTrue(notices("unreadable", "none", "1m").contains("was not checked for state"));
        assertEquals("", notices("unreadable", "perTask", "1m"));
    }
}
