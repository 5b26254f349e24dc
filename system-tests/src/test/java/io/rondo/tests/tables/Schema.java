package io.rondo.tests.tables;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A record class whose components are called c0, c1 and so on. */
record Schema(String name, List<Field> fields, String source) {
    static Schema random(String name, Dice dice) {
        boolean flat = !dice.oneIn(3);
        boolean immutable = !dice.oneIn(3);
        List<Field> fields = Stream.generate(() ->
                        Field.random(dice, type -> !(flat && type.isNested()) && !(immutable && type.isMutable())))
                .limit(1 + dice.below(9))
                .toList();
        Schema bare = new Schema(name, fields, "");
        String source = "%s record %s(%s) {\n%s}\n"
                .formatted(
                        dice.pick("public", "", "private"),
                        name,
                        bare.each(i -> bare.declaration(i, dice), ", "),
                        bare.members(dice));
        return new Schema(name, fields, source);
    }

    private String declaration(int i, Dice dice) {
        boolean decimal = fields.get(i).type() == FieldType.DECIMAL;
        return (decimal ? "@Decimal(precision = " + dice.pick(18, 30) + ", scale = 2) " : "")
                + fields.get(i).declared() + " c" + i;
    }

    private String members(Dice dice) {
        int some = dice.below(fields.size());
        String members = "long weight() { return hash(c%d) %% 97; }\n".formatted(dice.below(fields.size()));
        if (dice.oneIn(5)) { // fails if the engine leaves a component out
            members += "public " + name + " { "
                    + each(i -> fields.get(i).nullable() ? "" : "Objects.requireNonNull(c" + i + ");", " ") + " }\n";
        } else if (dice.oneIn(8)) {
            members += "public %s c%d() { return larger(c%<d, c%<d); }\n"
                    .formatted(fields.get(some).declared(), some);
        }
        if (has(FieldType.BYTES)) {
            members += "public String toString() { return " + each(i -> "print(c" + i + ")", " + '|' + ") + "; }\n";
        }
        return members;
    }

    /** Joins a piece of source code for each component. */
    String each(IntFunction<String> piece, String between) {
        return IntStream.range(0, fields.size()).mapToObj(piece).collect(Collectors.joining(between));
    }

    boolean has(FieldType type) {
        return fields.stream().anyMatch(field -> field.type() == type);
    }

    boolean isMutable() {
        return fields.stream().anyMatch(field -> field.type().isMutable());
    }

    boolean isFlat() {
        return fields.stream().noneMatch(field -> field.type().isNested());
    }
}
