package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Args;
import io.rondo.api.Dataset;
import io.rondo.api.Function1;
import io.rondo.api.Plan;
import io.rondo.api.Program;
import io.rondo.api.Text;
import io.rondo.api.io.FileSlice;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.api.local.TestJob;
import io.rondo.engine.data.batch.Ranges;
import io.rondo.engine.data.batch.SkippingReader;
import io.rondo.engine.planned.analysis.FilterRanges;
import io.rondo.engine.recorded.Plans;
import io.rondo.engine.recorded.graph.JobPlan;
import io.rondo.engine.recorded.reject.RejectingReader;
import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Row groups and pages that filters cannot accept are left out, and nobody can tell. {@code -Drondo.files=1000} tries more. */
@SuppressWarnings("BigDecimalEquals")
class SkippingTest {
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());
    private static final List<String> TEXTS =
            List.of("", "a", "ab", "abcd", "abce", "z", "\u00e9", "\uffee", "\ud83d\ude00");

    record Row(
            long id,
            Integer small,
            Double real,
            String text,
            BigDecimal price,
            LocalDate day,
            LocalDateTime time,
            Boolean flag) {}

    /** A way to store a component: its type with % for the name, and the stored value for a small number. */
    private record Form(String type, LongFunction<Object> stored) {}

    private static final List<List<Form>> FORMS = List.of(
            List.of(
                    new Form("int64 %", n -> n),
                    new Form("int32 % (UINT_32)", n -> (int) n),
                    new Form("int64 % (UINT_64)", n -> n)),
            List.of(
                    new Form("int32 %", n -> (int) n),
                    new Form("int64 %", n -> n == 9 ? 1L << 40 : n),
                    new Form("binary % (STRING)", n -> utf8("" + n))),
            List.of(
                    new Form("double %", SkippingTest::real),
                    new Form("float %", n -> (float) real(n)),
                    new Form("int64 % (DECIMAL(18,1))", n -> n * 5)),
            List.of(new Form("binary % (STRING)", n -> utf8(text(n))), new Form("int64 %", n -> n)),
            List.of(
                    new Form("int32 % (DECIMAL(9,1))", n -> (int) n * 10),
                    new Form(
                            "binary % (DECIMAL(20,2))",
                            n -> BigInteger.valueOf(n * 100).toByteArray())),
            List.of(new Form("int32 % (DATE)", n -> (int) n * 100)),
            List.of(
                    new Form("int64 % (TIMESTAMP(MILLIS,true))", n -> n * 40_000_000),
                    new Form("int64 % (TIMESTAMP(NANOS,false))", n -> n * 40_000_000_000_000L)),
            List.of(new Form("boolean %", n -> n > 0)));

    @TempDir
    Path directory;

    private static double real(long n) {
        return n == 7 ? Double.NaN : n == -1 ? -0.0 : n / 2.0;
    }

    private static String text(long n) {
        return TEXTS.get(Math.floorMod(n, TEXTS.size()));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<Function1<Row, Boolean>> comparisons(int n) {
        double real = real(n);
        String text = text(n);
        BigDecimal price = BigDecimal.valueOf(n * 10L, 1);
        LocalDate day = LocalDate.ofEpochDay(n * 100L);
        LocalDateTime time = LocalDate.EPOCH.atStartOfDay().plusSeconds(n * 40_000L);
        Set<Integer> members = Set.of(n, n + 3);
        return List.of(
                row -> row.id() > n,
                row -> row.id() == n,
                row -> real >= row.id(),
                row -> row.small() <= n,
                row -> row.small() == null,
                row -> row.small() != null && row.small() != n,
                row -> members.contains(row.small()),
                row -> row.real() < real,
                row -> row.real() >= real,
                row -> row.real() == real,
                row -> row.real().equals(real),
                row -> row.text().compareTo(text) < 0,
                row -> text.compareTo(row.text()) <= 0,
                row -> text.equals(row.text()),
                row -> row.price().compareTo(price) > 0,
                row -> Objects.equals(price, row.price()),
                row -> row.price().signum() < 0,
                row -> row.day().isBefore(day),
                row -> day.isEqual(row.day()),
                row -> row.day().getYear() == day.getYear(),
                row -> row.time().isAfter(time),
                row -> row.time().toLocalDate().equals(time.toLocalDate()),
                Row::flag);
    }

    private static List<Function1<Row, Boolean>> filters(Random random) {
        int n = random.nextInt(21) - 10;
        double real = real(n);
        String text = text(n);
        BigDecimal price = BigDecimal.valueOf(n * 10L, 1);
        List<Function1<Row, Boolean>> all = new ArrayList<>(comparisons(n));
        all.addAll(List.<Function1<Row, Boolean>>of(
                row -> !(row.real() < real),
                row -> !(real <= row.real()),
                row -> row.real() != real,
                row -> row.text().startsWith(text),
                row -> !row.text().startsWith(text),
                row -> row.text().isBlank(),
                row -> !row.text().isEmpty(),
                row -> !row.text().isBlank() && row.id() > n,
                row -> YearMonth.from(row.day()).isAfter(YearMonth.of(1970, 1).plusMonths(n)),
                row -> !row.real().equals(real),
                row -> !text.equals(row.text()),
                row -> !price.equals(row.price()),
                row -> row.id() >= n && row.id() < n + 2,
                row -> row.small() > n && row.id() < n,
                row -> row.id() < n && row.small() > n,
                row -> row.id() < -8 || !(row.flag() || row.real() > real),
                row -> row.flag() ? row.id() > n : row.small() == n,
                row -> 6 / row.small() > 1 && row.id() > n));
        return all;
    }

    private static byte[] randomFile(Random random) throws IOException {
        List<Form> forms = FORMS.stream()
                .map(all -> all.get(random.nextInt(3) > 0 ? 0 : random.nextInt(all.size())))
                .toList();
        StringBuilder schema = new StringBuilder("message m {");
        for (int i = 0; i < forms.size(); i++) {
            schema.append("optional ")
                    .append(forms.get(i).type().replace("%", Row.class.getRecordComponents()[i].getName()))
                    .append(";");
        }
        int pageRows = 1 + random.nextInt(4);
        List<Object[]> rows = new ArrayList<>();
        int[] middles = new int[forms.size()];
        for (int number = 0; number < 12 * pageRows; number++) {
            if (number % pageRows == 0) {
                Arrays.setAll(middles, i -> random.nextInt(19) - 10);
            }
            Object[] row = new Object[forms.size()];
            Arrays.setAll(
                    row,
                    i -> random.nextInt(i == 0 ? 200 : 10) == 0
                            ? null
                            : forms.get(i).stored().apply(middles[i] + (long) random.nextInt(3)));
            rows.add(row);
        }
        ParquetProperties.Builder properties = ParquetProperties.builder()
                .withStatisticsTruncateLength(1 + random.nextInt(5))
                .withColumnIndexTruncateLength(1 + random.nextInt(5))
                .withPageRowCountLimit(pageRows)
                .withMinRowCountForPageSizeCheck(1);
        if (random.nextInt(3) == 0) {
            properties.withStatisticsEnabled(
                    Row.class.getRecordComponents()[random.nextInt(forms.size())].getName(), false);
        }
        return RandomFile.write(
                MessageTypeParser.parseMessageType(schema + "}"),
                rows,
                properties.build(),
                CompressionCodecName.UNCOMPRESSED,
                pageRows * (random.nextBoolean() ? 1 : 2 + random.nextInt(5)));
    }

    /** What can be seen of a filter over a file, and the number of skipped rows. */
    private record Run(List<String> seen, long skipped) {}

    private static Run run(byte[] bytes, Function1<Row, Boolean> filter, Ranges ranges) throws Exception {
        List<String> seen = new ArrayList<>();
        FileSlice slice = new FileSlice("file:/a", "", 0, bytes.length, bytes.length, List.of());
        try (var reader = Parquet.rows("a", Row.class).format().open(new MemoryFile("a", bytes), slice)) {
            ((SkippingReader) reader).skipOutside(ranges);
            ((RejectingReader) reader).setAside((key, line, text, column, reason) -> seen.add(key + " " + reason));
            while (reader.next()) {
                try {
                    if (filter.apply(reader.value())) {
                        seen.add(reader.key() + " " + reader.value());
                    }
                } catch (RuntimeException e) {
                    seen.add(reader.key() + " " + e.getClass());
                }
            }
            seen.add(((RejectingReader) reader).rows() + " rows");
            return new Run(seen, ((SkippingReader) reader).skippedRows());
        }
    }

    @Test
    @Tag("full")
    void resultsFailuresRejectsKeysAndCountsStayTheSame() throws Exception {
        long skipped = 0;
        for (long seed = SEED; seed < SEED + Integer.getInteger("rondo.files", 20); seed++) {
            Random random = new Random(seed);
            byte[] file = randomFile(random);
            for (Function1<Row, Boolean> filter : filters(random)) {
                Ranges ranges = FilterRanges.of(filter, Row.class);
                Run skipping = run(file, filter, ranges);
                assertEquals(run(file, filter, Ranges.ALL).seen, skipping.seen, "seed " + seed + ", " + ranges);
                skipped += skipping.skipped;
            }
        }
        assertTrue(skipped > 0, "seed " + SEED);
    }

    record Visit(long id, LocalDate day) {}

    private static JobPlan plan(Program program) {
        return Plans.defineWithLines(program, List.of(), Map.of());
    }

    private static String ranges(Consumer<Dataset<Long, Visit>> steps) {
        return FilterRanges.of(plan((plan, args) -> steps.accept(plan.read(Parquet.rows("in", Visit.class)))), 0)
                .toString();
    }

    @Test
    void allConsumersOfAReadMustFilter() {
        assertEquals(
                "id > 1 and id < 5",
                ranges(visits -> visits.filter(visit -> visit.id() > 1)
                        .filter(visit -> visit.id() < 5)
                        .write(Text.values("a"))));
        assertEquals("id < 1 or id > 5", ranges(visits -> {
            visits.filter(visit -> visit.id() < 1).write(Text.values("a"));
            visits.filter(visit -> visit.id() > 5).write(Text.values("b"));
        }));
        assertEquals("true", ranges(visits -> {
            visits.filter(visit -> visit.id() < 1).write(Text.values("a"));
            visits.write(Text.values("b"));
        }));
        assertEquals(
                "true",
                ranges(visits -> visits.map(visit -> new Visit(-visit.id(), null))
                        .filter(visit -> visit.id() > 1)
                        .write(Text.values("a"))));
        assertEquals(
                "true",
                ranges(visits -> visits.filter(visit -> visit.hashCode() > 0)
                        .filter(visit -> visit.id() > 1)
                        .write(Text.values("a"))));
    }

    public static final class Recent implements Program {
        @Override
        public void define(Plan plan, Args args) {
            LocalDate first = LocalDate.parse("2025-01-02");
            plan.read(Parquet.rows(args.get(0), Visit.class))
                    .filter(visit -> !visit.day().isBefore(first))
                    .map(Visit::id)
                    .write(Text.values("out"));
        }
    }

    private Path partition(String day, long id) throws IOException {
        byte[] file = RandomFile.write(
                MessageTypeParser.parseMessageType("message m { required int64 id; }"),
                List.<Object[]>of(new Object[] {id}),
                ParquetProperties.builder().build(),
                CompressionCodecName.UNCOMPRESSED,
                1);
        return Files.write(
                Files.createDirectory(directory.resolve("day=" + day)).resolve("a.parquet"), file);
    }

    @Test
    void aDirectoryIsSkippedByItsNameUnlessItsNullWouldThrow() throws Exception {
        Path old = partition("2025-01-01", 1);
        byte[] damaged = Files.readAllBytes(old);
        Arrays.fill(damaged, 4, 20, (byte) -1);
        Files.write(old, damaged);
        partition("2025-01-02", 2);
        TestJob job = TestJob.of(Recent.class, directory);
        assertEquals("2\n", LocalJobRunner.run(job).text("main"));
        partition("__HIVE_DEFAULT_PARTITION__", 3);
        String message =
                assertThrows(Exception.class, () -> LocalJobRunner.run(job)).toString();
        assertTrue(message.contains("NullPointerException"), message);
    }
}
