package io.rondo.minicluster.programs;

import static io.rondo.api.Aggregates.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.RejectLimit;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.engine.planned.analysis.PlanEffects;
import io.rondo.engine.planned.stage.Layouts;
import io.rondo.engine.planned.stage.ObjectSteps;
import io.rondo.engine.planned.stage.StateRule;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.formats.Avro;
import io.rondo.formats.Csv;
import io.rondo.formats.Json;
import io.rondo.formats.Parquet;
import io.rondo.formats.row.Column;
import io.rondo.formats.row.Decimal;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Beans are rows of every format, and no function can tell if they lie in columns on the way. */
@SuppressWarnings("JavaUtilDate") // as beans have them
class BeansTest {
    private static final int ROWS = 3000;
    private static final long SUM = ROWS * (ROWS + 1L) / 2;

    @TempDir
    Path directory;

    private String sales;

    public static class Entity {
        private long id;

        public long getId() {
            return id;
        }

        public void setId(long id) {
            this.id = id;
        }
    }

    public static class Sale extends Entity {
        private String shop = "none";
        private Integer cents;
        boolean paid;

        public String getShop() {
            return shop;
        }

        public void setShop(String shop) {
            this.shop = shop;
        }

        public Integer getCents() {
            return cents;
        }

        public Sale setCents(Integer cents) {
            this.cents = cents;
            return this;
        }

        /** No column, and no accessor of the field of this name. */
        long id() {
            return getId() + cents;
        }
    }

    public static class Refund extends Sale {
        String reason = "broken";
    }

    static class Checked {
        private long id;

        long getId() {
            return id;
        }

        void setId(long id) {
            if (id % 1000 == 0) {
                throw new IllegalArgumentException("round");
            }
            this.id = 2 * id;
        }
    }

    static class Order {
        @Column("order id")
        UUID id;

        URI page;
        Date placed;

        @Decimal(precision = 9, scale = 2)
        BigDecimal amount;

        List<Sale> lines = new ArrayList<>();
        transient int scratch;
        private String note;

        Optional<String> getNote() {
            return Optional.ofNullable(note);
        }

        void setNote(String note) {
            this.note = note;
        }
    }

    record Shop(String shop, String town) {}

    record Placed(long id, String town) {}

    @BeforeEach
    void writeSales() throws IOException {
        StringBuilder text = new StringBuilder("id,shop,cents,paid\n");
        for (int id = 1; id <= ROWS; id++) {
            text.append(id + ",s" + id % 2 + "," + id + "," + (id % 3 == 0) + "\n");
        }
        sales = Files.writeString(directory.resolve("sales.csv"), text).toString();
    }

    private Dataset<Long, Sale> sales(Plan plan) {
        return plan.read(Csv.rows(sales, Sale.class));
    }

    private static List<String> lines(Function<Plan, Dataset<?, ?>> steps) throws Exception {
        return LocalJobRunner.run((plan, args) -> steps.apply(plan).write(Text.values("out")), 2)
                .text("main")
                .lines()
                .sorted()
                .toList();
    }

    private static Output<Object, Record> output(String format) {
        return switch (format) {
            case "csv" -> Csv.rows("out");
            case "json" -> Json.rows("out");
            case "avro" -> Avro.rows("out");
            default -> Parquet.rows("out").compressed("zstd");
        };
    }

    private static <R> Input<Long, R> input(String format, Path path, Class<R> type) {
        return switch (format) {
            case "csv" -> Csv.rows(path.toString(), type);
            case "json" -> Json.rows(path.toString(), type);
            case "avro" -> Avro.rows(path.toString(), type);
            default -> Parquet.rows(path.toString(), type);
        };
    }

