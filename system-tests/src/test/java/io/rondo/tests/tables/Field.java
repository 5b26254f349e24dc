package io.rondo.tests.tables;

import static io.rondo.tests.tables.FieldType.BYTES;
import static io.rondo.tests.tables.FieldType.DECIMAL;
import static io.rondo.tests.tables.FieldType.DOUBLE;
import static io.rondo.tests.tables.FieldType.INT;
import static io.rondo.tests.tables.FieldType.LONG;
import static io.rondo.tests.tables.FieldType.STRING;

import java.util.List;
import java.util.function.Predicate;

/**
 * A component, a key, or another result of a function.
 *
 * @param values how many different ones it has
 */
record Field(FieldType type, boolean nullable, int values) {
    private static final List<FieldType> COMMON = List.of(INT, LONG, LONG, DOUBLE, STRING, STRING, DECIMAL, BYTES);

    static Field random(Dice dice, Predicate<FieldType> fits) {
        FieldType type;
        do {
            type = dice.oneIn(2) ? dice.pick(COMMON) : dice.pick(FieldType.values());
        } while (!fits.test(type));
        return new Field(type, dice.oneIn(3), dice.pick(3, 20, 300, 300, 5_000));
    }

    String declared() {
        return nullable ? type.boxed : type.primitive;
    }

    /** Source code that makes a value of a number. */
    String from(String number) {
        return "(%s) %s.%s(%s, %d)".formatted(type.boxed, type, nullable ? "orNull" : "of", number, values);
    }

    /** Source code that combines two values, whatever their order and pairing. */
    String merged(String one, String other) {
        if (!nullable && (type == INT || type == LONG || type == DOUBLE)) {
            return one + " + " + other;
        }
        return (!nullable && type == DECIMAL ? "%s.add(%s)" : "larger(%s, %s)").formatted(one, other);
    }
}
