package io.rondo.tests.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.api.io.OutputFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A directory of files with random rows. */
record InputTable(RowFormat format, Path directory, int rows, long bytes) {
    /** Also checks that the local runner reads what was written. */
    static InputTable write(Schema schema, Class<? extends Record> type, Path directory, Dice dice) throws Exception {
        RowFormat format = RowFormat.random(schema, dice);
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        Files.createDirectories(directory);
        List<String> printed = new ArrayList<>();
        long bytes = 0;
        for (int part = 0, parts = dice.pick(1, 1, 2); part < parts; part++) {
            List<Object[]> rows = rows(schema, format, dice);
            List<Record> records = new ArrayList<>();
            for (Object[] row : rows) {
                records.add((Record) constructor.newInstance(row));
            }
            Path file = directory.resolve("part-" + part);
            if (format == RowFormat.PARQUET) {
                ParquetFiles.write(file, schema, rows, dice);
            } else {
                Files.write(file, encoded(format, type, records));
            }
            records.forEach(row -> printed.add(row.toString()));
            bytes += Files.size(file);
        }
        assertEquals(printed, format.read(directory, type), () -> format + " in " + directory + ": " + schema.source());
        return new InputTable(format, directory, printed.size(), bytes);
    }

    /** Some tables have more rows than a batch. Each column has runs of its own length, and its own share of nulls. */
    private static List<Object[]> rows(Schema schema, RowFormat format, Dice dice) {
        int count = dice.oneIn(5) ? 1_024 + dice.pick(0, 1, dice.below(1_200)) : dice.below(dice.pick(3, 60, 200, 200));
        Object[][] rows = new Object[count][schema.fields().size()];
        for (int column = 0; column < schema.fields().size(); column++) {
            Field field = schema.fields().get(column);
            int run = dice.pick(1, 1, 1, 20);
            int nullEvery = dice.pick(1, 2, 5, 5, 5, 1_500);
            int number = 0;
            for (int row = 0; row < count; row++) {
                number = row % run == 0 ? dice.below(field.values()) : number;
                Object value = field.type().of(number, field.values());
                if (value instanceof BigDecimal decimal && (format == RowFormat.PARQUET || format == RowFormat.AVRO)) {
                    value = decimal.setScale(2);
                }
                rows[row][column] = field.nullable() && dice.oneIn(nullEvery) ? null : value;
            }
        }
        return List.of(rows);
    }

    private static byte[] encoded(RowFormat format, Class<? extends Record> type, List<Record> rows)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        OutputFile file = new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                bytes.write(source, offset, length);
            }

            @Override
            public void close() {}
        };
        try (var writer =
                format.output(Path.of("unused")).format().forValues(type).open(file)) {
            for (Record row : rows) {
                writer.write(null, row);
            }
        }
        return bytes.toByteArray();
    }

    @Override
    public String toString() {
        return "%s, %d rows of %s".formatted(directory.getFileName(), rows, format);
    }
}
