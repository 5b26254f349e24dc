package io.rondo.formats.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.base.log.Warnings;
import io.rondo.formats.Avro;
import io.rondo.formats.MemoryFile;
import io.rondo.formats.Parquet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;

/** Types that other systems write, and Rondo does not. */
class OtherTypesTest {
    /** The names a and b. */
    private static final String NAMES = "0102000102" + "6162";

    /** 1 January of the year 1 by the Julian calendar. */
    private static final int FIRST_JULIAN_DAY = -719_164;

    record Value(String x) {}

    record Moment(LocalDate day, Instant time) {}

    private static MemoryFile file(MessageType schema, Map<String, String> metadata, Group... rows) throws IOException {
        return new MemoryFile(
                "a.parquet",
                LibraryWriter.file(schema, ParquetProperties.builder().build(), List.of(rows), metadata));
    }

    private static Binary hex(String digits) {
        return Binary.fromConstantByteArray(HexFormat.of().parseHex(digits));
    }

    private static MessageType variant(String columns) {
        var group = MessageTypeParser.parseMessageType("message m { optional group x { " + columns + " } }")
                .getType(0)
                .asGroupType();
        return new MessageType(
                "m",
                org.apache.parquet.schema.Types.optionalGroup()
                        .as(LogicalTypeAnnotation.variantType((byte) 1))
                        .addFields(group.getFields().toArray(org.apache.parquet.schema.Type[]::new))
                        .named("x"));
    }

    private static Group row(MessageType schema, String value) {
        Group row = new SimpleGroup(schema);
        Group variant = row.addGroup("x").append("metadata", hex(NAMES));
        if (value != null) {
            variant.append("value", hex(value));
        }
        return row;
    }

    private static List<String> texts(MemoryFile file) throws IOException {
        return file.rows(Parquet.rows("in", Value.class)).stream().map(Value::x).toList();
    }

    @Test
    void aVariantIsItsJson() throws IOException {
        MessageType schema = variant("required binary metadata; required binary value;");
        Map<String, String> known = Map.of(
                "0cfe",
                "-2",
                "0532",
                "\"2\"",
                "04",
                "true",
                "1c000000000000f83f",
                "1.5",
                "200296000000",
                "1.50",
                "2c01000000",
                "\"1970-01-02\"",
                "300100000000000000",
                "\"1970-01-01T00:00:00.000001Z\"",
                "400100000022",
                "\"\\\"\"",
                "0302000103" + "00" + "0c07",
                "[null,7]",
                "02020001020003" + "0c07" + "08",
                "{\"a\":false,\"b\":7}");
        for (var each : known.entrySet()) {
            assertEquals(List.of(each.getValue()), texts(file(schema, Map.of(), row(schema, each.getKey()))));
        }
        MemoryFile nulls = file(schema, Map.of(), row(schema, "00"), new SimpleGroup(schema));
        assertEquals("[null, null]", texts(nulls).toString());
        for (String damaged : List.of("", "18", "03050001", "020109000100", "40ffffff7f", "7c")) {
            file(schema, Map.of(), row(schema, damaged)).assertRefused(Parquet.rows("in", Value.class), "variant");
        }
    }

    @Test
    void aShreddedVariantIsPutTogether() throws IOException {
        MessageType schema = variant("""
                required binary metadata; optional binary value;
                optional group typed_value { required group b { optional binary value; optional group typed_value (LIST) {
                    repeated group list { required group element { optional binary value; optional int64 typed_value; } } } } }
                """);
        Group both = row(schema, "0201000002" + "0c07");
        Group list = both.getGroup("x", 0).addGroup("typed_value").addGroup("b").addGroup("typed_value");
        list.addGroup("list").addGroup("element").append("typed_value", 1L);
        list.addGroup("list").addGroup("element").append("value", hex("0532"));
        Group empty = row(schema, null);
        empty.getGroup("x", 0).addGroup("typed_value").addGroup("b");
        assertEquals(
                List.of("{\"a\":7,\"b\":[1,\"2\"]}", "{}", "true"),
                texts(file(schema, Map.of(), both, empty, row(schema, "04"))));
    }

