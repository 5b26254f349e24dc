package io.rondo.engine.data.batch;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The rows that a job's filters may accept, throw on, or do anything else with. They reject each other row without a
 * trace. Immutable.
 *
 * @param alternatives such a row meets all limits of at least one
 */
public record Ranges(List<List<Limit>> alternatives) {
    public static final Ranges ALL = new Ranges(List.of(List.of()));

    // The outcomes of comparing a value with a bound, as bits
    public static final int LESS = 1;
    public static final int EQUAL = 2;
    public static final int GREATER = 4;
    public static final int NAN = 8;
    public static final int NULL = 16;
    public static final int NOT_NULL = LESS | EQUAL | GREATER | NAN;

    /**
     * What is known of a component's values in some rows.
     *
     * @param kinds the outcomes that they can have: {@link #NULL}, {@link #NOT_NULL} or both
     * @param min of the component's class; null, like {@code max}, if unknown. NaN may lie outside, -0.0 counts as 0.0,
     *     and text is in the order of its UTF-8.
     */
    public record Span(int kinds, Object min, Object max) {
        public static final Span UNKNOWN = new Span(NULL | NOT_NULL, null, null);

        /** That of rows which all have this value. */
        public static Span of(Object value) {
            return new Span(value == null ? NULL : NOT_NULL, value, value);
        }
    }

    /** A bound to which the texts with this part are equal. All others are greater. */
    public record Match(String part, boolean atEnd) {
        boolean isIn(String text) {
            return atEnd ? text.endsWith(part) : text.contains(part);
        }
    }

    /**
     * The outcomes that a component may have when it is compared with a bound.
     *
     * @param shown what is compared, for people
     * @param bound null in a test for null. A number is a Long, a BigDecimal, or a Double other than NaN. A date or
     *     time is compared with a number by its year, with a month by its month, and a time with a date by its day.
     */
    public record Limit(int component, String shown, Object bound, int outcomes) {
        /** @param value of the component's class, or null */
        public boolean holdsFor(Object value) {
            return (outcomes & (value == null ? NULL : bound == null ? NOT_NULL : outcome(value))) != 0;
        }

        boolean mayHoldIn(Span span) {
            return (outcomes & span.kinds & possible(span.min, span.max)) != 0;
        }

