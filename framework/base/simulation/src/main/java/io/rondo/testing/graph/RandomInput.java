package io.rondo.testing.graph;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.Range;
import io.rondo.api.Text;
import io.rondo.api.local.LocalJobRunner;
import io.rondo.testing.graph.Values.Sale;
import io.rondo.testing.graph.Values.Size;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * An input of a random program: a directory of sales.
 *
 * @param small whether it has few rows at any size, as a dimension has
 */
record RandomInput(long seed, int number, Format format, boolean small, Set<Habit> habits) {
    static final LocalDate FIRST_DAY = LocalDate.of(1969, 12, 20);

    private static final String HEADER = "id,shop,quantity,weight,price,day,time,size";
    private static final String EMPTY = "\"\"";
    private static final int FILES = 3;

    /** That of a column without an annotation. */
    private static final int PARQUET_SCALE = 18;

    enum Format {
        LINES,
        CSV,
        PARQUET
    }

    Input<?, ?> declare(String directory) throws ReflectiveOperationException {
        String path = directory + "/" + number;
        return format == Format.LINES
                ? Text.lines(path)
                : (Input<?, ?>)
                        factory().getMethod("rows", String.class, Class.class).invoke(null, path, Sale.class);
    }

    /** Found by its name, since the module of the formats is built after this one. */
    private Class<?> factory() throws ClassNotFoundException {
        return Class.forName(format == Format.CSV ? "io.rondo.formats.Csv" : "io.rondo.formats.Parquet");
    }

    /** The values that a program reads. */
    List<?> values(List<Sale> sales) {
        return format == Format.LINES ? sales.stream().map(this::line).toList() : sales;
    }

    List<Sale> sales(RandomGraph.Scale scale) {
        SplittableRandom random = new SplittableRandom(31 * seed + number);
        int count = (small ? RandomGraph.Scale.FEW_ROWS : scale).rows(random);
        List<Sale> sales = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            double weight = habits.contains(Habit.ODD_DOUBLES) && random.nextInt(8) == 0
                    ? List.of(Double.NaN, 0.0, -0.0).get(random.nextInt(3))
                    : (random.nextInt(80) - 9.5) / 10;
            int digits = 2 + (habits.contains(Habit.DECIMAL_SCALES) ? random.nextInt(3) : 0);
            BigDecimal price = BigDecimal.valueOf(25L * (random.nextInt(70) - 5), 2)
                    .setScale(format == Format.PARQUET ? PARQUET_SCALE : digits);
            sales.add(new Sale(
                    random.nextInt(10) == 0 ? id / 2 : id,
                    orNull(Values.shopOf(random.nextInt()), random),
                    orNull(random.nextInt(12), random),
                    weight,
                    orNull(price, random),
                    orNull(FIRST_DAY.plusDays(random.nextInt(30)), random),
                    Instant.ofEpochMilli(250L * (random.nextInt(2 * count) - 3)),
                    orNull(Size.values()[random.nextInt(3)], random)));
        }
        return sales;
    }

    private <T> T orNull(T value, SplittableRandom random) {
        return habits.contains(Habit.NULLS) && random.nextInt(7) == 0 ? null : value;
    }

    void write(Path directory, RandomGraph.Scale scale, List<Sale> sales) throws Exception {
        Path files = Files.createDirectories(directory.resolve(String.valueOf(number)));

        // A single file of about 1,024 rows ends near the end of a batch.
        int parts = scale == RandomGraph.Scale.ONE_BATCH ? 1 : FILES;
        if (format == Format.PARQUET) {
            for (Map.Entry<String, byte[]> file : parquet(sales, parts).entrySet()) {
                Files.write(files.resolve(file.getKey()), file.getValue());
            }
            return;
        }
        for (int part = 0; part < parts; part++) {
            List<String> lines = new ArrayList<>(format == Format.CSV ? List.of(HEADER) : List.of());
            sales.subList(part * sales.size() / parts, (part + 1) * sales.size() / parts)
                    .forEach(sale -> lines.add(line(sale)));
            Files.write(files.resolve("sales-" + part), lines);
        }
    }

    @SuppressWarnings("unchecked")
    private Map<String, byte[]> parquet(List<Sale> sales, int parts) throws Exception {
        var output = (Output<Object, Record>)
                factory().getMethod("rows", String.class).invoke(null, "sales");
        return LocalJobRunner.run(
                        (plan, args) -> plan.read(Range.of(sales.size(), parts))
                                .mapWithKey((row, nothing) -> sales.get(row.intValue()))
                                .write(output),
                        1)
                .files()
                .getOrDefault("main", Map.of());
    }

    /** Where the program parses the lines, days and times are numbers: parsing their text would take a tenth of a run. */
    private String line(Sale s) {
        Object day = format == Format.CSV || s.day() == null
                ? s.day()
                : Long.valueOf(s.day().toEpochDay());
        Object time = format == Format.CSV ? s.time() : Long.valueOf(s.time().toEpochMilli());
        StringJoiner line = new StringJoiner(",");
        for (Object field : Arrays.asList(s.id(), s.shop(), s.quantity(), s.weight(), s.price(), day, time, s.size())) {
            line.add(field == null ? "" : field.equals("") ? EMPTY : field.toString());
        }
        return line.toString();
    }

    static Sale parse(String line) {
        List<String> fields = Arrays.asList(line.split(",", -1));
        return new Sale(
                Long.parseLong(fields.get(0)),
                field(fields.get(1), shop -> shop.equals(EMPTY) ? "" : shop),
                field(fields.get(2), Integer::valueOf),
                Double.parseDouble(fields.get(3)),
                field(fields.get(4), BigDecimal::new),
                field(fields.get(5), day -> LocalDate.ofEpochDay(Long.parseLong(day))),
                Instant.ofEpochMilli(Long.parseLong(fields.get(6))),
                field(fields.get(7), Size::valueOf));
    }

    private static <T> T field(String text, Function<String, T> parser) {
        return text.isEmpty() ? null : parser.apply(text);
    }

    @Override
    public String toString() {
        return "input " + number + ": " + format + (small ? ", always few rows" : "");
    }
}
