package io.rondo.tests.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Function1;
import io.rondo.api.Lookup;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.engine.planned.analysis.CopiedComponents;
import io.rondo.engine.planned.analysis.NeededComponents;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.Call;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.graph.Step;
import io.rondo.formats.Json;
import io.rondo.formats.table.Row;
import io.rondo.formats.table.Rows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neighbouring projections of {@link Rows} run as one step, and mean what they mean apart. */
class MergedProjectionsTest {
    private static final List<String> THRESHOLDS = List.of("0", "1g");
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    private static volatile BiFunction<Plan, Rows, Rows> steps;

    @TempDir
    Path directory;

    public static final class Steps implements Program {
        @Override
        public void define(Plan plan, Args args) {
            steps.apply(plan, Rows.read(plan, args.get(0))).write(Json.rows(args.get(1)));
        }
    }

    @BeforeEach
    void writeInput() throws IOException {
        Files.writeString(directory.resolve("in"), "id,town,note\n1,Oslo,x\n2,Bern,\n");
    }

    private List<String> run(String threshold, BiFunction<Plan, Rows, Rows> program) throws Exception {
        steps = program;
        CALLS.clear();
        return LocalJobRunner.run(TestJob.of(Steps.class, directory.resolve("in"), directory.resolve("out"))
                        .setting("rondo.batch-threshold", threshold)
                        .setting("rondo.accept", "state-across-tasks") // one task reads the file
                        .overwriting())
                .text("main")
                .replace("\"", "")
                .lines()
                .sorted()
                .toList();
    }

    private void assertRows(BiFunction<Plan, Rows, Rows> program, String... expected) throws Exception {
        for (String threshold : THRESHOLDS) {
            assertEquals(List.of(expected), run(threshold, program));
        }
    }

    private List<String> arguments() {
        return List.of(directory.resolve("in").toString(), "out");
    }

    private JobPlan submitted(BiFunction<Plan, Rows, Rows> program) {
        steps = program;
        return Plans.defineWithLines(new Steps(), arguments(), Map.of());
    }

    private static List<Step> maps(JobPlan plan) {
        return plan.neededSteps().stream()
                .filter(step -> step.form() instanceof Form.MapValue)
                .toList();
    }

    private static Rows counted(Rows rows, int columns) {
        Rows wider = rows;
        for (int i = 0; i < columns; i++) {
            String before = i == 0 ? "id" : "x" + (i - 1);
            wider = wider.withColumn("x" + i, Long.class, row -> row.get(before, Long.class) + 1);
        }
        return wider;
    }

    /** A filter keeps its neighbours apart. */
    private static Rows chained(Rows rows, List<UnaryOperator<Rows>> chain, boolean apart) {
        Rows last = rows;
        for (UnaryOperator<Rows> step : chain) {
            last = step.apply(apart ? last.filter(row -> true) : last);
        }
        return last;
    }

    @Test
    void aLoopIsOneStepWithOneClassOfRows() throws Exception {
        BiFunction<Plan, Rows, Rows> program =
                (plan, rows) -> counted(rows, 300).select("town", "x0", "x299");
        JobPlan plan = submitted(program);
        assertEquals(1, maps(plan).size());
        assertEquals(
                2,
                plan.steps().stream()
                        .map(step -> step.types().valueClass())
                        .distinct()
                        .count());
        assertRows(program, "{town:Bern,x0:3,x299:302}", "{town:Oslo,x0:2,x299:301}");
    }

