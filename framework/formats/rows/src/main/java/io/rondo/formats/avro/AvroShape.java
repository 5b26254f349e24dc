package io.rondo.formats.avro;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.formats.row.BadValue;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Scalar;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.Decoder;

/** Finds the Java types of an Avro file's columns, as {@link ValueReaders} reads them. */
public final class AvroShape {
    /** A schema can name each record twice in the next, and so stand for any number of them. */
    private static final int MAX_RECORDS = 10_000;

    private final Set<String> enclosing = new HashSet<>();
    private int records;

    private AvroShape() {}

    /** Throws {@link BadValue} unless the rows are records. */
    public static Shape.Struct of(InputFile file, FileSlice slice) throws IOException {
        try (var container = new ContainerReader(file, slice) {
            @Override
            void decode(Decoder in) throws IOException {
                GenericDatumReader.skip(schema(), in);
            }
        }) {
            if (new AvroShape().of(container.schema()) instanceof Shape.Struct columns) {
                return columns;
            }
            throw new BadValue("its rows are no records, but of the type "
                    + container.schema().getType().getName());
        }
    }

    private Shape of(Schema schema) {
        return switch (schema.getType()) {
            case RECORD -> record(schema);
            case ARRAY -> new Shape.ListOf(of(schema.getElementType()));
            case MAP -> new Shape.MapOf(new Scalar(String.class), of(schema.getValueType()));
            case UNION -> union(schema.getTypes());
            default -> scalar(schema);
        };
    }

    private Shape record(Schema schema) {
        if (++records > MAX_RECORDS) {
            return new Shape.Unreadable("the schema has too many records");
        } else if (!enclosing.add(schema.getFullName())) {
            return new Shape.Unreadable("it contains itself");
        }
        List<Shape.Member> members = schema.getFields().stream()
                .map(field -> new Shape.Member(AvroLayout.columnOf(field), of(field.schema())))
                .toList();
        enclosing.remove(schema.getFullName());
        return new Shape.Struct(members);
    }

    private Shape union(List<Schema> branches) {
        return branches.stream()
                .filter(branch -> branch.getType() != Schema.Type.NULL)
                .map(this::of)
                .reduce(Shape::merge)
                .orElse(new Scalar(String.class))
                .nullable();
    }

    private static Scalar scalar(Schema schema) {
        return switch (schema.getType().getName() + " " + schema.getProp("logicalType")) {
            case "bytes decimal", "fixed decimal" ->
                new Scalar(BigDecimal.class, "", number(schema, "precision"), number(schema, "scale"));
            case "fixed uuid", "string uuid" -> new Scalar(UUID.class);
            case "fixed duration" -> new Scalar(ValueReaders.isDuration(schema) ? String.class : byte[].class);
            case "int date" -> new Scalar(LocalDate.class);
            case "int time-millis", "long time-micros" -> new Scalar(LocalTime.class);
            case "long timestamp-millis", "long timestamp-micros", "long timestamp-nanos" -> new Scalar(Instant.class);
            case "long local-timestamp-millis", "long local-timestamp-micros", "long local-timestamp-nanos" ->
                new Scalar(LocalDateTime.class);
            default -> new Scalar(physical(schema.getType()));
        };
    }

    private static int number(Schema schema, String property) {
        return schema.getObjectProp(property) instanceof Integer given ? given : 0;
    }

    private static Class<?> physical(Schema.Type type) {
        return switch (type) {
            case BOOLEAN -> boolean.class;
            case INT -> int.class;
            case LONG -> long.class;
            case FLOAT -> float.class;
            case DOUBLE -> double.class;
            case BYTES, FIXED -> byte[].class;
            default -> String.class;
        };
    }
}
