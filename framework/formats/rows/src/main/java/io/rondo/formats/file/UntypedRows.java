package io.rondo.formats.file;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.shape.Shape;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The types with which the columns that a file declares are read without a record class. A struct is an array of its values. */
public final class UntypedRows {
    /** Each type that a schema can lead to. */
    private record Scalars(
            Boolean flag,
            Integer small,
            Long whole,
            Float single,
            Double real,
            BigInteger large,
            BigDecimal exact,
            String text,
            byte[] bytes,
            UUID uuid,
            LocalDate date,
            LocalTime time,
            LocalDateTime timestamp,
            Instant instant,
            Duration duration) {}

    private static final Map<Class<?>, ScalarType> SCALARS = RowType.of(Scalars.class).scalars("a schema").stream()
            .collect(Collectors.toMap(ScalarType::javaClass, type -> type));

    private UntypedRows() {}

    public static RowType<Object[]> of(Shape.Struct struct) {
        return RowType.untyped(struct.members().stream()
                .map(member -> new RowType.Field(member.name(), member.name(), type(member.shape()), member.optional()))
                .toList());
    }

    private static ColumnType type(Shape shape) {
        if (shape instanceof Shape.Scalar scalar) {
            return SCALARS.get(scalar.nullable().type());
        } else if (shape instanceof Shape.ListOf list) {
            return new ListType(List.class, type(list.element()));
        } else if (shape instanceof Shape.MapOf map) {
            return new MapType((ScalarType) type(map.key()), type(map.value()));
        }
        return of((Shape.Struct) shape);
    }
}
