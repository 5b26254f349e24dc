package io.rondo.tests.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Counter;
import io.rondo.api.Dataset;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.client.Rondo;
import io.rondo.formats.Csv;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Folds, joins and sorts a file that is larger than the heap. Arguments: the file, its number of rows, and the words of
 * a {@link Trial}.
 */
final class SpillTrials {
    static final int ROW_BYTES = 210;
    private static final long HOT_KEY = key(0, false);

    private SpillTrials() {}

    record Row(long id, String text) {
        static Row of(long id) {
            return new Row(id, Long.toHexString(mix(id) | Long.MIN_VALUE).repeat(13));
        }

        long weight() {
            return mix(id) + text.hashCode();
        }
    }

    /** Takes the file, the operation, the side on which half of the rows have one key, and the kind of shuffle. */
    public static final class Trial implements Program {
        @Override
        public void define(Plan plan, Args args) {
            boolean leftSkewed = args.get(2).equals("left");
            boolean rightSkewed = args.get(2).equals("right");
            Dataset<?, Row> rows = plan.read(Csv.rows(args.get(0), Row.class));
            if (args.get(1).equals("sort")) {
                rows.sortedBy(row -> key(row.id, leftSkewed))
                        .map(row -> key(row.id, leftSkewed) + " " + row.weight())
                        .write(Text.values("out"));
                return;
            }
            Dataset<Long, Row> left = rows.keyBy(row -> key(row.id, leftSkewed));
            Dataset<Long, Row> results = args.get(1).equals("fold")
                    ? left.fold((a, b) -> a.id > b.id ? a : b)
                    : left.join(
                            plan.read(Csv.rows(args.get(0), Row.class)).keyBy(row -> key(row.id, rightSkewed)),
                            (a, b) -> new Row(a.weight() + b.weight(), ""));
            Counter count = plan.counter("trial", "count");
            Counter weight = plan.counter("trial", "weight");
            Dataset<Long, Row> none = results.filter(row -> {
                count.add(1);
                weight.add(row.weight() & 0xffff);
                return false;
            });
            if (args.get(3).equals("sorted")) {
                none.write(Text.table("out"));
            } else {
                none.write(Csv.rows("out"));
            }
        }
    }

    static void write(Path file, long rows) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("id,text\n");
            for (long id = 0; id < rows; id++) {
                out.write(id + "," + Row.of(id).text + "\n");
            }
        }
    }

    public static void main(String[] args) throws Exception {
        long rows = Long.parseLong(args[1]);
        boolean skewed = !args[3].equals("none");
        Map<String, Long> counters;
        try (Rondo rondo = Rondo.embedded(Map.of("rondo.max-attempts", "1"))) {
            counters = rondo.job(Trial.class, args[0], args[2], args[3], args[4])
                    .submit()
                    .await()
                    .counters();
        }
        if (args[2].equals("sort")) {
            checkSorted(rows);
            return;
        }
        LongStream ids = LongStream.range(0, rows);
        long lastHot = (rows - 1) / 2 * 2;
        Stream<Row> expected = args[2].equals("fold")
                ? ids.filter(id -> key(id, skewed) != HOT_KEY || !skewed || id == lastHot)
                        .mapToObj(Row::of)
                : ids.mapToObj(id -> new Row(
                        Row.of(id).weight()
                                + Row.of(key(id, skewed) == HOT_KEY ? 0 : id).weight(),
                        ""));
        var weights = expected.mapToLong(row -> row.weight() & 0xffff).summaryStatistics();
        assertEquals(weights.getCount(), counters.get("trial.count"));
        assertEquals(weights.getSum(), counters.get("trial.weight"));
    }

    private static void checkSorted(long rows) throws IOException {
        long last = Long.MIN_VALUE;
        long weight = 0;
        try (Stream<Path> files = Files.list(Path.of("out"))) {
            for (Path part : files.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList()) {
                try (BufferedReader lines = Files.newBufferedReader(part)) {
                    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                        int space = line.indexOf(' ');
                        long key = Long.parseLong(line, 0, space, 10);
                        assertTrue(key >= last, line);
                        last = key;
                        weight += Long.parseLong(line, space + 1, line.length(), 10);
                    }
                }
            }
        }
        assertEquals(LongStream.range(0, rows).map(id -> Row.of(id).weight()).sum(), weight);
    }

    /** Each id has its own key, but with skew all even ids share the key of the first. */
    private static long key(long id, boolean skewed) {
        return mix(skewed && id % 2 == 0 ? 0 : id);
    }

    /** One to one, since the factor is odd. */
    private static long mix(long id) {
        return (id + 1) * 0x9e3779b97f4a7c15L;
    }
}