    @Test
    void anIntervalIsItsText() throws IOException {
        MessageType schema =
                MessageTypeParser.parseMessageType("message m { required fixed_len_byte_array(12) x (INTERVAL); }");
        byte[] parts = ByteBuffer.allocate(12)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(1)
                .putInt(3)
                .putInt(7_200_000)
                .array();
        MemoryFile file = file(
                schema,
                Map.of(),
                new SimpleGroup(schema).append("x", Binary.fromConstantByteArray(parts)),
                new SimpleGroup(schema).append("x", Binary.fromConstantByteArray(new byte[12])));
        assertEquals("x String", ParquetShape.of(file).inWords());
        assertEquals(List.of("P1M3DT2H", "PT0S"), texts(file));
    }

    @Test
    void markedJulianDaysAreConverted() throws IOException {
        MessageType schema = MessageTypeParser.parseMessageType(
                "message m { required int32 day (DATE); required int64 time (TIMESTAMP(MICROS,true)); }");
        long micros = FIRST_JULIAN_DAY * 86_400_000_000L + 1;
        Group[] rows = {
            new SimpleGroup(schema).append("day", FIRST_JULIAN_DAY).append("time", micros),
            new SimpleGroup(schema).append("day", 0).append("time", 0L)
        };
        Moment first = new Moment(LocalDate.of(1, 1, 1), Instant.parse("0001-01-01T00:00:00.000001Z"));
        var moments = Parquet.rows("in", Moment.class);
        for (String key : List.of("org.apache.spark.legacyDateTime", "org.apache.spark.version")) {
            MemoryFile file = file(schema, Map.of(key, "2.4.8"), rows);
            assertEquals(List.of(first, new Moment(LocalDate.EPOCH, Instant.EPOCH)), file.rows(moments));
            assertEquals(
                    List.of(first),
                    file(schema, Map.of(key, "2.4.8"), rows[0])
                            .rows(Parquet.rows("in", Moment.class, Where.equalTo("day", "0001-01-01"))));
        }
        assertEquals(
                LocalDate.of(0, 12, 30),
                file(schema, Map.of("org.apache.spark.version", "3.5.1"), rows)
                        .rows(moments)
                        .get(0)
                        .day());

        Schema stored = new Schema.Parser().parse("""
                        {"type": "record", "name": "m", "fields": [
                          {"name": "day", "type": ["null", {"type": "int", "logicalType": "date"}]},
                          {"name": "time", "type": {"type": "long", "logicalType": "timestamp-micros"}}]}""");
        var avro = new ByteArrayOutputStream();
        try (var writer = new DataFileWriter<GenericRecord>(new GenericDatumWriter<>(stored))) {
            writer.setMeta("org.apache.spark.legacyDateTime", "").create(stored, avro);
            writer.append(new GenericRecordBuilder(stored)
                    .set("day", FIRST_JULIAN_DAY)
                    .set("time", micros)
                    .build());
        }
        assertEquals(List.of(first), new MemoryFile("a.avro", avro.toByteArray()).rows(Avro.rows("in", Moment.class)));
    }

    @Test
    void nanosecondsAreNotCutInSilence() throws IOException {
        List<Moment> fine = List.of(new Moment(null, Instant.ofEpochSecond(0, 1001)));
        for (var output : List.of(Parquet.rows("out"), Avro.rows("out"))) {
            assertEquals(
                    "changed-value",
                    assertThrows(RondoException.class, () -> MemoryFile.of(output, Moment.class, fine))
                            .code());
        }
        try (var accepting = Warnings.watch(Map.of("rondo.accept", "changed-value"))) {
            assertEquals(
                    List.of(new Moment(null, Instant.ofEpochSecond(0, 1000))),
                    MemoryFile.of(Parquet.rows("out"), Moment.class, fine).rows(Parquet.rows("in", Moment.class)));
            assertEquals(1, accepting.met().size());
        }
    }
}
