package io.rondo.engine.planned.analysis;

import static io.rondo.engine.data.batch.Ranges.EQUAL;
import static io.rondo.engine.data.batch.Ranges.GREATER;
import static io.rondo.engine.data.batch.Ranges.LESS;
import static io.rondo.engine.data.batch.Ranges.NAN;

import io.rondo.engine.data.batch.DecimalFormula;
import java.math.BigDecimal;
import java.util.List;

/** What {@link FunctionPaths} or {@link FormulaTracer} knows of a value in a function's code. */
sealed interface Term {
    Term ROW = new Row();

    /** The record that is tested. */
    record Row() implements Term {}

    /** Any primitive, or an object whose constructor has not run. */
    record Unknown() implements Term {}

    /** An object of this class that differs from row to row, and is not null. */
    record Derived(Class<?> type) implements Term {}

    /** A plain record that a function has made. */
    record Built(Class<?> type, List<Term> components) implements Term {}

    /**
     * An object on which no limit can be put, as one from the other side of a join.
     *
     * @param input the one whose row it is, or a component of that; or {@link #NONE}
     * @param component its position in that row, or {@link #NONE}
     */
    record Foreign(Class<?> type, boolean nullable, int input, int component) implements Term {
        static final int NONE = -1;

        /** Any value of a type. */
        static Term of(Class<?> type) {
            return type.isPrimitive() ? new Unknown() : new Foreign(type, true, NONE, NONE);
        }

        /** A component of this record. */
        Term part(int position, Class<?> itsType) {
            boolean isRow = input != NONE && component == NONE;
            return isRow && !itsType.isPrimitive() ? new Foreign(itsType, true, input, position) : of(itsType);
        }
    }

    /** A decimal that so many operations compute. */
    record Formula(DecimalFormula formula, int operations) implements Term {}

    /** The same for all rows. A primitive is held in its box, and one that is narrower than an int as an Integer. */
    record Known(Object value) implements Term {
        /** @param descriptor of the value's declared type */
        static Known of(Object value, String descriptor) {
            return switch (descriptor) {
                case "Z" -> new Known((Boolean) value ? 1 : 0);
                case "C" -> new Known((int) (Character) value);
                case "B", "S" -> new Known(((Number) value).intValue());
                default -> new Known(value);
            };
        }
    }

    /** A component of the record, or a function of it that keeps its order and that a bound of its type implies. */
    record Component(int index, String shown, Class<?> type, boolean nullable) implements Term {
        /** For a value that is not null. */
        Component as(Class<?> another) {
            return new Component(index, shown, another, false);
        }
    }

    /** An int or a boolean of which only the sign is known, by the outcomes of a comparison that may give each sign. */
    record Sign(Component component, Object bound, int negative, int zero, int positive) implements Term {
        /** The result of comparing two terms, by the outcomes for the first. Unknown unless one is a bound. */
        static Term of(Term one, Term other, int negative, int zero, int positive) {
            if (one instanceof Known && other instanceof Component) {
                return of(other, one, mirrored(negative), mirrored(zero), mirrored(positive));
            }
            return one instanceof Component component && other instanceof Known known
                    ? bounded(component, known.value(), negative, zero, positive)
                    : new Unknown();
        }

        private static Term bounded(Component component, Object value, int negative, int zero, int positive) {
            Object bound = value;
            if (bound instanceof Double || bound instanceof Float) {
                double real = ((Number) bound).doubleValue();
                return Double.isNaN(real) ? new Unknown() : new Sign(component, real, negative, zero, positive);
            } else if (bound instanceof Boolean flag) {
                bound = flag ? 1L : 0L;
            } else if (bound instanceof Number whole && !(bound instanceof BigDecimal)) {
                bound = whole.longValue();
            }
            return new Sign(component, bound, negative, zero, positive);
        }

        /** The result of comparing two primitives, which is {@code forNan} if one is NaN. */
        static Term ofNumbers(Term one, Term other, int forNan) {
            if (one instanceof Known left && other instanceof Known right && forNan == 0) {
                return new Known(Long.compare(((Number) left.value).longValue(), ((Number) right.value).longValue()));
            }
            return of(one, other, LESS | (forNan < 0 ? NAN : 0), EQUAL, GREATER | (forNan > 0 ? NAN : 0));
        }

        private static int mirrored(int outcomes) {
            return (outcomes & ~(LESS | GREATER))
                    | ((outcomes & LESS) != 0 ? GREATER : 0)
                    | ((outcomes & GREATER) != 0 ? LESS : 0);
        }
    }
}
