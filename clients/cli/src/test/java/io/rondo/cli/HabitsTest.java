package io.rondo.cli;

import static io.rondo.command.ExitCode.BAD_USE;
import static io.rondo.command.ExitCode.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Function1;
import io.rondo.api.Mapper;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.command.ExitCode;
import io.rondo.formats.Csv;
import io.rondo.formats.Parquet;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ordinary ways to write a program keep its loops, and its skipping of rows and columns. */
@Tag("slow")
class HabitsTest extends DailyRuns {
    enum Status {
        OPEN,
        PAID
    }

    record Stored(long id, String status, String shop, String remark) {}

    record Sale(long id, Status status, String shop, String remark) {}

    record Validated(long id, String shop, String remark) {
        Validated {
            if (id > 1000 || Objects.requireNonNull(shop).isBlank()) {
                throw new IllegalArgumentException("no such sale");
            }
        }
    }

    record Both(Sale one, Sale other) {}

    record Id(long id) {}

    public static final class Store implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Csv.rows(args.get(0), Stored.class)).write(Parquet.rows(args.get(1)));
        }
    }

    private static final Set<Long> FILLED = new HashSet<>();

    public static final class Filling implements Mapper<Long, Sale, Long, Id> {
        public Filling() {
            FILLED.add(199L);
        }

        @Override
        public void map(Long key, Sale sale, Emitter<Long, Id> out) {
            out.emit(key, new Id(sale.id()));
        }
    }

    public static final class Habits implements Program {
        private static final Logger LOG = Logger.getLogger("habits");
        private static final Map<String, String> NAMES = Map.of("north", "North");
        private long first;

        @Override
        public void define(Plan plan, Args args) {
            first = args.number(3);
            (args.get(2).equals("constructor")
                            ? plan.read(Parquet.rows(args.get(0), Validated.class))
                                    .filter(sale -> sale.id() == 199)
                                    .map(sale -> new Id(sale.id()))
                            : chosen(plan.read(Parquet.rows(args.get(0), Sale.class)), plan, args))
                    .write(Csv.rows(args.get(1)));
        }

        private Dataset<?, Id> chosen(Dataset<Long, Sale> sales, Plan plan, Args args) {
            Set<Long> wanted = new HashSet<>(Set.of(199L));
            Function1<Sale, Id> id = sale -> new Id(sale.id());
            return switch (args.get(2)) {
                case "enum" ->
                    sales.filter(sale -> sale.status() == Status.PAID && sale.id() % 100 == 99)
                            .map(id);
                case "argument" ->
                    sales.filter(sale -> sale.id() == Long.parseLong(args.get(3)))
                            .map(id);
                case "field" -> sales.filter(sale -> sale.id() == first).map(id);
                case "set" -> sales.filter(sale -> wanted.contains(sale.id())).map(id);
                case "changing" ->
                    sales.filter(sale -> sale.id() == first)
                            .map(sale -> new Id(first++))
                            .perTask();
                case "check" ->
                    sales.check("ids are small", sale -> sale.id() <= 1000)
                            .filter(sale -> sale.id() == 199)
                            .map(id);
                case "message" ->
                    sales.filter(sale -> {
                                if (sale.id() > 1000) {
                                    throw new IllegalStateException("too large: " + sale);
                                }
                                return sale.id() == 199;
                            })
                            .map(id);
                case "log" ->
                    sales.filter(sale -> sale.id() == 199 && NAMES.containsKey(sale.shop()))
                            .map(id)
                            .map(found -> {
                                LOG.fine(String.format("%s in %s", found, NAMES.get("north")));
                                return found;
                            });
                case "counter" -> {
                    Counter seen = plan.counter("rows", "seen");
                    yield sales.filter(sale -> {
                                seen.add(1);
                                return sale.id() == 199;
                            })
                            .map(id);
                }
                case "filled" ->
                    sales.filter(sale -> FILLED.contains(sale.id())).map(Filling.class);
                case "first" ->
                    sales.check("ids are not 5", sale -> 10 / (sale.id() - 6) != -10)
                            .map(id);
                case "join" -> {
                    var last = sales.filter(sale -> sale.id() == 199).keyBy(Sale::id);
                    yield last.join(last, Both::new)
                            .map(both -> new Id(both.other().id()));
                }
                default -> sales.filter(sale -> sale.shop().matches("n.*")).map(id);
            };
        }
    }

    private void store(int from, String status) throws IOException {
        put(
                from + ".csv",
                IntStream.range(from, from + 100)
                        .mapToObj(id -> id + "," + status + ",north,fine\n")
                        .collect(Collectors.joining("", "id,status,shop,remark\n", "")));
        submit(SUCCEEDED, "--append", Store.class, "@/" + from + ".csv @/in");
    }

    @BeforeEach
    void storeTwoFiles() throws IOException {
        store(0, "OPEN");
        store(100, "PAID");
    }

    private String run(ExitCode exit, String options, String habit) throws IOException {
        return submit(exit, options, Habits.class, "@/in @/" + habit + " " + habit + " 199");
    }

    @Test
    void rowsAndColumnsAreSkipped() throws IOException {
        for (String habit :
                List.of("enum", "argument", "field", "set", "check", "constructor", "message", "log", "join")) {
            String plan = run(SUCCEEDED, "--explain", habit);
            assertSays("It skips 100 rows in 1 file", plan);
            assertFalse(plan.contains("remark") || plan.contains("all columns") || plan.contains("objects"), plan);
            run(SUCCEEDED, "", habit);
            assertEquals(List.of("199"), rows(habit));
        }
    }

    @Test
    void aBadRowOutsideTheFilterStillFailsAndIsShownWhole() throws IOException {
        store(950, "OPEN");
        String row = "Sale[id=1001, status=OPEN, shop=north, remark=fine]";
        assertSays("has failed for " + row, run(BAD_USE, "", "check"));
        assertSays("too large: " + row, run(ExitCode.FAILED, "", "message"));
        assertSays("no such sale", run(BAD_USE, "", "constructor"));
        store(200, "LOST");
        assertSays("LOST", run(BAD_USE, "", "argument"));
    }

    @Test
    void thePlanSaysWhyNothingIsSkipped() throws IOException {
        assertSays("calls Counter.add", run(SUCCEEDED, "--explain", "counter"));
        assertSays("calls String.matches", run(SUCCEEDED, "--explain", "pattern"));
        assertSays("uses Habits.first, which may change", run(SUCCEEDED, "--explain", "changing"));
    }

    @Test
    void aFilterSeesWhatTheConstructorOfAMapperHasFilled() throws IOException {
        run(SUCCEEDED, "", "filled");
        assertEquals(List.of("199"), rows("filled"));
    }

    @Test
    void aCheckTestsNoRowAfterTheFirstBadOne() throws IOException {
        assertSays("has failed for Sale[id=5,", run(BAD_USE, "", "first"));
    }
}
