package io.rondo.formats.table;

import io.rondo.formats.row.ColumnType;
import io.rondo.formats.row.ListType;
import io.rondo.formats.row.MapType;
import io.rondo.formats.row.RowType;
import io.rondo.formats.row.ScalarType;
import io.rondo.formats.row.TargetForm;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The types that the columns of a {@link Schema} can have. It serves Rondo's own modules, and is no part of the API. */
public final class Shapes {
    private static final List<Class<?>> SCALARS = List.of(
            String.class,
            Boolean.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigDecimal.class,
            BigInteger.class,
            byte[].class,
            UUID.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            Instant.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            YearMonth.class,
            Duration.class,
            Period.class);

    private Shapes() {}

    public static Schema schemaOf(List<Member> members) {
        return new Schema(members, false);
    }

    public static Shape.Struct structOf(Schema schema) {
        return new Shape.Struct(schema.members());
    }

    /** A schema for the same rows with other columns. */
    public static Schema withMembers(Schema schema, List<Member> members) {
        return new Schema(members, schema.isSampled());
    }

    /** The same schema for rows that no reader makes. */
    static Schema lenient(Schema schema) {
        return schemaOf(mapped(
                schema.members(),
                member -> new Member(member.name(), member.shape(), member.optional()),
                scalar -> scalar));
    }

    /** The same for a sink that may add any of the columns, and any of their members, to its target. */
    public static Schema allOptional(Schema schema) {
        return schemaOf(mapped(
                bare(schema.members()), member -> new Member(member.name(), member.shape(), true), scalar -> scalar));
    }

    /** For each of the members, the one of the others that readers and sinks match with it, if there is one. */
    public static Map<String, Member> twins(List<Member> members, List<Member> others) {
        RowType<?> names = RowType.untyped(members.stream()
                .map(member -> new RowType.Field(member.name(), member.name(), null, true))
                .toList());
        Map<String, Member> twins = new HashMap<>();
        for (Member other : others) {
            int field = names.fieldOf(other.name());
            if (field >= 0) {
                String name = members.get(field).name();
                twins.merge(name, other, (earlier, later) -> later.name().equals(name) ? later : earlier);
            }
        }
        return twins;
    }

    /**
     * The known members with their types, and then the others as optional ones, at all depths.
     *
     * @param readsBoth whether files with the others are read too, so that the known members that they lack become optional
     */
    public static List<Member> extended(List<Member> known, List<Member> others, boolean readsBoth) {
        Map<String, Member> twins = twins(known, others);
        List<Member> all = new ArrayList<>();
        for (Member member : known) {
            Member twin = twins.get(member.name());
            all.add(new Member(
                    member.name(),
                    twin == null ? member.shape() : extended(member.shape(), twin.shape(), readsBoth),
                    member.optional() || (readsBoth && twin == null),
                    member.lossless()));
        }
        Set<Member> matched = new HashSet<>(twins.values());
        others.stream()
                .filter(other -> !matched.contains(other))
                .forEach(other -> all.add(new Member(other.name(), other.shape(), true, !readsBoth)));
        return all;
    }

    private static Shape extended(Shape known, Shape other, boolean readsBoth) {
        if (known instanceof Shape.Struct one && other instanceof Shape.Struct two) {
            return new Shape.Struct(extended(one.members(), two.members(), readsBoth));
        } else if (known instanceof Shape.ListOf one && other instanceof Shape.ListOf two) {
            return new Shape.ListOf(extended(one.element(), two.element(), readsBoth));
        } else if (known instanceof Shape.MapOf one && other instanceof Shape.MapOf two) {
            return new Shape.MapOf(one.key(), extended(one.value(), two.value(), readsBoth));
        }
        return known;
    }

    /** The same schema, in whose columns of these types readers refuse a value that would be changed. */
    public static Schema lossless(Schema schema, Predicate<Class<?>> types) {
        UnaryOperator<Member> mark = member -> new Member(
                member.name(),
                member.shape(),
                member.optional(),
                member.lossless() || types.test(innermost(member.shape()).type()));
        return new Schema(mapped(schema.members(), mark, scalar -> scalar), schema.isSampled());
    }

    /** The schema with plain text for the documents that are read as such, at all depths. It is the same object without any. */
    static Schema spelt(Schema schema) {
        List<Member> members = mapped(
                schema.members(),
                member -> member,
                scalar -> scalar.equals(Shape.Scalar.DOCUMENT_AS_TEXT) ? new Shape.Scalar(String.class) : scalar);
        return members.equals(schema.members()) ? schema : withMembers(schema, members);
    }

