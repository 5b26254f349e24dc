package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import io.rondo.formats.avro.AvroEncoding;
import io.rondo.formats.csv.CsvEncoding;
import io.rondo.formats.csv.CsvOptions;
import io.rondo.formats.file.RowEncoding;
import io.rondo.formats.json.JsonEncoding;
import io.rondo.formats.parquet.LibraryReader;
import io.rondo.formats.parquet.ParquetEncoding;
import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RandomRows;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.StoredValues;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.schema.Type;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rows of random schemas, in random batches, are what the formats' own libraries read or would write. */
class RandomWritingTest {
    private static final boolean LONG = Boolean.getBoolean("rondo.long");
    private static final long SEED = Long.getLong("rondo.seed", System.nanoTime());

    @Test
    void smallFiles() {
        check(16, 300);
    }

    @Test
    @Tag("full")
    void manySchemas() {
        check(LONG ? 300 : 60, 300);
    }

    @Test
    @Tag("full")
    void filesOfSeveralPages() {
        check(LONG ? 8 : 3, 70_000);
    }

    private static void check(int schemas, int maxRows) {
        Random random = new Random(SEED);
        for (int i = 0; i < schemas; i++) {
            try {
                boolean nested = i % 2 == 0;
                RandomRows rows = new RandomRows(random, nested, random.nextInt(maxRows));
                checkParquet(rows, random);
                checkAvro(rows, random);
                checkJson(rows, random);
                if (!nested) {
                    checkCsv(rows, random);
                }
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + SEED + ", schema " + i, e);
            }
        }
    }

    private static byte[] inBatches(RowEncoding encoding, RandomRows rows, Random random) throws IOException {
        return write(encoding, rows, random, () -> random.nextBoolean() ? 1 : random.nextInt(1 << random.nextInt(11)));
    }

    private static byte[] write(RowEncoding encoding, RandomRows rows, Random random, IntSupplier sizes)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RowEncoding.Rows writer = encoding.open(rows.type, out);
        for (int done = 0; done < rows.rows.size(); ) {
            int count = Math.min(sizes.getAsInt(), rows.rows.size() - done);
            List<Integer> places =
                    new ArrayList<>(IntStream.range(0, 2 * count).boxed().toList());
            Collections.shuffle(places, random);
            int[] at = places.stream().mapToInt(Integer::intValue).toArray();
            writer.write(rows.batch(done, at, count), at, count);
            done += count;
        }
        writer.finish();
        return out.toByteArray();
    }

    /** Records and lists become lists, and maps lists of keys and values in turn. */
    private static List<Object> expected(
            RandomRows rows, BiFunction<ScalarType, Object, Object> scalars, boolean textKeys) {
        List<RowType.Field> fields = rows.type.fields();
        return rows.rows.stream()
                .<Object>map(row -> IntStream.range(0, fields.size())
                        .mapToObj(i -> expected(fields.get(i).type(), row.get(i), scalars, textKeys))
                        .toList())
                .toList();
    }

    private static Object expected(
            ColumnType type, Object value, BiFunction<ScalarType, Object, Object> scalars, boolean textKeys) {
        if (value == null || type instanceof ScalarType) {
            return value == null ? null : scalars.apply((ScalarType) type, value);
        }
        List<Object> parts = new ArrayList<>();
        if (type instanceof ListType list) {
            list.elements(value).forEach(each -> parts.add(expected(list.element(), each, scalars, textKeys)));
        } else if (type instanceof MapType map) {
            ((Map<?, ?>) value).forEach((key, each) -> {
                parts.add(textKeys ? ScalarType.format(key) : scalars.apply(map.key(), key));
                parts.add(expected(map.value(), each, scalars, textKeys));
            });
        } else if (type instanceof RowType<?> row) {
            for (int i = 0; i < row.fields().size(); i++) {
                parts.add(expected(row.fields().get(i).type(), row.get(value, i), scalars, textKeys));
            }
        }
        return parts;
    }

    /** What Avro and Parquet store for a value. */
    private static Object stored(ScalarType type, Object value) {
        return switch (type.kind()) {
            case BOOLEAN, INT, LONG, FLOAT, DOUBLE -> value;
            case BYTE, SHORT -> Integer.valueOf(((Number) value).intValue());
            case DECIMAL -> ByteBuffer.wrap(type.unscaled(value).toByteArray());
            case STRING, FORMATTED -> ByteBuffer.wrap(StoredValues.utf8(value));
            case BYTES -> ByteBuffer.wrap((byte[]) value);
            case DATE -> Integer.valueOf((int) ((LocalDate) value).toEpochDay());
            case TIME, INSTANT, LOCAL_DATE_TIME -> Long.valueOf(StoredValues.micros(value));
        };
    }

    private static Object storedInParquet(ScalarType type, Object value) {
        if (type.kind() != ScalarType.Kind.DECIMAL || type.precision() > 18) {
            return stored(type, value);
        }
        return type.precision() > 9
                ? (Object) type.unscaled(value).longValueExact()
                : (Object) type.unscaled(value).intValueExact();
    }

    private static void checkParquet(RandomRows rows, Random random) throws IOException {
        RowEncoding encoding = new ParquetEncoding(
                ParquetEncoding.DEFAULT.compressions().get(random.nextInt(4)),
                random.nextBoolean() ? 1 << 25 : random.nextInt(50 * rows.rows.size() + 1));
        byte[] file = inBatches(encoding, rows, random);
        assertArrayEquals(write(encoding, rows, random, () -> 1024), file);
        assertIterableEquals(
                expected(rows, RandomWritingTest::storedInParquet, false),
                new LibraryReader(file)
                        .rows.stream().map(RandomWritingTest::fromParquet).toList());
    }

    private static List<Object> fromParquet(Group group) {
        List<Object> parts = new ArrayList<>();
        for (int field = 0; field < group.getType().getFieldCount(); field++) {
            Type type = group.getType().getType(field);
            int count = group.getFieldRepetitionCount(field);
            if (type.isRepetition(Type.Repetition.REPEATED)) {
                for (int i = 0; i < count; i++) {
                    parts.addAll(fromParquet(group.getGroup(field, i)));
                }
            } else if (count == 0 || !type.isPrimitive()) {
                parts.add(count == 0 ? null : fromParquet(group.getGroup(field, 0)));
            } else {
                parts.add(
                        switch (type.asPrimitiveType().getPrimitiveTypeName()) {
                            case BOOLEAN -> group.getBoolean(field, 0);
                            case INT32 -> group.getInteger(field, 0);
                            case INT64 -> group.getLong(field, 0);
                            case FLOAT -> group.getFloat(field, 0);
                            case DOUBLE -> group.getDouble(field, 0);
                            default -> group.getBinary(field, 0).toByteBuffer();
                        });
            }
        }
        return parts;
    }

    private static void checkAvro(RandomRows rows, Random random) throws IOException {
        // Avro's fast reader does not call newMap, and so loses the order of entries.
        var reader = new GenericDatumReader<Object>(null, null, new GenericData().setFastReaderEnabled(false)) {
            @Override
            protected Object newMap(Object old, int size) {
                return new LinkedHashMap<>();
            }
        };
        List<Object> read = new ArrayList<>();
        byte[] file = inBatches(new AvroEncoding("none"), rows, random);
        try (var records = new DataFileStream<>(new ByteArrayInputStream(file), reader)) {
            records.forEach(record -> read.add(fromAvro(record)));
        }
        assertIterableEquals(expected(rows, RandomWritingTest::stored, true), read);
    }

    private static Object fromAvro(Object value) {
        List<Object> parts = new ArrayList<>();
        if (value instanceof GenericRecord record) {
            record.getSchema().getFields().forEach(field -> parts.add(fromAvro(record.get(field.pos()))));
        } else if (value instanceof List<?> list) {
            list.forEach(each -> parts.add(fromAvro(each)));
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> Collections.addAll(parts, key.toString(), fromAvro(each)));
        } else {
            return value instanceof CharSequence text ? ByteBuffer.wrap(StoredValues.utf8(text.toString())) : value;
        }
        return parts;
    }

    private static void checkJson(RandomRows rows, Random random) throws IOException {
        List<Object> read = new ArrayList<>();
        try (JsonParser parser = new JsonFactory().createParser(inBatches(new JsonEncoding(false), rows, random))) {
            while (parser.nextToken() != null) {
                assertEquals(read.size() + 1, parser.currentTokenLocation().getLineNr());
                read.add(fromJson(parser, rows.type));
            }
        }
        assertIterableEquals(expected(rows, (type, value) -> ScalarType.format(value), true), read);
    }

    private static Object fromJson(JsonParser parser, ColumnType type) throws IOException {
        if (parser.currentToken().isScalarValue()) {
            return parser.getValueAsString();
        }
        List<Object> parts = new ArrayList<>();
        while (!parser.nextValue().isStructEnd()) {
            if (type instanceof ListType list) {
                parts.add(fromJson(parser, list.element()));
            } else if (type instanceof MapType map) {
                Collections.addAll(parts, parser.currentName(), fromJson(parser, map.value()));
            } else {
                RowType.Field field = ((RowType<?>) type).fields().get(parts.size());
                assertEquals(field.name(), parser.currentName());
                parts.add(fromJson(parser, field.type()));
            }
        }
        return parts;
    }

    private static void checkCsv(RandomRows rows, Random random) throws IOException {
        CsvOptions options = new CsvOptions(
                ",,,\t.-1E".charAt(random.nextInt(8)),
                false,
                false,
                List.of("", "", "N", "0").get(random.nextInt(4)));
        StringWriter expected = new StringWriter();
        List<ScalarType> types = rows.type.scalars("CSV");
        boolean quotesNull = types.size() == 1
                && !Set.of(ScalarType.Kind.STRING, ScalarType.Kind.BYTES)
                        .contains(types.get(0).kind());
        QuoteStrategy quotes = new QuoteStrategy() {
            @Override
            public boolean quoteEmpty(int line, int field) {
                return quotesNull || rows.rows.get(line - 1).get(field) != null;
            }

            @Override
            public boolean quoteValue(int line, int field, String text) {
                return rows.rows.get(line - 1).get(field) != null
                        && (text.equals(options.nullText()) || text.startsWith("\uFEFF") || text.matches("(?s)'.*'"));
            }
        };
        try (CsvWriter writer = CsvWriter.builder()
                .fieldSeparator(options.delimiter())
                .commentCharacter('\0')
                .lineDelimiter(LineDelimiter.LF)
                .quoteStrategy(quotes)
                .build(expected)) {
            for (List<Object> row : rows.rows) {
                writer.writeRecord(row.stream()
                        .map(value -> value == null ? options.nullText() : ScalarType.format(value))
                        .toList());
            }
        }
        assertEquals(
                expected.toString(),
                new String(inBatches(new CsvEncoding(options), rows, random), StandardCharsets.UTF_8));
    }
}
