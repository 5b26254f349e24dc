package io.rondo.minicluster.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.client.Rondo;
import io.rondo.formats.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Components that no function reads stay in columns, or are left behind, and the results are those of whole records. */
class UnreadComponentsTest {
    private static final int ROWS = 3000;

    @TempDir
    Path directory;

    record Basket(long id, String name, List<String> items) {}

    record Sale(String name, int shop, long id) {}

    record Place(long id, long place) {}

    private static String basket(int id, String items) {
        return "{\"id\":" + id + ",\"name\":\"n" + id + "\",\"items\":[" + items + "]}";
    }

    private Stream<String> baskets() {
        return IntStream.range(0, ROWS).mapToObj(id -> basket(id, "\"a" + id + "\""));
    }

    public static final class Filters implements Program {
        @Override
        public void define(Plan plan, Args args) {
            Dataset<Long, Basket> all = plan.read(Json.rows(args.get(0), Basket.class));
            all.filter(basket -> basket.id() % 2 == 0)
                    .write(Json.rows(args.get(1)).asFile());
        }
    }

    public static final class Numbers implements Program {
        @Override
        public void define(Plan plan, Args args) {
            plan.read(Json.rows(args.get(0), Sale.class))
                    .sortedBy(Sale::shop)
                    .rowNumber((sale, place) -> new Place(sale.id(), place))
                    .write(Json.rows(args.get(1)).asFile());
        }
    }

    private List<String> run(Class<? extends Program> program, Stream<String> lines) throws Exception {
        Path input = Files.write(directory.resolve("in.jsonl"), lines.toList());
        Path output = directory.resolve("out.jsonl");
        try (Rondo rondo = Rondo.embedded()) {
            rondo.setting("rondo.batch-threshold", "0").run(program, input.toString(), output.toString());
        }
        return Files.readAllLines(output);
    }

    @Test
    void eachFilteredRowKeepsItsOwnList() throws Exception {
        assertEquals(
                IntStream.range(0, ROWS / 2)
                        .mapToObj(half -> basket(2 * half, "\"a" + 2 * half + "\""))
                        .toList(),
                run(Filters.class, baskets()));
    }

    @Test
    void tiesAreBrokenByAComponentThatIsNotNumbered() throws Exception {
        Stream<String> sales = IntStream.range(0, ROWS)
                .mapToObj(id -> "{\"name\":\"n" + (9999 - id) + "\",\"shop\":1,\"id\":" + id + "}");
        assertEquals(
                IntStream.range(0, ROWS)
                        .mapToObj(i -> "{\"id\":" + (ROWS - 1 - i) + ",\"place\":" + (i + 1) + "}")
                        .toList(),
                run(Numbers.class, sales));
    }
}
