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

    static final int DAYS = 30;
    private static final String HEADER = "id,shop,quantity,weight,price,day,time,size";
    private static final String EMPTY = "\"\"";
    private static final int FILES = 3;

    /** That of a column without an annotation. */
    private static final int PARQUET_SCALE = 18;

    enum Format {
        LINES,
        CSV,
        PARQUET,
        /**
         * Of small pages, whose values lie close together. The size is in the names of directories, since text for an
         * enum could be bad and would have all rows read.
         */
        FOREIGN_PARQUET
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
        if (format == Format.FOREIGN_PARQUET) {
            return clustered(count, random);
        }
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
                    orNull(FIRST_DAY.plusDays(random.nextInt(DAYS)), random),
                    Instant.ofEpochMilli(250L * (random.nextInt(2 * count) - 3)),
                    orNull(Size.values()[random.nextInt(3)], random)));
        }
        return sales;
    }

    /** Each component has a level for a stretch of rows, and in some stretches some or all of its values are odd. */
    private List<Sale> clustered(int count, SplittableRandom random) {
        List<Sale> sales = new ArrayList<>();
        int[] levels = new int[5];
        int[] oddInFour = new int[levels.length];
        int[] values = new int[levels.length];
        boolean[] odd = new boolean[levels.length];
        for (int id = 0; id < count; id++) {
            for (int i = 0; i < levels.length; i++) {
                if (id == 0 || random.nextInt(2 + count / 20) == 0) {
                    levels[i] = random.nextInt(DAYS);
                    oddInFour[i] = List.of(0, 0, 0, 1, 4).get(random.nextInt(5));
                }
                values[i] = levels[i] + random.nextInt(2);
                odd[i] = random.nextInt(4) < oddInFour[i];
            }
            sales.add(new Sale(
                    id,
                    odd[0] ? null : Values.shopOf(values[0]),
                    odd[1] ? null : Integer.valueOf(values[1] % 12),
                    odd[2] ? List.of(Double.NaN, 0.0, -0.0).get(values[2] % 3) : (values[2] - 3.5) / 4,
                    odd[3] ? null : BigDecimal.valueOf(50L * (values[3] - 3), ForeignParquet.SCALE),
                    odd[4] ? null : FIRST_DAY.plusDays(values[4]),
                    Instant.ofEpochMilli(250L * (2 * id - random.nextInt(4))),
                    Arrays.asList(Size.LARGE, Size.SMALL, null).get(FILES * id / count)));
        }
        return sales;
    }

    private <T> T orNull(T value, SplittableRandom random) {
        return habits.contains(Habit.NULLS) && random.nextInt(7) == 0 ? null : value;
    }

    void write(Path directory, RandomGraph.Scale scale, List<Sale> sales) throws Exception {
        Path files = Files.createDirectories(directory.resolve(String.valueOf(number)));

        if (format == Format.FOREIGN_PARQUET) {
            SplittableRandom random = new SplittableRandom(seed + scale.ordinal());
            for (Size size : Arrays.asList(Size.LARGE, Size.SMALL, null)) {
                Path partition = files.resolve("size=" + (size == null ? "__HIVE_DEFAULT_PARTITION__" : size));
                Files.write(
                        Files.createDirectory(partition).resolve("sales.parquet"),
                        ForeignParquet.of(
                                sales.stream()
                                        .filter(sale -> sale.size() == size)
                                        .toList(),
                                random));
            }
            return;
        }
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
