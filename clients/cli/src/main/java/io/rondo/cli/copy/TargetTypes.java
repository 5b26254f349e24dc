package io.rondo.cli.copy;

import io.rondo.cli.copy.Transfer.Action;
import io.rondo.formats.row.TargetForm;
import io.rondo.formats.shape.Shape;
import io.rondo.formats.shape.Shape.Member;
import io.rondo.formats.shape.Shape.Scalar;
import io.rondo.formats.table.Location;
import io.rondo.formats.table.Shapes;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replaces the types that were guessed from a sample with those of a target that exists, so that each value is parsed from
 * the file's own text as its column's type.
 *
 * <p>A guess stays wherever the column could have been created from it. A retry that finds the table of a killed run thus
 * defines the same job, and recognises that run.
 *
 * @param to the target's path or address
 */
record TargetTypes(String to, Action action) {
    private static final Set<Class<?>> WITH_DATE = Set.of(LocalDate.class, LocalDateTime.class, Instant.class);

    /** How files store a guessed decimal. */
    private static final Scalar USUAL_DECIMAL = new Scalar(BigDecimal.class, "", 38, 18);

    /** @param declared the columns whose types the user has chosen */
    List<Member> applyTo(List<Member> guessed, List<Member> present, Set<String> declared) {
        Map<String, Member> twins = Shapes.twins(guessed, present);
        List<Member> typed = new ArrayList<>();
        for (Member column : guessed) {
            Member twin = twins.getOrDefault(column.name(), column);
            Shape shape = declared.contains(column.name()) ? column.shape() : typed(column.shape(), twin.shape());
            typed.add(new Member(
                    Location.isAddress(to)
                            ? column.name()
                            : twin.name(), // all files of a directory must spell it alike
                    shape,
                    column.optional(),
                    shape.equals(column.shape()) && (!isText(shape) || isText(twin.shape()))
                            ? column.lossless()
                            : !isText(shape)));
        }
        return typed;
    }

    private Shape typed(Shape guessed, Shape present) {
        if (guessed instanceof Scalar guess && present instanceof Scalar wanted) {
            Scalar own = guess.equals(Shape.Scalar.DOCUMENT) && !isText(wanted) ? new Scalar(String.class) : guess;
            return stays(own, wanted) ? own : parsed(own, wanted);
        } else if (guessed instanceof Shape.ListOf guess && present instanceof Shape.ListOf wanted) {
            return new Shape.ListOf(typed(guess.element(), wanted.element()));
        } else if (guessed instanceof Shape.Struct guess && present instanceof Shape.Struct wanted) {
            return new Shape.Struct(applyTo(guess.members(), wanted.members(), Set.of()));
        }
        // A database takes nested values as JSON, and the text of an array as it is.
        return isDatabase() || guessed.equals(present) ? guessed : parsed(present);
    }

    private boolean stays(Scalar guess, Scalar wanted) {
        if (guess.type() == wanted.type()) {
            return isDatabase() || wanted.precision() == 0 || wanted.equals(USUAL_DECIMAL);
        } else if (isDatabase()) {
            return isLeftToSink(guess.type(), wanted.type());
        }
        // Released copies that overwrite an Iceberg table expect whole numbers to give way to fractions.
        return action == Action.REPLACE && isNumber(guess.type()) && wanted.type() == Long.class;
    }

    /** A database's sink converts a value exactly or refuses it, as with a boolean for MariaDB's TINYINT. */
    private boolean isLeftToSink(Class<?> guess, Class<?> wanted) {
        if (wanted == String.class) {
            return isSqlite() && guess == BigDecimal.class; // for which it gets a column of TEXT
        } else if (guess == String.class) {
            return wanted == LocalTime.class && keepsColumns() && !isSqlite(); // a server's TIME also holds 24:00:00
        }
        // SQLite's times may be numbers since 1970.
        return !isNumber(guess) || !(isNumber(wanted) || (WITH_DATE.contains(wanted) && !isSqlite()));
    }

    /** The sample may have shown the order of day and month. */
    private Shape parsed(Scalar guess, Scalar wanted) {
        return !guess.pattern().isEmpty() && WITH_DATE.contains(guess.type()) && WITH_DATE.contains(wanted.type())
                ? new Scalar(wanted.type(), guess.pattern(), 0, 0)
                : parsed(wanted);
    }

    private Shape parsed(Shape wanted) {
        if (wanted instanceof Shape.ListOf list) {
            return new Shape.ListOf(parsed(list.element()));
        } else if (wanted instanceof Shape.MapOf map) {
            return new Shape.MapOf(map.key(), parsed(map.value()));
        } else if (wanted instanceof Shape.Struct struct) {
            return new Shape.Struct(struct.members().stream()
                    .map(member -> new Member(member.name(), parsed(member.shape()), true, !isText(member.shape())))
                    .toList());
        }
        Scalar scalar = (Scalar) wanted;
        var form = new TargetForm(isSqlite() || (isDatabase() && keepsColumns()), to.startsWith("jdbc:postgresql:"));
        return scalar.type() == String.class
                ? new Scalar(String.class)
                : new Scalar(scalar.type(), form.pattern(), scalar.precision(), scalar.scale());
    }

    /** Text that a target has asked for takes JSON's values of all kinds. */
    private static boolean isText(Shape shape) {
        return Shapes.innermost(shape).type() == String.class;
    }

    private boolean keepsColumns() {
        return action.appends() || action == Action.REFILL;
    }

    private boolean isDatabase() {
        return to.startsWith(Location.JDBC);
    }

    private boolean isSqlite() {
        return to.startsWith("jdbc:sqlite:");
    }

    static boolean hasDate(Shape shape) {
        return shape instanceof Scalar scalar && WITH_DATE.contains(scalar.type());
    }

    private static boolean isNumber(Class<?> type) {
        return Number.class.isAssignableFrom(type);
    }
}
