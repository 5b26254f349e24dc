package io.rondo.minicluster.programs;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes Java programs whose keys and values have random types. */
final class ProgramSource {
    /** What a program does with its records. */
    enum Shape {
        /** Reduces the values of equal keys. */
        GROUPS,
        /** Groups by the key's first component, and sorts by the others. */
        SORTED_GROUPS,
        /** Sorts all records by their keys. */
        TOTAL_ORDER
    }

    /**
     * A type of keys or values.
     *
     * @param name as in Java, boxed
     * @param value an expression for a random value, which uses the variable {@code r}
     * @param ordered whether the engine can sort by it
     */
    private record Type(String name, String value, boolean ordered) {}

    private static final List<Type> SCALARS = List.of(
            new Type("String", "text(r)", true),
            new Type("Integer", "r.nextInt(5) - 2", true),
            new Type("Long", "(long) r.nextInt(3) - 1", true),
            new Type("Short", "(short) (r.nextInt(3) - 1)", true),
            new Type("Byte", "(byte) (r.nextInt(3) - 1)", true),
            new Type("Character", "(char) (r.nextInt(2) * 0xffff)", true),
            new Type("Boolean", "r.nextBoolean()", true),
            new Type("Double", "real(r)", true),
            new Type("Float", "(float) real(r)", true),
            new Type("java.math.BigInteger", "integer(r)", true),
            new Type("java.math.BigDecimal", "decimal(r)", true),
            new Type("java.util.UUID", "new java.util.UUID(r.nextInt(3) - 1, r.nextInt(3) - 1)", true),
            new Type("java.time.LocalDate", "date(r)", true),
            new Type("java.time.LocalTime", "time(r)", true),
            new Type("java.time.LocalDateTime", "dateTime(r)", true),
            new Type("java.time.Instant", "instant(r)", true),
            new Type("java.time.Duration", "duration(r)", true),
            new Type("java.time.OffsetDateTime", "offsetDateTime(r)", true),
            new Type("java.time.OffsetTime", "offsetTime(r)", true),
            new Type("java.time.ZonedDateTime", "zonedDateTime(r)", true),
            new Type("java.time.ZoneOffset", "offset(r)", true),
            new Type("java.time.Year", "java.time.Year.of(r.nextInt(3))", true),
            new Type("java.time.YearMonth", "java.time.YearMonth.of(r.nextInt(2), 1 + r.nextInt(12))", true),
            new Type("java.time.MonthDay", "java.time.MonthDay.from(date(r))", true),
            new Type("java.time.DayOfWeek", "date(r).getDayOfWeek()", true),
            new Type("java.time.Period", "java.time.Period.of(r.nextInt(2), r.nextInt(2), r.nextInt(2))", false),
            new Type("Size", "Size.values()[r.nextInt(2)]", true));

    private final Random random;
    private final String name;
    private final List<String> declarations = new ArrayList<>();

    private ProgramSource(String name, Random random) {
        this.name = name;
        this.random = random;
    }

    /** The source of a program, which also tells what it does in the constant {@code SHAPE}. */
    static String of(String packageName, String name, long seed) {
        return "package " + packageName + ";\n" + new ProgramSource(name, new Random(seed)).program(seed);
    }

    private Type any(int depth) {
        int kind = random.nextInt(depth > 0 ? 16 : 9);
        if (kind < 9) {
            return SCALARS.get(random.nextInt(SCALARS.size()));
        } else if (kind < 12) {
            return record(depth, false);
        }
        Type a = any(depth - 1);
        Type b = any(depth - 1);
        return switch (kind) {
            case 12 -> new Type("java.util.List<" + a.name + ">", "list(r, () -> " + a.value + ")", false);
            case 13 -> new Type("java.util.Set<" + a.name + ">", "set(r, () -> " + a.value + ")", false);
            case 14 ->
                new Type(
                        "java.util.Map<" + a.name + ", " + b.name + ">",
                        "map(r, () -> " + a.value + ", () -> " + b.value + ")",
                        false);
            default -> random.nextBoolean() ? pair(a, b) : random.nextBoolean() ? optional(a) : sealed(depth);
        };
    }

    private static Type optional(Type type) {
        return new Type("java.util.Optional<" + type.name + ">", "optional(r, () -> " + type.value + ")", false);
    }

