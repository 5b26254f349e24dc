package io.rondo.tests.tables;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.io.LocalOutputFile;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;

/** Writes Parquet with that project's own writer, in random encodings and with small pages and row groups. */
final class ParquetFiles {
    private ParquetFiles() {}

    static void write(Path file, Schema schema, List<Object[]> rows, Dice dice) throws IOException {
        String columns = schema.each(i -> column("c" + i, schema.fields().get(i), dice), " ");
        MessageType type = MessageTypeParser.parseMessageType("message rows { " + columns + " }");
        try (ParquetWriter<Group> writer = ExampleParquetWriter.builder(new LocalOutputFile(file))
                .withConf(new PlainParquetConfiguration())
                .withType(type)
                .withWriterVersion(dice.pick(WriterVersion.values()))
                .withDictionaryEncoding(!dice.oneIn(3))
                .withDictionaryPageSize(dice.pick(256, 1 << 20)) // a full one ends the dictionary within a row group
                .withByteStreamSplitEncoding(dice.oneIn(4))
                .withMinRowCountForPageSizeCheck(7)
                .withPageRowCountLimit(dice.pick(7, 100, 20_000))
                .withRowGroupSize(dice.pick(2_000L, 20_000L, 1L << 24))
                .build()) {
            for (Object[] row : rows) {
                Group group = new SimpleGroup(type);
                for (int i = 0; i < row.length; i++) {
                    add(group, i, row[i]);
                }
                writer.write(group);
            }
        }
    }

    private static String column(String name, Field field, Dice dice) {
        String form = switch (field.type()) {
            case BOOLEAN, FLOAT, DOUBLE -> field.type().primitive + " %s;";
            case BYTE, SHORT, INT -> "int32 %s;";
            case LONG -> "int64 %s;";
            case CHAR, STRING, COLOR -> "binary %s (STRING);";
            case DATE -> "int32 %s (DATE);";
            case INSTANT -> "int64 %s (TIMESTAMP(MILLIS,true));";
            case DECIMAL -> "int64 %s (DECIMAL(12,2));";
            case BYTES -> "binary %s;";
            case POINT -> "group %s { required int32 x; optional binary label (STRING); }";
            case CELL -> "group %s { required int64 row; optional int32 column; }";
            case WORDS -> "group %s (LIST) { repeated group list { optional binary element (STRING); } }";
        };
        return (field.nullable() || dice.oneIn(2) ? "optional " : "required ") + form.formatted(name);
    }

    private static void add(Group group, int field, Object value) {
        if (value instanceof Boolean flag) {
            group.add(field, flag);
        } else if (value instanceof Float number) {
            group.add(field, number);
        } else if (value instanceof Double number) {
            group.add(field, number);
        } else if (value instanceof Long number) {
            group.add(field, number);
        } else if (value instanceof BigDecimal number) {
            group.add(field, number.unscaledValue().longValueExact());
        } else if (value instanceof Number number) {
            group.add(field, number.intValue());
        } else if (value instanceof LocalDate date) {
            group.add(field, (int) date.toEpochDay());
        } else if (value instanceof Instant time) {
            group.add(field, time.toEpochMilli());
        } else if (value instanceof byte[] bytes) {
            group.add(field, Binary.fromConstantByteArray(bytes));
        } else if (value instanceof FieldType.Point point) {
            add(group.addGroup(field).append("x", point.x()), 1, point.label());
        } else if (value instanceof FieldType.Cell cell) {
            add(group.addGroup(field).append("row", cell.row()), 1, cell.column());
        } else if (value instanceof List<?> words) {
            Group list = group.addGroup(field);
            words.forEach(word -> add(list.addGroup(0), 0, word));
        } else if (value != null) {
            group.add(field, value.toString());
        }
    }
}
