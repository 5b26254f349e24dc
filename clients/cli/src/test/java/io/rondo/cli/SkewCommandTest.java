package io.rondo.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Emitter;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Range;
import io.rondo.api.Reducer;
import io.rondo.api.Text;
import io.rondo.base.security.Secrets;
import io.rondo.command.Command;
import io.rondo.command.ExitCode;
import io.rondo.minicluster.MiniCluster;
import io.rondo.minicluster.MiniClusterSettings;
import io.rondo.minicluster.Networks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A frequent key is named with its step in the summary and by {@code jobs why}, and changes nothing else. */
@Tag("slow")
class SkewCommandTest {
    private static final String HOSTILE = "<b>\033[2J\n";

    @TempDir
    Path directory;

    /** SHAPE ROWS OUTPUT. Half of the rows have one key, except in the shape {@code even}. */
    public static final class Skewed implements Program {
        record Sale(long id, String shop, Long customer) {}

        record Shop(String name, int floor) {}

        /** The frequent key throws when it is decoded for its text. */
        record Touchy(long number) {
            static final Touchy FREQUENT = new Touchy(-1);

            Touchy {
                if (number < 0 && StackWalker.getInstance().walk(frames -> frames.anyMatch(Touchy::names))) {
                    throw new AssertionError("no key for you");
                }
            }

            private static boolean names(StackWalker.StackFrame frame) {
                return frame.getClassName().endsWith("KeyFrequencies");
            }
        }

        static final class Count implements Reducer<String, Long, String, Long> {
            @Override
            public void reduce(String key, Iterable<Long> ones, Emitter<String, Long> out) {
                long count = 0;
                for (long one : ones) {
                    count += one;
                }
                out.emit(key, count);
            }
        }

        @Override
        public void define(Plan plan, Args args) {
            long rows = Long.parseLong(args.get(1));
            Dataset<?, Sale> sales = plan.read(Range.of(rows, 2))
                    .mapWithKey((Long id, Void none) ->
                            id % 2 == 0 ? new Sale(id, HOSTILE, null) : new Sale(id, "s" + id % 5_000, id % 5_000));
            Dataset<?, Long> result = switch (args.get(0)) {
                case "join" -> sales.leftJoin(others(plan), Sale::shop, Sale::shop, (sale, other) -> sale.id());
                case "null" -> sales.leftJoin(others(plan), Sale::customer, Sale::customer, (sale, other) -> sale.id());
                case "full" -> sales.fullJoin(others(plan), Sale::customer, Sale::customer, (sale, other) -> 1L);
                case "record" ->
                    others(plan)
                            .fullJoin(
                                    sales,
                                    (Sale sale) -> new Shop(sale.shop(), 2),
                                    (Sale sale) -> new Shop(sale.shop(), 2),
                                    (other, sale) -> 1L);
                case "sort" -> sales.sortedBy(Sale::customer).map(Sale::id);
                case "window" -> sales.groupBy(Sale::shop).sortedBy(Sale::id).rowNumber((sale, number) -> number);
                case "reduce" -> sales.keyBy(Sale::shop).map((Sale sale) -> 1L).reduce(Count.class);
                case "touchy" ->
                    sales.groupBy((Sale sale) -> sale.customer() == null ? Touchy.FREQUENT : new Touchy(sale.id()))
                            .mapGroups(group -> 1L);
                default -> sales.leftJoin(others(plan), Sale::id, Sale::id, (sale, other) -> sale.id());
            };
            result.write(Text.values(args.get(2)));
        }

        private static Dataset<?, Sale> others(Plan plan) {
            return plan.read(Range.of(5_000, 1)).mapWithKey((Long id, Void none) -> new Sale(id, "s" + id, id));
        }
    }

    private void assertNamed(String shape, String step, String key, String advice) throws IOException {
        String printed = submit(shape, 2_400_000, "--fail-on-warning");
        String notice = printed.lines()
                .filter(line -> line.startsWith("Notice: The job is skewed."))
                .findFirst()
                .orElse(printed);
        assertTrue(notice.contains(" of the records for " + step + " at SkewCommandTest.java:"), notice);
        assertTrue(notice.matches(".* About (4[7-9]|5[0-3])% of all have .*"), notice);
        assertTrue(notice.contains(" have " + key + ". "), notice);
        assertTrue(notice.contains(advice), notice);
    }

    @Test
    void aLeftJoinDividesItsKeyInstead() throws IOException {
        assertFalse(submit("join", 2_400_000).contains("skewed"));
        assertFalse(submit("null", 2_400_000).contains("skewed"));
    }

    @Test
    void fullJoins() throws IOException {
        assertNamed("full", "fullJoin", "the key null", "join its records");
        assertNamed("record", "fullJoin", "the key Shop[name=\"<b>\\u001b[2J\\n\", floor=2]", "join its records");
    }

    @Test
    void aSortAWindowAndAReducer() throws IOException {
        assertNamed("sort", "sortedBy", "the key null", "orderBy");
        assertNamed("window", "rowNumber", "the key \"<b>\\u001b[2J\\n\"", "A window");
        assertNamed("reduce", "reduce Count", "the key \"<b>\\u001b[2J\\n\"", "fold");
    }

    @Test
    void aKeyThatCannotBeDecodedFailsNothing() throws IOException {
        assertNamed("touchy", "mapGroups", "one key", "fold");
    }

    @Test
    void anEvenJobATinyOneAndAQuietOneSayNothing() throws IOException {
        assertFalse(submit("even", 2_400_000).contains("skewed"));
        assertFalse(submit("full", 100).contains("skewed"));
        assertEquals("", submit("full", 2_400_000, "--quiet"));
    }

    @Test
    void aClusterTellsWhoeverWaitsOrAsks() throws IOException {
        try (MiniCluster cluster =
                MiniCluster.start(MiniClusterSettings.small(), Networks.tcp("127.0.0.1", Secrets.ofUser()))) {
            String master = cluster.master().orElseThrow().toString();
            String job = submit("full", 2_400_000, "--cluster", master, "--detach", "--quiet")
                    .strip();
            for (String action : List.of("wait", "why")) {
                String printed = run(new JobsCommand(), List.of("--cluster", master, action, job));
                assertTrue(printed.contains(" of all have the key null."), printed);
            }
            String details = run(new JobsCommand(), List.of("--cluster", master, "--json", "show", job));
            assertFalse(details.contains("shuffle-key"), details);
        }
    }

    private String submit(String shape, int rows, String... options) throws IOException {
        Path jar = directory.resolve("empty.jar");
        new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("-D", "rondo.reducers=8", "-D", "rondo.broadcast-limit=0", jar.toString()));
        String output = directory.resolve(shape + rows).toUri().toString();
        words.addAll(List.of(Skewed.class.getName(), shape, Integer.toString(rows), output));
        return run(new SubmitCommand(), words);
    }

    /** Returns both streams. */
    private static String run(Command command, List<String> words) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        var printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        System.setErr(System.out);
        try {
            ExitCode exit = command.execute(words.toArray(String[]::new));
            assertEquals(ExitCode.SUCCEEDED, exit, () -> printed.toString(StandardCharsets.UTF_8));
            return printed.toString(StandardCharsets.UTF_8);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }
}