    @Test
    void aResultMayBeWiderThanARecordButNotThanARow() throws Exception {
        for (String threshold : THRESHOLDS) {
            assertTrue(run(threshold, (plan, rows) -> counted(rows, 260)).get(0).endsWith(",x259:261}"));
        }
        String message = assertThrows(
                        Exception.class,
                        () -> submitted((plan, rows) -> counted(rows, 998).select("id")))
                .getMessage();
        assertTrue(message.contains("columns, not 1001"), message);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void aChainGivesTheRowsOfItsStepsApart(int seed) throws Exception {
        Files.writeString(directory.resolve("in"), """
                {"id":1,"net":2.5,"any":2,"at":{"town":"Oslo","codes":[7]},"tags":[{"a":1}],"day":"2024-01-02"}
                {"id":2,"net":null,"any":"b","at":null,"tags":[],"day":null}
                """);
        List<UnaryOperator<Rows>> chain = IntStream.range(0, 4 * seed)
                .mapToObj(step -> randomStep(100 * seed + step))
                .toList();
        assertEquals(
                1, maps(submitted((plan, rows) -> chained(rows, chain, false))).size());
        assertRows(
                (plan, rows) -> chained(rows, chain, false),
                run("1g", (plan, rows) -> chained(rows, chain, true)).toArray(String[]::new));
    }

    private static UnaryOperator<Rows> randomStep(int number) {
        return rows -> {
            Random random = new Random(number * 7919L);
            List<String> names = rows.schema().names();
            int position = random.nextInt(names.size());
            String column = names.get(position);
            String name = "c" + number;
            return switch (random.nextInt(7)) {
                case 0 -> rows.withColumn(name, String.class, row -> row.get(column) + "+");
                case 1 -> rows.withColumn(column, Integer.class, row -> ("" + row.get(position)).length());
                case 2 -> rows.rename(column, name);
                case 3 -> names.size() > 2 ? rows.drop(column) : rows;
                case 4 -> rows.select(names.reversed().toArray(String[]::new));
                case 5 -> rows.conform(rows.schema().with(column, String.class).with(name, Long.class));
                default ->
                    rows.withColumn(
                            name, String.class, row -> "" + row.schema().names().size());
            };
        };
    }

    @Test
    @SuppressWarnings("unchecked")
    void aFailureIsThatOfTheStepAloneEvenIfItsColumnIsDropped() {
        Function1<Row, ?> text = row -> "text";
        Map<String, UnaryOperator<Rows>> failing = Map.of(
                "does not fit", rows -> rows.conform(rows.schema().with("town", LocalDate.class)),
                "no column x1", rows -> rows.withColumn("y", Long.class, row -> row.get("x1", Long.class)),
                "Long, not String", rows -> rows.withColumn("y", String.class, row -> row.get("x0", String.class)),
                "out of range: 4", rows -> rows.withColumn("y", String.class, row -> "" + row.get(4)),
                "by zero", rows -> rows.withColumn("y", Long.class, row -> 1 / (row.get("x0", Long.class) - 3)),
                "ClassCastException", rows -> rows.withColumn("y", Long.class, (Function1<Row, Long>) text));
        failing.forEach((problem, step) -> {
            List<UnaryOperator<Rows>> chain = List.of(rows -> counted(rows, 1), step, rows -> rows.select("id"));
            for (String threshold : THRESHOLDS) {
                String merged = failure(threshold, chain, false);
                assertTrue(merged.contains(problem), merged);
                assertEquals(failure(threshold, chain, true), merged);
            }
        });
    }

    private String failure(String threshold, List<UnaryOperator<Rows>> chain, boolean apart) {
        return assertThrows(Exception.class, () -> run(threshold, (plan, rows) -> chained(rows, chain, apart)))
                .getMessage();
    }

    private static Rows noted(Rows rows, int from, int to) {
        Rows wider = rows;
        for (int i = from; i < to; i++) {
            int step = i;
            wider = wider.withColumn("noted", Boolean.class, row -> CALLS.add(row.get("id") + ":" + step));
        }
        return wider;
    }

    @Test
    void eachFunctionRunsOnceAndInOrderThoughABranchTakesRowsFromTheMiddle() throws Exception {
        BiFunction<Plan, Rows, Rows> program = (plan, rows) -> {
            Rows middle = noted(rows, 0, 20);
            noted(middle, 20, 40).select("id").write(Json.rows(directory + "/more"));
            return middle;
        };
        assertEquals(2, maps(submitted(program)).size());
        List<String> expected = new ArrayList<>();
        IntStream.range(0, 80).forEach(call -> expected.add((1 + call / 40) + ":" + call % 40));
        for (String threshold : THRESHOLDS) {
            assertEquals(2, run(threshold, program).size());
            assertEquals(expected, CALLS);
        }
    }

    @Test
    void aFunctionThatCouldTellGetsARowOfItsSchemasClass() throws Exception {
        assertRows(
                (plan, rows) -> counted(rows.select("id"), 1)
                        .withColumn("a", String.class, row -> row.toString())
                        .withColumn("b", Boolean.class, row -> row.schema().rowClass() == row.getClass())
                        .select("a", "b"),
                "{a:Row[id=1, x0=2],b:true}",
                "{a:Row[id=2, x0=3],b:true}");
    }

    @Test
    void aFunctionInALongChainAsksALookup() throws Exception {
        assertRows(
                (plan, rows) -> {
                    Lookup<Long, String> towns = rows.dataset()
                            .keyBy(row -> row.get("id", Long.class) + 1)
                            .map(row -> row.get("town", String.class))
                            .lookup();
                    Rows asking = counted(rows, 10)
                            .withColumn("town", String.class, row -> towns.get(row.get("x0", Long.class)) + "!");
                    return counted(asking, 10).select("town");
                },
                "{town:Bern!}",
                "{town:Oslo!}");
    }

    @Test
    void columnsThatNoFunctionReadsAreLeftOutOrPassAsColumns() {
        JobPlan plan = submitted((any, rows) -> rows.rename("town", "city")
                .withColumn(
                        "size",
                        Integer.class,
                        row -> row.get("city", String.class).length())
                .withColumn("note", Integer.class, row -> row.get("size", Integer.class) + 1)
                .withColumn("twice", Integer.class, row -> 2 * row.get("note", Integer.class)));
        assertEquals("{0, 1}", NeededComponents.of(plan).after(0).toString());
        Step step = maps(plan).get(0);
        var copied = CopiedComponents.of(
                        ((Form.MapValue) step.form()).function(),
                        List.of(plan.input(step, 0).types().valueClass()),
                        step.types().valueClass(),
                        -1)
                .orElseThrow();
        assertEquals("[{1}]", copied.read().toString());
        assertEquals("{2, 3, 4}", copied.computed().toString());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 20})
    void stateIsSeenAndStaysApartInAShortChain(int neighbours) throws Exception {
        BiFunction<Plan, Rows, Rows> program = (plan, rows) -> {
            AtomicLong count = new AtomicLong();
            Rows numbered = counted(rows, neighbours).withColumn("n", Long.class, row -> count.incrementAndGet());
            return counted(numbered, neighbours).select("id", "n");
        };
        JobPlan plan = submitted(program);
        assertEquals(
                neighbours == 2 ? List.of(false, true, false) : List.of(true),
                maps(plan).stream()
                        .map(step -> new PlanEffects(plan).of(step).changesSharedState())
                        .toList());
        assertRows(program, "{id:1,n:1}", "{id:2,n:2}");
    }

    @Test
    void aMergedStepShowsEachLineOnce() {
        Step step = maps(submitted((plan, rows) -> counted(rows, 3).drop("id"))).get(0);
        assertEquals(
                List.of("MergedProjectionsTest.java", "MergedProjectionsTest.java"),
                step.calls().stream().map(Call::file).toList());
    }

    @Test
    void tasksMergeWhatTheSubmitterHasMerged() {
        JobPlan plan = submitted((any, rows) -> counted(rows, 3));
        assertEquals(
                plan.fingerprint(),
                Plans.define(new Steps(), arguments(), plan.fixed()).fingerprint());
        assertEquals(3, maps(Plans.define(new Steps(), arguments())).size());
    }
}