        /** Written out, since the JVM takes milliseconds to link that of a record. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Limit that
                    && component == that.component
                    && outcomes == that.outcomes
                    && shown.equals(that.shown)
                    && Objects.equals(bound, that.bound);
        }

        @Override
        public int hashCode() {
            return Objects.hash(component, bound, outcomes);
        }

        private int possible(Object min, Object max) {
            // Only against ASCII do all texts compare as their bytes do.
            if (bound == null
                    || min == null
                    || (bound instanceof Match && !min.equals(max))
                    || (bound instanceof String text
                            && !min.equals(max)
                            && text.chars().anyMatch(c -> c > 127))) {
                return NULL | NOT_NULL;
            }
            int low = outcome(min);
            int high = outcome(max);
            if (low > high || high == NAN) {
                return NULL | NOT_NULL;
            }
            int between = low == LESS && high == GREATER ? EQUAL : 0;
            return low | between | high | NULL | (min instanceof Double || min instanceof Float ? NAN : 0);
        }

        @SuppressWarnings("unchecked")
        private int outcome(Object stored) {
            if (bound instanceof Match match) {
                return match.isIn((String) stored) ? EQUAL : GREATER;
            }
            Object value = stored instanceof Boolean flag ? (Object) (flag ? 1 : 0) : stored;
            if (value instanceof LocalDateTime time && !(bound instanceof LocalDateTime)) {
                value = time.toLocalDate();
            }
            if (value instanceof LocalDate day && bound instanceof Number) {
                value = day.getYear();
            } else if (value instanceof LocalDate day && bound instanceof YearMonth) {
                value = YearMonth.from(day);
            }
            if (bound instanceof Double limit) {
                double real = ((Number) value).doubleValue();
                return real < limit ? LESS : real > limit ? GREATER : Double.isNaN(real) ? NAN : EQUAL;
            }
            int sign = bound instanceof Long limit
                    ? Long.compare(((Number) value).longValue(), limit)
                    : ((Comparable<Object>) value).compareTo(bound);
            return sign < 0 ? LESS : sign > 0 ? GREATER : EQUAL;
        }

        @Override
        public String toString() {
            if (bound == null) {
                return shown + (outcomes == NULL ? " is null" : " is not null");
            }
            if (bound instanceof Match match && ((outcomes & EQUAL) == 0) != ((outcomes & GREATER) == 0)) {
                String verb = (outcomes & EQUAL) == 0
                        ? (match.atEnd ? " does not end with " : " does not contain ")
                        : match.atEnd ? " ends with " : " contains ";
                return shown + verb + '"' + match.part + '"';
            }
            String symbol = List.of("", "<", "=", "<=", ">", "<>", ">=", "").get(outcomes & (LESS | EQUAL | GREATER));
            String text = shown + " " + symbol + " " + (bound instanceof String ? "\"" + bound + "\"" : bound);
            String others = ((outcomes & NAN) != 0 && bound instanceof Double ? " or NaN" : "")
                    + ((outcomes & NULL) != 0 ? " or null" : "");
            return symbol.isEmpty() ? shown + " is not null" : others.isEmpty() ? text : "(" + text + others + ")";
        }
    }

    /** The ranges of these alternatives, without the limits and the alternatives that others make needless. */
    public static Ranges anyOf(Collection<List<Limit>> alternatives) {
        List<List<Limit>> all = new ArrayList<>(alternatives);
        for (boolean changed = true; changed; ) {
            changed = false;
            for (int i = 0; i < all.size(); i++) {
                List<Limit> limits = all.get(i);
                all.set(
                        i,
                        limits.stream()
                                .filter(limit -> !isNeedless(limit, limits, all))
                                .toList());
                changed |= all.get(i).size() < limits.size();
            }
        }
        return new Ranges(all.stream()
                .distinct()
                .filter(limits ->
                        all.stream().noneMatch(other -> limits.containsAll(other) && !other.containsAll(limits)))
                .toList());
    }

    /** Whether another alternative has the rows that only this limit keeps out of its own. */
    private static boolean isNeedless(Limit limit, List<Limit> own, List<List<Limit>> all) {
        if (limit.outcomes != NOT_NULL) {
            return false;
        }
        List<Limit> opposite = new ArrayList<>(own);
        opposite.set(own.indexOf(limit), new Limit(limit.component, limit.shown, null, NULL));
        return all.stream().anyMatch(opposite::containsAll);
    }

    /** Whether no row is ruled out. */
    public boolean isAll() {
        return alternatives.contains(List.of());
    }

    /** The positions of the components that have limits. */
    public BitSet components() {
        BitSet all = new BitSet();
        alternatives.forEach(limits -> limits.forEach(limit -> all.set(limit.component)));
        return all;
    }

    /** Whether a row lies in the ranges. */
    public boolean holdFor(IntFunction<Object> components) {
        return alternatives.stream()
                .anyMatch(
                        limits -> limits.stream().allMatch(limit -> limit.holdsFor(components.apply(limit.component))));
    }

    /** False only if none of some rows lies in the ranges. */
    public boolean mayHoldAny(IntFunction<Span> components) {
        return alternatives.stream()
                .anyMatch(limits ->
                        limits.stream().allMatch(limit -> limit.mayHoldIn(components.apply(limit.component))));
    }

    @Override
    public String toString() {
        if (isAll() || alternatives.isEmpty()) {
            return String.valueOf(isAll());
        }
        return alternatives.stream()
                .map(limits -> limits.stream().map(Limit::toString).collect(Collectors.joining(" and ")))
                .collect(Collectors.joining(" or "));
    }
}