    private Path written(String format, Function<Plan, Dataset<?, ?>> rows) throws Exception {
        var files = LocalJobRunner.run((plan, args) -> rows.apply(plan).write(output(format)), 1)
                .files()
                .get("main");
        return Files.write(
                directory.resolve("copy." + format), files.values().iterator().next());
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "avro", "parquet"})
    void aFlatBeanComesBack(String format) throws Exception {
        Path copy = written(format, this::sales);

        String again = LocalJobRunner.run(
                        (plan, args) ->
                                plan.read(input(format, copy, Sale.class)).write(Csv.rows("out")),
                        1)
                .text("main");

        assertEquals(
                Files.readString(Path.of(sales)).lines().toList(), again.lines().toList());
        assertEquals(
                List.of("7"),
                lines(plan -> plan.read(input(format, copy, Sale.class))
                        .filter(sale -> sale.getId() == 7)
                        .map(Sale::getCents)));
    }

    private static Order order(Sale sale) {
        Order order = new Order();
        order.id = new UUID(0, sale.getId());
        order.page = URI.create("https://example.org/" + sale.getShop());
        order.placed = new Date(1_700_000_000_123L);
        order.amount = new BigDecimal("1.50");
        order.lines = List.of(sale);
        order.scratch = 5;
        return order;
    }

    private static String shown(Order order) {
        return List.of(
                        order.id,
                        order.page,
                        order.placed.getTime(),
                        order.amount,
                        order.lines.get(0).getShop(),
                        order.scratch,
                        order.getNote())
                .toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "avro", "parquet"})
    void nestedBeansComeBack(String format) throws Exception {
        Path copy = written(
                format, plan -> sales(plan).filter(sale -> sale.getId() == 1).map(BeansTest::order));

        assertEquals(
                List.of(
                        "[00000000-0000-0000-0000-000000000001, https://example.org/s1, 1700000000123, 1.50, s1, 0, Optional.empty]"),
                lines(plan -> plan.read(input(format, copy, Order.class))
                        .sortedBy(order -> order.id)
                        .map(BeansTest::shown)));
    }

    @Test
    void stepsThatOnlyReadGetColumnsAndOneThatChangesGetsObjects() {
        JobPlan defined = Plans.define(
                (plan, args) -> sales(plan)
                        .filter(sale -> sale.paid)
                        .keyBy(Sale::getShop)
                        .filter(sale -> sale.setCents(1) != null)
                        .map(Sale::getCents)
                        .write(Text.values("out")),
                List.of());
        Layouts layouts = new Layouts(defined, List.of());

        assertEquals(
                List.of(true, true, false, false),
                IntStream.rangeClosed(1, 4)
                        .mapToObj(step ->
                                layouts.before(defined.steps().get(step), 0).isPresent())
                        .toList());
    }

    @Test
    void theGettersOfAClassThatIsNotFinalAreSeenUnlessAStepMayMakeASubclass() {
        Function<Dataset<Long, Sale>, Dataset<?, ?>> totals = all ->
                all.filter(sale -> sale.getId() > 0).groupBy(Sale::getShop).aggregate(sum(Sale::getCents));
        JobPlan read = Plans.define((plan, args) -> totals.apply(sales(plan)).write(Text.values("out")), List.of());
        JobPlan made = Plans.define(
                (plan, args) ->
                        totals.apply(sales(plan).map(sale -> new Refund())).write(Text.values("out")),
                List.of());

        assertEquals(List.of(), ObjectSteps.of(new StateRule(read, new PlanEffects(read))));
        assertNotEquals(List.of(), ObjectSteps.of(new StateRule(made, new PlanEffects(made))));
    }

    @Test
    void inheritedPropertiesAndOtherMethodsAreRead() throws Exception {
        assertEquals(List.of("" + SUM), lines(plan -> sales(plan).aggregate(sum(Sale::getId))));
        assertEquals(List.of("" + 2 * SUM), lines(plan -> sales(plan).aggregate(sum(Sale::id))));
        assertEquals(
                List.of("2250000", "2251500"),
                lines(plan -> sales(plan).groupBy(sale -> sale.getShop()).aggregate(sum(sale -> sale.getId()))));
    }

    @Test
    void aChangeIsSeenByLaterStepsAndNotByOtherConsumers() throws Exception {
        assertEquals(List.of("" + ROWS, "" + SUM), lines(plan -> {
            Dataset<Long, Sale> all = sales(plan);
            var changed =
                    all.filter(sale -> sale.setCents(1).getId() > 0).aggregate(sum(sale -> (long) sale.getCents()));
            return changed.union(all.aggregate(sum(sale -> (long) sale.getCents())));
        }));
        assertEquals(
                List.of("" + ROWS),
                lines(plan -> sales(plan)
                        .keyBy(sale -> sale.paid = true)
                        .filter(sale -> sale.paid)
                        .aggregate(sum(sale -> 1L))));
    }

    @Test
    void aBeanThatIsKeptIsTheOneThatGoesOn() throws Exception {
        assertEquals(List.of("" + ROWS), lines(plan -> {
            Sale[] last = new Sale[1];
            return sales(plan)
                    .filter(sale -> (last[0] = sale) != null)
                    .filter(sale -> sale == last[0])
                    .aggregate(sum(sale -> 1L));
        }));
    }

    @Test
    void beansAreJoinedAndUnited() throws Exception {
        String shops = Files.writeString(directory.resolve("shops.csv"), "shop,town\ns1,Ulm\n")
                .toString();

        assertEquals(
                List.of("2250000"),
                lines(plan -> sales(plan)
                        .join(
                                plan.read(Csv.rows(shops, Shop.class)),
                                Sale::getShop,
                                Shop::shop,
                                (sale, shop) -> new Placed(sale.getId(), shop.town()))
                        .groupBy(Placed::town)
                        .aggregate(sum(Placed::id))));
        assertEquals(
                List.of("4"),
                lines(plan -> plan.read(Csv.rows(shops, Shop.class))
                        .leftJoin(
                                sales(plan).filter(sale -> sale.getId() < 4),
                                Shop::shop,
                                Sale::getShop,
                                (shop, sale) -> sale == null ? 0L : sale.getId())
                        .aggregate(sum(id -> id))));
        assertEquals(
                List.of("" + (SUM + ROWS)),
                lines(plan -> sales(plan)
                        .union(sales(plan).map(sale -> sale.setCents(1)))
                        .aggregate(sum(sale -> (long) sale.getCents()))));
    }

    @Test
    void aSetterWithCodeRunsOnceAndMayRefuseARow() throws Exception {
        var result = LocalJobRunner.run(
                (plan, args) -> {
                    var read = plan.readWithRejects(Csv.rows(sales, Checked.class), RejectLimit.ofCount(3));
                    read.accepted().aggregate(sum(Checked::getId)).write(Text.values("out"));
                    read.rejects()
                            .map(reject -> reject.line() + " " + reject.reason())
                            .write(Text.values("bad"));
                },
                1);

        assertEquals(2 * (SUM - 6000) + "\n", result.text("main"));
        assertTrue(
                result.text("main-2").startsWith("1001 the constructor or a setter of the class Checked threw"),
                result.text("main-2"));
    }

    @Test
    void beansGoToDirectoriesByTheirProperties() throws Exception {
        var files = LocalJobRunner.run((plan, args) -> sales(plan).write(Csv.rows("out"), "shop"), 1)
                .files()
                .get("main");

        assertEquals(
                List.of("shop=s0", "shop=s1"),
                files.keySet().stream()
                        .map(name -> name.split("/", -1)[0])
                        .sorted()
                        .toList());
    }

    @Test
    void aSubclassWhoseFieldWouldBeLostFailsTheJob() {
        String message = assertThrows(
                        Exception.class,
                        () -> written("csv", plan -> sales(plan).<Sale>map(sale -> new Refund())))
                .getMessage();

        assertTrue(message.contains("Refund, whose field reason is not among the columns"), message);
    }

    static class Frozen {
        final long id;

        Frozen(long id) {
            this.id = id;
        }
    }

    static class Secretive {
        long id;
        private String token;

        String getToken() {
            return token;
        }
    }

    static class Named {
        private long id;
        String first;

        long getId() {
            return id;
        }

        String getInitial() {
            return first.substring(0, 1);
        }

        void setInitial(String initial) {
            first = initial;
        }
    }

    static class Login {
        long id;
        private transient String password = "secret";

        String getPassword() {
            return password;
        }

        void setPassword(String password) {
            this.password = password;
        }
    }

    @Test
    void aTransientFieldIsLeftOutDespiteItsAccessors() throws Exception {
        Path file = written(
                "csv", plan -> sales(plan).filter(sale -> sale.getId() == 1).map(sale -> new Login()));
        assertEquals(List.of("id", "0"), Files.readAllLines(file));
    }

    static class Threaded {
        Thread owner;
    }

    static class Holder {
        Frozen frozen;
    }

    record Both<A, B>(A first, B second) {}

    private static void assertRefused(String expected, Program program) {
        String message = assertThrows(IllegalPlan.class, () -> LocalJobRunner.run(program, 1))
                .getMessage();
        assertTrue(message.matches(".*" + expected + ".* The step is at BeansTest.java:\\d+\\."), message);
    }

    @Test
    void whatCannotBeARowIsRefusedWithItsMemberAndLine() {
        assertRefused("Frozen cannot be a row.*Add one", (plan, args) -> Csv.rows(sales, Frozen.class));
        assertRefused("field token of .*Secretive.*transient", (plan, args) -> Csv.rows(sales, Secretive.class));
        assertRefused("field id of .*Named", (plan, args) -> Csv.rows(sales, Named.class));
        assertRefused("owner of .*Threaded holds java.lang.Thread", (plan, args) -> Json.rows(sales, Threaded.class));
        assertRefused("frozen of .*Holder.*no constructor", (plan, args) -> Json.rows(sales, Holder.class));
        assertRefused("lines of .*Order.*no nested values", (plan, args) -> Csv.rows(sales, Order.class));
        assertRefused(
                "java.lang.Long is not.*mapWithKey",
                (plan, args) -> sales(plan).groupBy(Sale::getShop).count().write(Csv.rows("out")));
        assertRefused(
                "first of .*Both has the type parameter A",
                (plan, args) -> sales(plan).map(sale -> new Both<>(1, 2)).write(Csv.rows("out")));
        assertRefused("by town.*It has .id, shop", (plan, args) -> sales(plan).write(Csv.rows("out"), "town"));
        assertRefused(
                "filter leads to no output",
                (plan, args) -> sales(plan).write(Csv.rows("out")).filter(sale -> sale.paid));
    }
}
