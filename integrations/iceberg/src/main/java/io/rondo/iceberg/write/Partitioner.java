package io.rondo.iceberg.write;

import io.rondo.api.IllegalPlan;
import io.rondo.formats.row.BadValue;
import io.rondo.iceberg.read.StoredScalars;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.apache.iceberg.PartitionData;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.transforms.Transform;
import org.apache.iceberg.transforms.UnknownTransform;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;

/**
 * Finds the partition of a record, as a text: each value is a dot and the hex digits of Iceberg's binary form, or a dash
 * for null.
 */
final class Partitioner {
    private static final HexFormat HEX = HexFormat.of();

    private record Part(String column, Function<Object, Object> value, Type type) {}

    private final List<Part> parts = new ArrayList<>();

    /** @throws IllegalPlan if a transform is unknown */
    Partitioner(PartitionSpec spec, ColumnMapping rows) {
        this(spec, rows::find);
    }

    /** @param columns as {@link ColumnMapping#find} */
    @SuppressWarnings("unchecked")
    Partitioner(PartitionSpec spec, IntFunction<UnaryOperator<Object>> columns) {
        for (PartitionField field : spec.fields()) {
            if (field.transform() instanceof UnknownTransform) {
                throw new IllegalPlan("The table is partitioned by " + field.transform()
                        + ", which Rondo does not know. Write it with another engine.");
            } else if (field.transform().isVoid()) { // its column may have been dropped
                parts.add(new Part(field.name(), record -> null, Types.IntegerType.get()));
                continue;
            }
            Type source = spec.schema().findType(field.sourceId());
            Function<Object, Object> transform = ((Transform<Object, Object>) field.transform()).bind(source);
            UnaryOperator<Object> column = columns.apply(field.sourceId());
            String name = spec.schema().findColumnName(field.sourceId());
            parts.add(new Part(
                    name,
                    record -> transform.apply(forTransform(column.apply(record), name)),
                    field.transform().getResultType(source)));
        }
    }

    private static Object forTransform(Object value, String column) {
        try {
            return StoredScalars.toIceberg(value);
        } catch (BadValue e) {
            throw e.in(column);
        }
    }

    /** Throws {@link BadValue}. */
    String of(Object record) {
        StringBuilder text = new StringBuilder();
        for (Part part : parts) {
            Object value = part.value.apply(record);
            if (value != null) {
                requireFit(value, part);
            }
            append(value, part.type, text);
        }
        return text.toString();
    }

    /** The text for the values of a file's partition. */
    static String textOf(StructLike partition, PartitionSpec spec) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < partition.size(); i++) {
            append(
                    partition.get(i, Object.class),
                    spec.partitionType().fields().get(i).type(),
                    text);
        }
        return text.toString();
    }

    private static void append(Object value, Type type, StringBuilder text) {
        if (value == null) {
            text.append('-');
        } else {
            HEX.formatHex(text.append('.'), ByteBuffers.toByteArray(Conversions.toByteBuffer(type, value)));
        }
    }

    /** The library would notice these only when it writes a manifest, which is after the decision. */
    private static void requireFit(Object value, Part part) {
        boolean fits = part.type instanceof Types.DecimalType decimal
                ? ((BigDecimal) value).precision() <= decimal.precision()
                : !(part.type instanceof Types.FixedType fixed) || ((ByteBuffer) value).remaining() == fixed.length();
        if (!fits) {
            throw new BadValue("the value of its partition does not fit " + part.type).in(part.column);
        }
    }

    /** The values of such a text. */
    static StructLike parse(String text, PartitionSpec spec) {
        PartitionData values = new PartitionData(spec.partitionType());
        String[] parts = text.split("(?=[.-])", -1);
        for (int i = 0; i < values.size(); i++) {
            if (!parts[i].equals("-")) {
                ByteBuffer bytes = ByteBuffer.wrap(HEX.parseHex(parts[i], 1, parts[i].length()));
                Object value = Conversions.fromByteBuffer(values.getType(i), bytes);
                values.set(i, value instanceof CharSequence characters ? characters.toString() : value);
            }
        }
        return values;
    }
}