    /** Only names and types, without what readers are told. */
    static List<Member> bare(List<Member> members) {
        return mapped(
                members,
                member -> new Member(member.name(), member.shape()),
                scalar -> scalar.equals(Shape.Scalar.DOCUMENT)
                        ? scalar
                        : new Shape.Scalar(scalar.type(), "", scalar.precision(), scalar.scale()));
    }

    /** The shape within all lists and maps; that of {@code Row} for a record. */
    public static Shape.Scalar innermost(Shape shape) {
        if (shape instanceof Shape.ListOf list) {
            return innermost(list.element());
        } else if (shape instanceof Shape.MapOf map) {
            return innermost(map.value());
        }
        return shape instanceof Shape.Scalar scalar ? scalar : new Shape.Scalar(Row.class);
    }

    /** The type with this simple name, in any case. */
    public static Optional<Class<?>> scalar(String name) {
        return SCALARS.stream()
                .filter(type -> type.getSimpleName().equalsIgnoreCase(name))
                .findFirst();
    }

    public static String scalarNames() {
        return SCALARS.stream().map(Class::getSimpleName).collect(Collectors.joining(", "));
    }

    static boolean isScalar(Class<?> type) {
        return SCALARS.contains(boxed(type));
    }

    static Class<?> boxed(Class<?> type) {
        return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
    }

    static Class<?> classOf(Shape shape) {
        if (shape instanceof Shape.Scalar scalar) {
            return scalar.type();
        }
        return shape instanceof Shape.ListOf ? List.class : shape instanceof Shape.MapOf ? Map.class : Row.class;
    }

    /** Without primitives, and without digits that no format could store. */
    static List<Member> normalised(List<Member> members) {
        return mapped(
                members,
                member -> member,
                scalar -> scalar.scale() < 0 || scalar.scale() > scalar.precision()
                        ? new Shape.Scalar(scalar.type())
                        : scalar.nullable());
    }

    /** Changes the members and scalars at all depths. */
    private static List<Member> mapped(
            List<Member> all, UnaryOperator<Member> members, UnaryOperator<Shape.Scalar> scalars) {
        return all.stream()
                .map(one ->
                        new Member(one.name(), mapped(one.shape(), members, scalars), one.optional(), one.lossless()))
                .map(members)
                .toList();
    }

    private static Shape mapped(Shape shape, UnaryOperator<Member> members, UnaryOperator<Shape.Scalar> scalars) {
        if (shape instanceof Shape.Scalar scalar) {
            return scalars.apply(scalar);
        } else if (shape instanceof Shape.ListOf list) {
            return new Shape.ListOf(mapped(list.element(), members, scalars));
        } else if (shape instanceof Shape.MapOf map) {
            return new Shape.MapOf(scalars.apply(map.key()), mapped(map.value(), members, scalars));
        }
        return new Shape.Struct(mapped(((Shape.Struct) shape).members(), members, scalars));
    }

    static List<Member> membersOf(RowType<?> record) {
        return record.fields().stream()
                .map(field -> new Member(field.name(), shapeOf(field.type()), field.optional()))
                .toList();
    }

    private static Shape shapeOf(ColumnType type) {
        if (type instanceof ScalarType scalar) {
            boolean digits = scalar.hasDeclaredDigits();
            return isScalar(scalar.javaClass())
                    ? new Shape.Scalar(
                            scalar.javaClass(),
                            scalar.isDocument() ? TargetForm.DOCUMENT : scalar.pattern(),
                            digits ? scalar.precision() : 0,
                            digits ? scalar.scale() : 0)
                    : new Shape.Scalar(String.class);
        } else if (type instanceof ListType list) {
            return new Shape.ListOf(shapeOf(list.element()));
        } else if (type instanceof MapType map) {
            return new Shape.MapOf((Shape.Scalar) shapeOf(map.key()), shapeOf(map.value()));
        }
        return new Shape.Struct(membersOf((RowType<?>) type));
    }

    static String describe(List<Member> members) {
        return members.stream()
                .map(member -> member.name() + " " + describe(member.shape()))
                .collect(Collectors.joining(", "));
    }

    public static String describe(Shape shape) {
        if (shape instanceof Shape.Scalar scalar) {
            return scalar.type().getSimpleName()
                    + (scalar.precision() == 0 ? "" : "(" + scalar.precision() + "," + scalar.scale() + ")");
        } else if (shape instanceof Shape.ListOf list) {
            return "List<" + describe(list.element()) + ">";
        } else if (shape instanceof Shape.MapOf map) {
            return "Map<" + describe(map.key()) + ", " + describe(map.value()) + ">";
        }
        return "Row(" + describe(((Shape.Struct) shape).members()) + ")";
    }
}
