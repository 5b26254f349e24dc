package io.rondo.tests.tables;

import java.util.ArrayList;
import java.util.List;

/**
 * The parameters of one function, and random expressions of them as source code. A function reads few components of a
 * record, unless it passes it on, keeps, compares or prints it.
 */
final class Scope {
    /** @param schema null if it is no record of the library */
    private record Parameter(String name, Schema schema, boolean nullable, List<Integer> visible) {}

    private final Dice dice;
    private final List<Parameter> parameters = new ArrayList<>();
    private boolean escapes;

    Scope(Dice dice) {
        this.dice = dice;
        this.escapes = dice.oneIn(6);
    }

    Scope with(String name, Schema schema, boolean nullable) {
        int width = schema.fields().size();
        parameters.add(new Parameter(name, schema, nullable, List.of(dice.below(width), dice.below(width))));
        return this;
    }

    /** Adds parameters of any type, which may be null. */
    Scope with(String... names) {
        for (String name : names) {
            parameters.add(new Parameter(name, null, true, List.of()));
        }
        return this;
    }

    /** A number that is not negative, of all parameters. */
    String number() {
        return String.join(" + ", parameters.stream().map(this::number).toList());
    }

    private String number(Parameter parameter) {
        if (parameter.schema == null) {
            return "hash(" + parameter.name + ")";
        }
        String form;
        if (escapes) {
            escapes = false;
            form = dice.pick(
                    "hash(#)",
                    "(\"\" + #).length()",
                    "hash(List.of(#).get(0).@())",
                    "hash(new TYPE[] {#}[0].@)",
                    "((IntSupplier) () -> hash(#.@())).getAsInt()",
                    parameter.schema.isMutable() ? "hash(#)" : "(#.hashCode() >>> 8)",
                    parameter.schema.isMutable()
                            ? "hash(#)"
                            : "(#.equals(new TYPE(" + parameter.schema.each(i -> "#.c" + i, ", ") + ")) ? 1 : 0)");
        } else {
            form = dice.pick(
                    "hash(#.@())", "hash(#.@())", "hash(#.@)", "#.weight()", "hash(Objects.requireNonNull(#).@())");
        }
        return (parameter.nullable ? "(# == null ? 5 : " + form + ")" : form)
                .replace("#", parameter.name)
                .replace("@", "c" + dice.pick(parameter.visible))
                .replace("TYPE", parameter.schema.name());
    }

    String test() {
        return "(%s) %% %s".formatted(number(), dice.pick("2 == 0", "5 > 0", "5 > 0", "9 == 1"));
    }

    /** A component of that type if there is one, or else a value that is made of a number. */
    String value(Field wanted) {
        Parameter parameter = dice.pick(parameters);
        if (!parameter.nullable && !wanted.type().isMutable() && !dice.oneIn(4)) {
            for (int i = 0; i < parameter.schema.fields().size(); i++) {
                Field field = parameter.schema.fields().get(i);
                if (field.type() == wanted.type() && (wanted.nullable() || !field.nullable())) {
                    return parameter.name + ".c" + i + "()";
                }
            }
        }
        return wanted.from(number(parameter));
    }

    /** A new record, whose first component depends on all parameters. */
    String record(Schema schema) {
        List<Field> fields = schema.fields();
        return "new %s(%s)"
                .formatted(
                        schema.name(),
                        schema.each(i -> i == 0 ? fields.get(0).from(number()) : value(fields.get(i)), ", "));
    }
}
