package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.IllegalPlan;
import io.rondo.api.Input;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Reject;
import io.rondo.api.RejectLimit;
import io.rondo.api.Text;
import io.rondo.api.WithRejects;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.LocalJobRunner.Result;
import io.rondo.api.local.TestJob;
import io.rondo.base.error.RondoException;
import io.rondo.engine.data.batch.BatchReader;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.formats.AllFormatsTest.Format;
import io.rondo.plan.compress.UnreadableInput;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bad rows and records, set aside by the local runner. {@code -Drondo.files=1000} tries more random files. */
class RejectsTest {
    private static final String COUNTER = "rondo.rejected-rows";

    record Item(long id, String name, double price) {}

    record Positive(long id) {
        Positive {
            if (id < 0) {
                throw new IllegalArgumentException("negative");
            }
        }
    }

    record Nullable(Long id) {}

    @TempDir
    Path directory;

    /** Knows nothing of rejects. */
    public static final class Ids implements Program {
        @Override
        public void define(Plan plan, Args args) {
            String in = args.get(0);
            Dataset<Long, Item> items =
                    plan.read(in.endsWith("csv") ? Csv.rows(in, Item.class) : Json.rows(in, Item.class));
            if (args.get(1).equals("twice")) {
                items = items.union(plan.read(Csv.rows(in, Item.class)));
            }
            items.map(Item::id).write(Text.values(in + "-out"));
        }
    }

    private TestJob ids(Path file, String how) {
        return TestJob.of(Ids.class, file, how).setting("rondo.split-size", "8k");
    }

    private TestJob settingAside(Path file, String how) {
        return ids(file, how).setting("rondo.rejects", directory.resolve("bad"));
    }

    private static List<Reject> rejects(Result result, String output) throws IOException {
        return MemoryFile.text(result.text(output)).rows(Json.rows("in", Reject.class));
    }