    private static Type pair(Type a, Type b) {
        String name = "Pair<" + a.name + ", " + b.name + ">";
        return new Type(name, "new " + name + "(" + a.value + ", " + b.value + ")", a.ordered && b.ordered);
    }

    private Type sealed(int depth) {
        String union = "U" + declarations.size();
        declarations.add("");
        Type a = record(depth, false, " implements " + union);
        Type b = record(depth, false, " implements " + union);
        declarations.add("sealed interface " + union + " permits " + a.name + ", " + b.name + " {}");
        return new Type(union, "r.nextBoolean() ? " + a.value + " : " + b.value, false);
    }

    private Type record(int depth, boolean sortable) {
        return record(depth, sortable, "");
    }

    /** @param sortable whether all components but the first must be ordered */
    private Type record(int depth, boolean sortable, String implemented) {
        List<Type> types = new ArrayList<>();
        int count = (sortable ? 2 : 1) + random.nextInt(3);
        while (types.size() < count) {
            Type type = any(depth - 1);
            if (!sortable || types.isEmpty() || type.ordered) {
                types.add(type);
            }
        }
        String record = "R" + declarations.size();
        String components = IntStream.range(0, count)
                .mapToObj(i -> (random.nextInt(4) == 0 ? "@io.rondo.api.codec.Descending " : "") + types.get(i).name
                        + " c" + i)
                .collect(Collectors.joining(", "));
        String values = types.stream()
                .map(type -> "orNull(r, () -> " + type.value + ")")
                .collect(Collectors.joining(", "));
        declarations.add("record " + record + "(" + components + ")" + implemented + " {}");
        return new Type(
                record, "new " + record + "(" + values + ")", types.stream().allMatch(Type::ordered));
    }

    private String program(long seed) {
        Shape shape = Shape.values()[random.nextInt(Shape.values().length)];
        Type key = shape == Shape.SORTED_GROUPS ? record(2, true) : any(3);
        while (shape == Shape.TOTAL_ORDER && !key.ordered) {
            key = any(3);
        }
        Type value = any(2);
        String steps = switch (shape) {
            case GROUPS -> ".reduce(Numbers.class)";
            case SORTED_GROUPS -> ".groupBy(\"c0\").reduce(Numbers.class)";
            case TOTAL_ORDER -> ".sorted()";
        };
        String item = shape == Shape.TOTAL_ORDER ? "Long" : "Item";
        return """
                import static io.rondo.minicluster.programs.RandomValues.*;
                import io.rondo.api.*;
                import io.rondo.minicluster.programs.RandomValues.*;
                import java.util.Random;

                public final class %1$s implements Program {
                    public static final String SHAPE = "%2$s";
                    %3$s
                    record Item(long number, %5$s value) {}

                    public static %4$s key(long number) {
                        Random r = new Random(number * 31 + %6$dL);
                        return %7$s;
                    }

                    static %5$s value(long number) {
                        Random r = new Random(number * 37 + %6$dL);
                        return %8$s;
                    }

                    @Override
                    public void define(Plan plan, Args args) {
                        plan.read(Range.of(args.number(0), 2)).map(Items.class)%9$s.write(Text.values(args.get(1)));
                    }

                    static final class Items implements Mapper<Long, Void, %4$s, %10$s> {
                        @Override
                        public void map(Long number, Void none, Emitter<%4$s, %10$s> out) {
                            out.emit(key(number), %11$s);
                        }
                    }

                    static final class Numbers implements Reducer<%4$s, Item, String, String> {
                        @Override
                        public void reduce(%4$s key, Iterable<Item> items, Emitter<String, String> out) {
                            StringBuilder numbers = new StringBuilder();
                            for (Item item : items) {
                                if (!java.util.Objects.equals(item.value(), value(item.number()))) {
                                    throw new IllegalStateException(item + " is not " + value(item.number()));
                                }
                                numbers.append(item.number()).append(' ');
                            }
                            out.emit("", numbers.toString());
                        }
                    }
                }
                """.formatted(
                        name,
                        shape,
                        String.join("\n    ", declarations),
                        key.name,
                        value.name,
                        seed,
                        key.value,
                        value.value,
                        steps,
                        item,
                        shape == Shape.TOTAL_ORDER ? "number" : "new Item(number, value(number))");
    }
}
