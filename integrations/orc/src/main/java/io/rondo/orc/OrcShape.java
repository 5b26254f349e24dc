package io.rondo.orc;

import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Scalar;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.orc.TypeDescription;

/** Finds the Java types of ORC's, as {@link VectorReaders} reads them. Any value may be null. */
final class OrcShape {
    private OrcShape() {}

    static Shape of(TypeDescription type) {
        List<TypeDescription> parts = type.getChildren();
        return switch (type.getCategory()) {
            case STRUCT ->
                new Shape.Struct(IntStream.range(0, parts.size())
                        .mapToObj(i -> new Shape.Member(type.getFieldNames().get(i), of(parts.get(i))))
                        .toList());
            case LIST -> new Shape.ListOf(of(parts.get(0)));
            case MAP ->
                of(parts.get(0)) instanceof Scalar key
                        ? new Shape.MapOf(key, of(parts.get(1)))
                        : new Shape.Unreadable("its keys are nested values");
            case UNION -> parts.stream().map(OrcShape::of).reduce(Shape::merge).orElse(new Scalar(String.class));
            case DECIMAL -> new Scalar(BigDecimal.class, "", type.getPrecision(), type.getScale());
            case BOOLEAN -> new Scalar(Boolean.class);
            case BYTE, SHORT, INT -> new Scalar(Integer.class);
            case LONG -> new Scalar(Long.class);
            case FLOAT -> new Scalar(Float.class);
            case DOUBLE -> new Scalar(Double.class);
            case STRING, VARCHAR, CHAR -> new Scalar(String.class);
            case DATE -> new Scalar(LocalDate.class);
            case TIMESTAMP -> new Scalar(LocalDateTime.class);
            case TIMESTAMP_INSTANT -> new Scalar(Instant.class);
            default -> new Scalar(byte[].class);
        };
    }
}
