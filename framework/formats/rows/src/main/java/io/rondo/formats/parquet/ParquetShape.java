package io.rondo.formats.parquet;

import io.rondo.api.io.InputFile;
import io.rondo.formats.file.Note;
import io.rondo.formats.parquet.SchemaNode.Meaning;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Scalar;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.Type;

/** Finds the Java types of a Parquet file's columns, as {@link Projection} and {@link LogicalValues} read them. */
public final class ParquetShape {
    private ParquetShape() {}

    public static Shape.Struct of(InputFile file) throws IOException {
        return of(file, note -> {});
    }

    /** @param notes is told what the Java types do not carry */
    public static Shape.Struct of(InputFile file, Consumer<Note> notes) throws IOException {
        Footer footer = Footer.of(file, false);
        if (footer.geo || footer.leaves.stream().anyMatch(leaf -> leaf.spatial)) {
            notes.accept(
                    Note.notice(
                            "geometries are read as plain values. A copy keeps those, but not their type, their coordinate system and the metadata of GeoParquet"));
        }
        return struct(footer.schema);
    }

    /** Of a variant too, these are its columns. */
    static Shape.Struct struct(SchemaNode group) {
        return new Shape.Struct(group.children.stream()
                .map(child ->
                        new Shape.Member(child.name, child.isRepeated() ? new Shape.ListOf(of(child)) : of(child)))
                .toList());
    }

    private static Shape of(SchemaNode node) {
        if (node.json || node.variant) {
            return Scalar.DOCUMENT;
        } else if (node.isColumn()) {
            Scalar scalar = node.meaning == Meaning.DECIMAL
                    ? new Scalar(BigDecimal.class, "", node.precision, node.scale)
                    : new Scalar(javaClass(node));
            return node.repetition == FieldRepetitionType.REQUIRED ? scalar : scalar.nullable();
        } else if (node.meaning != Meaning.LIST && node.meaning != Meaning.MAP) {
            return struct(node);
        }
        SchemaNode repeated = node.children.get(0);
        if (node.meaning == Meaning.LIST) {
            return new Shape.ListOf(
                    of(Projection.isElement(repeated, node.name) ? repeated : repeated.children.get(0)));
        }
        Shape value = repeated.children.size() > 1 ? of(repeated.children.get(1)) : new Scalar(String.class);
        return of(repeated.children.get(0)) instanceof Scalar key
                ? new Shape.MapOf(key.nullable(), value)
                : new Shape.Unreadable("the keys of its map are nested");
    }

    private static Class<?> javaClass(SchemaNode column) {
        if (column.durationUnit != null && column.physical == Type.INT64) {
            return Duration.class;
        }
        return switch (column.meaning) {
            case DATE -> LocalDate.class;
            case TIME -> LocalTime.class;
            case TIMESTAMP -> column.utc ? Instant.class : LocalDateTime.class;
            case UNSIGNED -> column.physical == Type.INT32 ? long.class : BigInteger.class;
            case UUID -> UUID.class;
            case FLOAT16 -> float.class;
            default ->
                switch (column.physical) {
                    case BOOLEAN -> boolean.class;
                    case INT32 -> int.class;
                    case INT64 -> long.class;
                    case FLOAT -> float.class;
                    case DOUBLE -> double.class;
                    case INT96 -> Instant.class;
                    case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY ->
                        column.text || column.holdsIntervals() ? String.class : byte[].class;
                };
        };
    }
}