    /** A thousand rows in several slices. Line 3 has a bad value, and line 901 is cut short. */
    private Path items() throws IOException {
        List<String> lines = new ArrayList<>(List.of("id,name,price"));
        LongStream.rangeClosed(2, 1001).forEach(id -> lines.add(id + ",an article with a name,12.50"));
        lines.set(2, "3,a,twelve");
        lines.set(900, "901,an art");
        return Files.write(directory.resolve("items.csv"), lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json"})
    void eachRowIsAcceptedOrRejectedWithItsLineAndText(String format) throws Exception {
        long first = Long.getLong("rondo.seed", System.nanoTime());
        for (long seed = first; seed < first + Integer.getInteger("rondo.files", 1); seed++) {
            Random random = new Random(seed);
            boolean csv = format.equals("csv");
            List<String> lines = new ArrayList<>(csv ? List.of("id,name,price") : List.of());
            List<String> expected = new ArrayList<>();
            StringBuilder good = new StringBuilder();
            int oneIn = 4 + random.nextInt(100);
            for (int rows = 100 + random.nextInt(1500); lines.size() < rows; ) {
                int line = lines.size() + 1;
                int kind = line > 3 && random.nextInt(oneIn) == 0 ? random.nextInt(4) : -1;
                String name = "Köln".repeat(1 + random.nextInt(5));
                String price = kind == 0 ? "oops" : kind == 1 ? "" : "1.5";
                String whole = csv
                        ? line + "," + name + "," + price
                        : "{\"id\":%d,\"name\":\"%s\",\"price\":%s}"
                                .formatted(line, name, price.isEmpty() ? "null" : '"' + price + '"');
                String text = kind == 2 ? whole.substring(0, whole.lastIndexOf(',')) : kind == 3 ? "" : whole;
                lines.add(text);
                if (kind < 0) {
                    good.append(line).append('\n');
                } else if (!text.isEmpty()) {
                    expected.add(line + " " + (kind == 2 ? null : "price") + " " + text);
                }
            }
            Path file = Files.writeString(
                    directory.resolve("a." + format), String.join(random.nextBoolean() ? "\n" : "\r\n", lines));

            Result result = LocalJobRunner.run(settingAside(file, "once"));

            assertEquals(good.toString(), result.text("main"), "seed " + seed);
            assertEquals(
                    expected,
                    rejects(result, "rejects").stream()
                            .map(reject -> reject.line() + " " + reject.column() + " " + reject.text())
                            .toList(),
                    "seed " + seed);
            assertEquals(expected.size(), result.counters().get(COUNTER), "seed " + seed);
        }
    }

    @Test
    void theFileOfRejectsIsUnicodeWhateverARowHolds() throws Exception {
        Path file = Files.writeString(
                directory.resolve("a.json"), "{\"id\":1,\"price\":1,\"name\":\"a\"}\nK\u00f6ln\t\"\\\0\n");
        Result result = LocalJobRunner.run(settingAside(file, "once"));
        assertEquals("Köln\t\"\\\0", rejects(result, "rejects").get(0).text());
    }

    /** Values that no step reads are checked by other code than those that are parsed. */
    @Test
    void aValueIsRejectedWhetherOrNotItIsRead() throws IOException {
        record Row(int id, byte small, int whole, LocalDate day) {}
        List<String> usual = List.of("1", "99", "12345678", "2024-12-28");
        StringBuilder text = new StringBuilder("id,small,whole,day\n");
        List<String> values = new ArrayList<>(List.of("", "NA", "128", "2147483647", "2147483648", "2023-02-29"));
        values.addAll(List.of("2024-02-29", "2024-04-31", "2024-00-01", "2024-01-00", "2024-01-011", "\"7\""));
        for (String value : usual) {
            for (int at = 0; at < value.length(); at++) {
                for (char other : "039/:-.a ".toCharArray()) {
                    values.add(value.substring(0, at) + other + value.substring(at + 1));
                }
            }
        }
        values.removeIf(value -> value.matches("\\d\\d?[-/.]\\d.*|\\d{9,}")); // as dates, these fail the job
        for (String value : values) {
            text.append("1,%s,1,\n1,1,%<s,\n1,1,1,%<s\n".formatted(value));
        }
        MemoryFile file = MemoryFile.text(text + "1,1,2147483647,\n1,1,2147483648,\n");
        List<List<String>> rejected = List.of(new ArrayList<>(), new ArrayList<>());
        for (List<String> found : rejected) {
            try (var reader = Csv.rows("in", Row.class).format().open(file, file.slice(0, file.bytes.length))) {
                BitSet read = new BitSet();
                read.set(0, rejected.get(0).isEmpty() ? usual.size() : 1);
                ((RejectingReader) reader).setAside((key, line, row, column, reason) -> found.add(row + reason));
                ((BatchReader) reader).select(read);
                assertTrue(((BatchReader) reader).nextBatch(new int[1024]) > 0);
            }
        }
        assertFalse(rejected.get(0).isEmpty());
        assertEquals(rejected.get(0), rejected.get(1));
    }

    @Test
    void aRowThatTwoStepsReadIsOneReject() throws Exception {
        Path file = items();
        Result result = LocalJobRunner.run(settingAside(file, "twice").setting("rondo.max-rejects", 2));

        assertEquals(2 * 998, result.text("main").lines().count());
        assertEquals(2, result.counters().get(COUNTER));
        List<Reject> rejects = rejects(result, "rejects");
        assertEquals(List.of(3L, 901L), rejects.stream().map(Reject::line).toList());
        assertEquals(file.toUri().toString(), rejects.get(0).file());
        assertTrue(rejects.get(0).reason().startsWith("\"twelve\" cannot be read as double"), rejects::toString);
    }

    @Test
    void aLimitIsACountOrAShare() throws Exception {
        TestJob job = settingAside(items(), "once");
        assertEquals(
                2,
                LocalJobRunner.run(job.setting("rondo.max-rejects", "0.2%"))
                        .counters()
                        .get(COUNTER));
        assertRefused(job.setting("rondo.max-rejects", "0.19%"), "2 rows are bad among 1,000, and the limit is 0.19%");
        assertRefused(job.setting("rondo.max-rejects", 1), "2 rows are bad, and the limit is 1");
        assertRefused(job.setting("rondo.max-rejects", 0), "items.csv at line 3: in column price");
        assertRefused(job.setting("rondo.max-rejects", "0.01"), "or a percentage such as 0.5%");
        TestJob nowhere = ids(items(), "once").setting("rondo.max-rejects", 5);
        assertTrue(assertThrows(IllegalPlan.class, () -> LocalJobRunner.run(nowhere))
                .getMessage()
                .contains("--rejects PATH"));
    }

    private static void assertRefused(TestJob job, String part) {
        String message = assertThrows(RondoException.class, () -> LocalJobRunner.run(job))
                .getMessage();
        assertTrue(message.contains(part), message);
    }

    @Test
    void otherwiseTheFailureNamesLineTextAndOptionsInAnySlice() throws IOException {
        Path file = items();
        Files.writeString(file, Files.readString(file).replace("twelve", "12"));
        String message = assertThrows(UnreadableInput.class, () -> LocalJobRunner.run(ids(file, "once")))
                .getMessage();
        for (String part : List.of("at line 901: ", "The row: 901,an art\n", "--rejects PATH", "--max-rejects")) {
            assertTrue(message.contains(part), message);
        }
        assertFalse(message.contains("withMultiline"), message);
    }

    @Test
    void aFileThatIsBadAsAWholeStillFails() throws IOException {
        Path file = Files.writeString(directory.resolve("other.csv"), "a,b\n1,2\n");
        for (TestJob job : List.of(settingAside(file, "once"), ids(file, "once"))) {
            String message = assertThrows(UnreadableInput.class, () -> LocalJobRunner.run(job))
                    .getMessage();
            assertFalse(message.contains("--rejects"), message);
        }
    }

    @Test
    void aValueWithSeveralMeaningsIsNoReject() throws IOException {
        record Event(int id, LocalDate day) {}
        String path = Files.writeString(directory.resolve("a.csv"), "id,day\n1,03/04/2024\n")
                .toString();
        Program program = (plan, args) -> write(plan.readWithRejects(Csv.rows(path, Event.class), RejectLimit.NONE));
        String message = assertThrows(UnreadableInput.class, () -> LocalJobRunner.run(program, 1))
                .getMessage();
        assertTrue(message.contains("@Column"), message);
    }

    @ParameterizedTest
    @EnumSource
    void aNullForAPrimitiveAndARefusalOfTheConstructorAreRejects(Format format) throws Exception {
        List<Nullable> rows = Stream.of(1L, -2L, 3L, null).map(Nullable::new).toList();
        MemoryFile file = format == Format.CSV
                ? MemoryFile.text("id,x\n1,a\n-2,a\n3,a\n,a\n")
                : MemoryFile.of(format.output(), Nullable.class, rows);
        Path path = Files.write(directory.resolve(file.name), file.bytes);
        Result result = LocalJobRunner.run(
                (plan, args) -> {
                    var input = format.input(Positive.class);
                    var any = new Input<>(List.of(path.toString()), input.format(), input.keyType(), input.valueType());
                    write(plan.readWithRejects(any, RejectLimit.ofShare(0.5)));
                },
                1);

        assertEquals("Positive[id=1]\nPositive[id=3]\n", result.text("main"));
        List<Reject> rejects = rejects(result, "main-2");
        long header = format == Format.CSV ? 1 : 0;
        assertEquals(
                List.of(header + 2, header + 4),
                rejects.stream().map(Reject::line).toList());
        assertTrue(rejects.get(0).reason().contains("negative"), rejects::toString);
        assertEquals("id", rejects.get(1).column());
    }

    @ParameterizedTest
    @EnumSource
    void aFailedReadIsNoReject(Format format) throws IOException {
        MemoryFile file = MemoryFile.of(
                format.output(),
                Nullable.class,
                LongStream.range(0, 500).mapToObj(Nullable::new).toList());
        file.failAfter = file.bytes.length / 2;
        List<String> rejected = new ArrayList<>();
        try (var reader = format.input(Positive.class).format().open(file, file.slice(0, file.bytes.length))) {
            ((RejectingReader) reader).setAside((key, line, text, column, reason) -> rejected.add(reason));
            assertThrows(EOFException.class, () -> {
                while (reader.next()) {
                    assertTrue(reader.value().id() < 500);
                }
            });
        }
        assertEquals(List.of(), rejected);
    }

    private static void write(WithRejects<?, ?> both) {
        both.accepted().map(Object::toString).write(Text.values("good"));
        both.rejects().write(Json.rows("bad"));
    }

    private static long parse(String line) throws IOException {
        return switch (line) {
            case "state" -> throw new IllegalStateException("a fault of the program");
            case "io" -> throw new EOFException("a failed read");
            case "unchecked" -> throw new UncheckedIOException(new EOFException("a failed read"));
            case "wrapped" -> throw new RuntimeException(new ExecutionException(new EOFException("a failed read")));
            case "own" -> throw new IllegalArgumentException(new EOFException("the record ends early"));
            default -> Long.parseLong(line);
        };
    }

    private Result parsing(String text, RejectLimit limit, Class<?>... named) throws Exception {
        String path = Files.writeString(directory.resolve("lines"), text).toString();
        return LocalJobRunner.run(
                (plan, args) -> write(plan.read(Text.lines(path))
                        .filter(line -> !line.startsWith("#"))
                        .mapWithRejects(RejectsTest::parse, limit, named)),
                1);
    }

    @Test
    void aFunctionRejectsItsRecordOnlyForANamedException() throws Exception {
        Result result = parsing("# a comment\n1\ntwo\n3\n", RejectLimit.ofCount(1), IllegalArgumentException.class);
        assertEquals("1\n3\n", result.text("main"));
        assertEquals(
                List.of(new Reject(
                        directory.resolve("lines").toUri().toString(),
                        3L,
                        "two",
                        null,
                        "java.lang.NumberFormatException: For input string: \"two\"")),
                rejects(result, "main-2"));

        RejectLimit any = RejectLimit.NONE;
        assertThrows(IllegalStateException.class, () -> parsing("state\n", any, NumberFormatException.class));
        assertThrows(EOFException.class, () -> parsing("io\n", any, Exception.class));
        assertThrows(UncheckedIOException.class, () -> parsing("unchecked\n", any, RuntimeException.class));
        assertThrows(RuntimeException.class, () -> parsing("wrapped\n", any, Exception.class));
        assertThrows(RuntimeException.class, () -> parsing("wrapped\n", any, RuntimeException.class));
        assertEquals(
                2,
                parsing("1\nwrapped\nown\n", any, RuntimeException.class, EOFException.class)
                        .counters()
                        .get(COUNTER));
        assertEquals(
                1,
                parsing("1\nown\n", any, IllegalArgumentException.class)
                        .counters()
                        .get(COUNTER));
        assertEquals(
                2,
                parsing("1\nio\nunchecked\n", any, EOFException.class)
                        .counters()
                        .get(COUNTER));
        assertThrows(RondoException.class, () -> parsing("#\n#\n1\nx\n", RejectLimit.ofShare(0.4), Exception.class));
    }

    @Test
    void whatALaterStepThrowsIsNoRejectAndARecordOfAShuffleHasNoFile() throws Exception {
        String path = Files.writeString(directory.resolve("lines"), "1\nx\nx\n").toString();
        Result result = LocalJobRunner.run(
                (plan, args) -> write(plan.read(Text.lines(path))
                        .distinct()
                        .mapWithRejects(RejectsTest::parse, RejectLimit.NONE, Exception.class)),
                2);
        Reject reject = rejects(result, "main-2").get(0);
        assertEquals(1, result.counters().get(COUNTER));
        assertEquals("x", reject.text());
        assertNull(reject.file());
        assertNull(reject.line());

        assertThrows(
                NumberFormatException.class,
                () -> LocalJobRunner.run(
                        (plan, args) -> {
                            var lines = plan.read(Text.lines(path))
                                    .mapWithRejects(String::strip, RejectLimit.NONE, Exception.class);
                            lines.accepted().map(RejectsTest::parse).write(Text.values("good"));
                            lines.rejects().write(Json.rows("bad"));
                        },
                        1));
    }

    @Test
    @Tag("full")
    void aTaskGivesUpOnAnInputThatIsAllBad() {
        String message = assertThrows(
                        RondoException.class,
                        () -> parsing("x\n".repeat(100_010), RejectLimit.ofCount(5), Exception.class))
                .getMessage();
        assertTrue(message.startsWith("Far more rows are bad than the limit of 5"), message);
    }

    @Test
    void mistakesOfAProgramAreRefused() {
        assertIllegal(
                "would vanish unseen",
                (plan, args) -> plan.readWithRejects(Csv.rows("in", Item.class), RejectLimit.NONE)
                        .accepted()
                        .write(Csv.rows("out")));
        assertIllegal("then mapWithRejects", (plan, args) -> plan.readWithRejects(Text.lines("in"), RejectLimit.NONE));
        assertIllegal("One per cent is 0.01", (plan, args) -> RejectLimit.ofShare(5));
        assertIllegal("names no exception", naming());
        assertIllegal("is none", naming(OutOfMemoryError.class));
        assertIllegal("may be a failed read", naming(IOException.class));
    }

    private static Program naming(Class<?>... named) {
        return (plan, args) -> plan.read(Text.lines("in")).mapWithRejects(String::strip, RejectLimit.NONE, named);
    }

    private static void assertIllegal(String part, Program program) {
        String message = assertThrows(IllegalPlan.class, () -> LocalJobRunner.run(program, 1))
                .getMessage();
        assertTrue(message.contains(part), message);
    }
}
