package io.rondo.formats.shape;

import io.rondo.formats.row.TargetForm;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The Java type as which a column can be read. */
public sealed interface Shape {
    /**
     * @param type a primitive if no value is null
     * @param pattern for {@code @Column}, or the empty string
     * @param precision for {@code @Decimal}, or 0
     */
    record Scalar(Class<?> type, String pattern, int precision, int scale) implements Shape {
        /** Any value of JSON, as its text. */
        public static final Scalar DOCUMENT = new Scalar(String.class, TargetForm.DOCUMENT, 0, 0);

        /** The same, which becomes plain text as soon as it is read: a string loses its quotes. */
        public static final Scalar DOCUMENT_AS_TEXT = new Scalar(String.class, TargetForm.DOCUMENT_AS_TEXT, 0, 0);

        /** Text for which a sample of JSON has shown no kind. */
        public static final Scalar UNSEEN = new Scalar(String.class, TargetForm.UNSEEN, 0, 0);

        public Scalar(Class<?> type) {
            this(type, "", 0, 0);
        }

        @Override
        public Scalar nullable() {
            return new Scalar(MethodType.methodType(type).wrap().returnType(), pattern, precision, scale);
        }
    }

    record ListOf(Shape element) implements Shape {}

    record MapOf(Scalar key, Shape value) implements Shape {}

    record Struct(List<Member> members) implements Shape {
        public List<String> names() {
            return members.stream().map(Member::name).toList();
        }
    }

    /**
     * @param optional whether some files lack it
     * @param lossless whether readers refuse a value that its type would change
     */
    record Member(String name, Shape shape, boolean optional, boolean lossless) {
        public Member(String name, Shape shape, boolean optional) {
            this(name, shape, optional, false);
        }

        public Member(String name, Shape shape) {
            this(name, shape, false);
        }
    }

    /** @param reason a clause */
    record Unreadable(String reason) implements Shape {}

    /** The same for values that may be null. */
    default Shape nullable() {
        return this;
    }

    /** The names and types, without what readers by name do not mind: the order of members, and whether nulls occur. */
    default String inWords() {
        if (this instanceof Scalar scalar) {
            return scalar.nullable().type().getSimpleName();
        } else if (this instanceof ListOf list) {
            return "List<" + list.element.inWords() + ">";
        } else if (this instanceof MapOf map) {
            return "Map<" + map.key.inWords() + ", " + map.value.inWords() + ">";
        } else if (this instanceof Struct struct) {
            return struct.members.stream()
                    .map(member -> member.name + " "
                            + (member.shape instanceof Struct
                                    ? "(" + member.shape.inWords() + ")"
                                    : member.shape.inWords()))
                    .sorted(String.CASE_INSENSITIVE_ORDER)
                    .collect(Collectors.joining(", "));
        }
        return "?";
    }

    /** A shape that reads the values of both, as of two files or of the branches of a union. */
    static Shape merge(Shape one, Shape other) {
        if (one.equals(other)) {
            return one;
        } else if (one instanceof Scalar a && other instanceof Scalar b) {
            return mergeScalars(a.nullable(), b.nullable());
        } else if (one instanceof ListOf a && other instanceof ListOf b) {
            return new ListOf(merge(a.element, b.element));
        } else if (one instanceof MapOf a && other instanceof MapOf b) {
            return new MapOf(mergeScalars(a.key, b.key), merge(a.value, b.value));
        } else if (one instanceof Struct a && other instanceof Struct b) {
            return mergeStructs(a, b);
        }
        return new Unreadable("its values have different shapes");
    }

    private static Scalar mergeScalars(Scalar one, Scalar other) {
        if (one.type == other.type) {
            return one.equals(other) ? one : new Scalar(one.type);
        }
        Set<Class<?>> both = Set.of(one.type, other.type);
        if (both.equals(Set.of(Integer.class, Long.class))) {
            return new Scalar(Long.class);
        }
        return new Scalar(
                Set.of(Integer.class, Float.class, Double.class).containsAll(both) ? Double.class : String.class);
    }

    private static Struct mergeStructs(Struct one, Struct other) {
        Map<String, Member> unmatched = new LinkedHashMap<>();
        other.members.forEach(member -> unmatched.put(member.name, member));
        List<Member> members = new ArrayList<>();
        for (Member member : one.members) {
            Member twin = unmatched.remove(member.name);
            members.add(
                    twin == null
                            ? new Member(member.name, member.shape.nullable(), true)
                            : new Member(
                                    member.name, merge(member.shape, twin.shape), member.optional || twin.optional));
        }
        unmatched.values().forEach(member -> members.add(new Member(member.name, member.shape.nullable(), true)));
        return new Struct(members);
    }
}
