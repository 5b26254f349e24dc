package io.rondo.cli.copy;

import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import io.rondo.formats.table.Schema;
import io.rondo.formats.table.Shapes;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Replaces the types that were guessed from a sample with those of a target that exists, so that each value is parsed from
 * the file's own text as its column's type.
 *
 * <p>A guess stays wherever a table that was created from it would give another type. A retry that finds the table of a
 * killed run thus defines the same job, and recognises that run.
 *
 * @param declared the columns whose types the user has chosen
 * @param takesFractions whether a column of Long may become one of fractions, as released copies that overwrite an
 *     Iceberg table expect
 * @param takesText whether text such as {@code 007} goes to the sink as it is, as released copies that append to a database
 *     expect. The sink checks it against the column's type, but a server would guess the order of day and month.
 */
record TargetTypes(Schema target, Set<String> declared, boolean takesFractions, boolean takesText) {
    private static final Set<Class<?>> WITH_DATE = Set.of(LocalDate.class, LocalDateTime.class, Instant.class);

    /** Text has several spellings for their values, such as an offset or {@code yes}, and none is lost by reading it. */
    private static final Set<Class<?>> OF_MANY_SPELLINGS = Set.of(Instant.class, Boolean.class);

    Schema applyTo(Schema guessed) {
        return Shapes.withMembers(
                guessed,
                Shapes.structOf(guessed).members().stream().map(this::typed).toList());
    }

    /** How the target's columns must change to be those of a source whose types {@link #applyTo} has given, as clauses. */
    List<String> changesFor(Schema source) {
        List<String> changes = new ArrayList<>();
        List<String> possible = new ArrayList<>();
        List<String> dropped = new ArrayList<>(target.names());
        for (Member column : Shapes.structOf(source).members()) {
            Optional<Member> present = columnOf(column.name());
            String type = Shapes.describe(column.shape());
            if (present.isEmpty()) {
                changes.add("it adds " + column.name() + " " + type);
                continue;
            }
            dropped.remove(present.get().name());
            Shape old = present.get().shape();
            if (outgrows(column.shape(), old)
                    || (declared.contains(column.name()) && !type.equals(Shapes.describe(old)))
                    || !(old instanceof Shape.Scalar || type.equals(Shapes.describe(old)))) {
                changes.add("it makes room for " + type + " in " + column.name());
            } else if (!type.equals(Shapes.describe(old))) {
                possible.add("it may make room for " + type + " in " + column.name());
            }
        }
        dropped.forEach(column -> changes.add("it drops " + column));
        if (!changes.isEmpty()) { // only a sink that changes the table looks at these
            changes.addAll(possible);
        }
        return changes;
    }

    /** The target's column of this name, or else one whose name differs only in case. */
    Optional<Member> columnOf(String name) {
        List<Member> all = Shapes.structOf(target).members();
        return all.stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .or(() -> all.stream()
                        .filter(column -> column.name().equalsIgnoreCase(name))
                        .findFirst());
    }

    private Member typed(Member column) {
        Shape present = columnOf(column.name()).map(Member::shape).orElse(column.shape());
        if (declared.contains(column.name())
                || !(column.shape() instanceof Shape.Scalar guess)
                || !(present instanceof Shape.Scalar wanted)
                || guess.type() == wanted.type()
                || outgrows(guess, wanted)) {
            return column;
        } else if (guess.type() == String.class) {
            boolean parses = takesText ? WITH_DATE.contains(wanted.type()) : wanted.type() != byte[].class;
            return !parses
                    ? column
                    : new Member(column.name(), wanted, column.optional(), !OF_MANY_SPELLINGS.contains(wanted.type()));
        } else if (wanted.type() == String.class && guess.type() != UUID.class) {
            return new Member(column.name(), wanted, column.optional());
        } else if (isNumber(guess) && isNumber(wanted) && guess.type() != BigInteger.class) {
            var number = new Shape.Scalar(wanted.type(), guess.pattern(), wanted.precision(), wanted.scale());
            return new Member(column.name(), number, column.optional(), true);
        }
        return column;
    }

    private boolean outgrows(Shape guessed, Shape present) {
        return takesFractions
                && guessed instanceof Shape.Scalar guess
                && present instanceof Shape.Scalar column
                && isNumber(guess)
                && guess.type() != Long.class
                && column.type() == Long.class;
    }

    private static boolean isNumber(Shape.Scalar type) {
        return Number.class.isAssignableFrom(type.type());
    }
}
