package io.rondo.tests.tables;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.engine.planned.analysis.CopiedComponents;
import io.rondo.engine.planned.analysis.NeededComponents;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.Form;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.formats.Json;
import io.rondo.formats.table.Rows;
import io.rondo.formats.table.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs on rows whose columns are found at submission, row by row and in batches. */
class RowsTest {
    record Sale(int id, String town, double net) {}

    record Address(String town, List<Integer> codes) {}

    record Customer(long id, Address address, Map<String, Double> limits) {}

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
        input("id,town,net,a.b/c\n1,Oslo,2.5,x\n2,Bern,4.0,\n");
    }

    private void input(String text) throws IOException {
        Files.writeString(directory.resolve("in"), text);
    }

    private List<String> run(String threshold, BiFunction<Plan, Rows, Rows> program) throws Exception {
        steps = program;
        return LocalJobRunner.run(TestJob.of(Steps.class, directory.resolve("in"), directory.resolve("out"))
                        .setting("rondo.batch-threshold", threshold)
                        .overwriting())
                .text("main")
                .replace("\"", "")
                .lines()
                .sorted()
                .toList();
    }

    private void assertRows(BiFunction<Plan, Rows, Rows> program, String... expected) throws Exception {
        assertEquals(List.of(expected), run("0", program));
        assertEquals(List.of(expected), run("1g", program));
    }

    public static final class Events implements Program {
        record Event(long id, Map<String, Object> map, List<Object> list, Object any) {}

        @Override
        public void define(Plan plan, Args args) {
            plan.read(Json.rows(args.get(0), Event.class))
                    .keyBy(Event::id)
                    .sorted()
                    .write(Json.rows(args.get(1)));
        }
    }

    private String json(Class<? extends Program> program, String threshold) throws Exception {
        return LocalJobRunner.run(TestJob.of(program, directory.resolve("in"), directory.resolve("out"))
                        .setting("rondo.batch-threshold", threshold)
                        .overwriting())
                .text("main");
    }

    @Test
    void freeFormJsonPassesAShuffleUnchanged() throws Exception {
        String events = """
                {"id":1,"map":{"z":1.50,"y":null,"a":{"q":[1e3,-0],"b":"2"}},"list":[2,"2",null],"any":{"b":1,"a":2}}
                {"id":2,"map":{},"list":[[]],"any":1e3}
                {"id":3,"map":null,"list":null,"any":null}
                """;
        input(events);
        assertEquals(events, json(Events.class, "0"));
        assertEquals(events, json(Events.class, "1g"));
    }

    @Test
    void aMemberOfSeveralKindsStaysJson() throws Exception {
        String rows = """
                {"any":2,"scalar":2,"inner":{"v":[1,"1"]},"wide":1e400,"map":{}}
                {"any":"2","scalar":"2","inner":{"v":[true]},"wide":1,"map":{}}
                {"any":[2],"scalar":true,"inner":null,"wide":2,"map":{}}
                {"any":{"a":2.0},"scalar":"a\\n","inner":null,"wide":3,"map":{"k":2,"l":"2"}}
                """;
        input(rows);
        steps = (plan, all) -> Rows.read(plan, directory.resolve("in").toString(), "", 3);
        assertEquals(rows, json(Steps.class, "0"));
        assertEquals(rows, json(Steps.class, "1g"));
    }

    @Test
    void aKindOrAMemberThatTheSampleLacksAsksForALargerOne() throws Exception {
        for (String pair : List.of("2 \"2\"", "\"2\" 2", "true \"true\"", "\"a\" {}", "[\"a\"] [1]", "1 1,\"w\":1")) {
            input("{\"v\":%s}\n{\"v\":%s}\n".formatted((Object[]) pair.split(" ", 2)));
            steps = (plan, all) -> Rows.read(plan, directory.resolve("in").toString(), "", 1);
            String message = assertThrows(Exception.class, () -> json(Steps.class, "0"), pair)
                    .getMessage();
            assertTrue(message.contains("Take a larger sample, as with Rows.read("), message);
            steps = (plan, all) -> Rows.read(plan, directory.resolve("in").toString(), "", 1_000_000);
            assertTrue(json(Steps.class, "0").endsWith("{\"v\":" + pair.split(" ", 2)[1] + "}\n"), pair);
        }
    }

    @Test
    void aMemberWithoutAValueInTheSampleIsText() throws Exception {
        input("{\"v\":null,\"w\":[]}\n{\"v\":2,\"w\":[3,\"a\"]}\n");
        steps = (plan, all) -> Rows.read(plan, directory.resolve("in").toString(), "", 1);
        assertEquals("{\"v\":null,\"w\":[]}\n{\"v\":\"2\",\"w\":[\"3\",\"a\"]}\n", json(Steps.class, "0"));
    }

    @Test
    void aDocumentIsDecodedForAnotherType() throws Exception {
        record Counted(Long v) {}
        input("{\"v\":2}\n{\"v\":\"2\"}\n");
        String plain = Files.writeString(directory.resolve("plain.jsonl"), "{\"v\":\"A\"}\n")
                .toString();
        assertRows((plan, all) -> Rows.read(plan, plain).union(all), "{v:2}", "{v:2}", "{v:A}");
        assertRows((plan, all) -> Rows.of(all.as(Counted.class)), "{v:2}", "{v:2}");
    }

    @Test
    void aLaterFileWithAFurtherArrayNeedsThePath() throws Exception {
        Path pages = Files.createDirectory(directory.resolve("pages"));
        Files.writeString(pages.resolve("1.json"), "{\"data\":[{\"n\":1},{\"n\":2}]}");
        Files.writeString(pages.resolve("2.json"), "{\"data\":[{\"n\":3}],\"errors\":[]}");
        for (int sample : new int[] {1, 100}) {
            steps = (plan, all) -> Rows.read(plan, pages.toString(), "", sample);
            String message =
                    assertThrows(Exception.class, () -> json(Steps.class, "0")).getMessage();
            assertTrue(message.contains("--json-path data or --json-path errors"), message);
            assertRows((plan, all) -> Rows.read(plan, pages.toString(), "data", sample), "{n:1}", "{n:2}", "{n:3}");
        }
    }

    @Test
    void stepsChangeSomeColumnsAndKeepTheRest() throws Exception {
        assertRows(
                (plan, rows) -> rows.filter(row -> row.get("town").equals("Oslo"))
                        .withColumn(
                                "gross",
                                Double.class,
                                row -> row.get("net", Number.class).doubleValue() * 2)
                        .withColumn("id", String.class, row -> "no. " + row.get("id"))
                        .rename("town", "the city")
                        .drop("net"),
                "{id:no. 1,the city:Oslo,a.b/c:x,gross:5.0}");
    }

    @Test
    void aFunctionGetsTheColumnsWhoseNamesItComputes() throws Exception {
        assertRows(
                (plan, rows) -> rows.withColumn(
                                "x",
                                String.class,
                                row -> "" + row.get(row.get("id", Number.class).intValue() == 1 ? "town" : "net"))
                        .select("x"),
                "{x:4.0}",
                "{x:Oslo}");
        assertRows(
                (plan, rows) -> rows.withColumn("x", String.class, row -> "" + row.get(1) + row.get("a.b/c"))
                        .select("x"),
                "{x:Bernnull}",
                "{x:Oslox}");
    }

    @Test
    void columnsThatNoFunctionReadsPassAsColumns() {
        steps = (plan, rows) -> rows.drop("net")
                .withColumn(
                        "length",
                        Integer.class,
                        row -> row.get("town", String.class).length());
        JobPlan plan = Plans.define(new Steps(), List.of(directory.resolve("in").toString(), "out"));
        assertEquals("{0, 1, 3}", NeededComponents.of(plan).after(0).toString());
        var step = plan.steps().get(2);
        var copied = CopiedComponents.of(
                        ((Form.MapValue) step.form()).function(),
                        List.of(plan.input(step, 0).types().valueClass()),
                        step.types().valueClass(),
                        -1)
                .orElseThrow();
        assertEquals("[{1}]", copied.read().toString());
        assertEquals("{3}", copied.computed().toString());
    }

    @Test
    void rowsBecomeRecordsAndBack() throws Exception {
        assertRows(
                (plan, rows) -> Rows.of(rows.as(Sale.class).filter(sale -> sale.net() > 3))
                        .drop("id"),
                "{town:Bern,net:4.0}");
        assertRows(
                (plan, rows) -> Rows.of(Rows.of(rows.as(Sale.class)
                                .filter(sale -> sale.id() == 1)
                                .map(sale -> new Customer(
                                        sale.id(), new Address(sale.town(), List.of(7)), Map.of("day", sale.net()))))
                        .as(Customer.class)),
                "{id:1,address:{town:Oslo,codes:[7]},limits:{day:2.5}}");
    }

    @Test
    void rowsPassShufflesAsKeysAndValues() throws Exception {
        List<String> key = List.of("id", "town");
        assertRows(
                (plan, rows) -> Rows.of(rows.keyBy(key)
                                .antiJoin(rows.filter(row -> row.get("a.b/c") == null)
                                        .keyBy(key))
                                .sortedBy(row -> row.get("town", String.class)))
                        .select("net", "id"),
                "{net:2.5,id:1}");
        assertRows(
                (plan, rows) -> rows.select("id").union(rows.select("town")),
                "{id:1,town:null}",
                "{id:2,town:null}",
                "{id:null,town:Bern}",
                "{id:null,town:Oslo}");
    }

    @Test
    void aFunctionMakesRowsOfAGivenSchema() throws Exception {
        Schema names = Schema.EMPTY.with("name", String.class);
        assertRows(
                (plan, rows) -> Rows.of(rows.dataset().map(row -> names.row(row.get("town"))), names),
                "{name:Bern}",
                "{name:Oslo}");
    }

    @ParameterizedTest
    @Tag("full")
    @ValueSource(ints = {250, 251, 1000})
    void rowsMayBeWiderThanRecords(int width) throws Exception {
        input(joined(0, width, "c%d") + "\n" + joined(0, width, "%d") + "\n");
        assertRows(
                (plan, rows) -> Rows.of(rows.dataset().sortedBy(row -> "" + row.get("c7")))
                        .drop("c0"),
                "{" + joined(1, width, "c%d:%<d") + "}");
    }

    private static String joined(int from, int to, String format) {
        return IntStream.range(from, to)
                .mapToObj(i -> String.format(Locale.ROOT, format, i))
                .collect(Collectors.joining(","));
    }

    @Test
    void aWrongNameOrTypeListsTheColumns() {
        assertRefused("no column city", (plan, rows) -> rows.drop("city"));
        assertRefused("no column city", (plan, rows) -> rows.filter(row -> row.get("city") != null));
        assertRefused("String, not Long", (plan, rows) -> rows.filter(row -> row.get("town", Long.class) > 0));
        assertRefused(
                "with conform", (plan, rows) -> rows.union(rows.select("town").rename("town", "id")));
        assertRefused("would be called id", (plan, rows) -> rows.rename("net", "id"));
        assertRefused("no column address", (plan, rows) -> Rows.of(rows.as(Customer.class)));
    }

    private void assertRefused(String problem, BiFunction<Plan, Rows, Rows> program) {
        String message = assertThrows(Exception.class, () -> run("0", program)).getMessage();
        assertTrue(message.contains(problem) && message.contains(", town String, "), message);
    }

    @Test
    void tasksKeepTheSchemaOfTheSubmission() throws Exception {
        assertEquals(List.of("{id:3,town:Rome,net:2.0,a.b/c:y}"), run("0", (plan, rows) -> {
            assertDoesNotThrow(() -> {
                if (!Files.readString(directory.resolve("in")).startsWith("town")) {
                    input("town,id,net,a.b/c\nRome,3,2,y\n");
                }
            });
            return rows;
        }));
    }

    @Test
    void schemasAreEqualByWhatTheyShow() throws Exception {
        input("id,day\n1,13/01/2024\n2,01/02/2024\n");
        Schema declared = Schema.EMPTY.with("id", Long.class).with("day", LocalDate.class);
        assertEquals(List.of("{id:2,day:2024-02-01}"), run("0", (plan, rows) -> {
            assertEquals(declared, rows.schema());
            Rows first = Rows.of(rows.dataset(), declared)
                    .filter(row -> row.get("id").equals(1L));
            return Rows.of(rows.keyBy(List.of("day")).antiJoin(first.keyBy(List.of("day"))));
        }));
    }
}
