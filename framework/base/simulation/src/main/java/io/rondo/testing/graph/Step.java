package io.rondo.testing.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A step of a random program, and the dataset that it leaves. Only {@link Drawing} changes it. */
final class Step {
    enum Kind {
        READ,
        /** A dataset from a list. */
        LIST,
        MAP,
        MAP_CONCURRENT,
        MAP_WITH_KEY,
        FILTER,
        FLAT_MAP,
        FLAT_MAP_ITERABLE,
        FLAT_MAP_STREAM,
        KEY_BY,
        MAPPER,
        LOOKUP,
        UNION,
        DISTINCT,
        SORTED,
        SORTED_BY,
        TOP,
        LIMIT,
        /** {@code rowNumber} of a whole dataset. */
        NUMBERED,
        /** Shows what a branch makes of the records, and leaves them to the other steps. */
        SHOW,
        /** {@code reducers(1)} after a sort and per-record steps. */
        ONE_FILE,
        AGGREGATE_OF_ALL,
        JOIN,
        LEFT_JOIN,
        FULL_JOIN,
        SEMI_JOIN,
        ANTI_JOIN,
        ASOF_JOIN,
        ASOF_LEFT_JOIN,
        COGROUP,
        // The steps of groups
        RECORDS,
        PARTITIONED,
        COUNT,
        FOLD,
        AGGREGATE,
        TOP_OF_GROUP,
        MAP_GROUPS,
        REDUCE,
        LOOKUP_IN_REDUCER,
        SESSIONS,
        ROW_NUMBER,
        RANK,
        DENSE_RANK,
        LAG,
        RUNNING
    }

    /**
     * An aggregate of a function's results.
     *
     * @param second null unless the statistic takes two functions
     * @param filter null if it takes all values
     * @param pivoted whether it is found for each of {@link Catalogue#COLUMNS}
     */
    record Measure(Statistic statistic, Code of, Code second, Code filter, boolean pivoted) {
        Measure(Statistic statistic, Code of) {
            this(statistic, of, null, null, false);
        }

        @Override
        public String toString() {
            String plain = statistic.name().toLowerCase(Locale.ROOT) + "(" + of + (second == null ? "" : ", " + second)
                    + ")" + (filter == null ? "" : ".filter(" + filter + ")");
            return pivoted ? "pivot(" + plain + ")" : plain;
        }
    }

    /** A function of {@code orderBy}. */
    record Term(Code of, boolean descending, boolean nullsLast) {}

    final Kind kind;
    final Step input;
    Step other;
    Code code;

    /** The keys to group or join by; null for those that the records have. */
    Code key;

    Code otherKey;
    Code order;
    boolean descending;

    /** Unless it is empty, {@code orderBy} takes the place of {@code sortedBy}. The last is the order. */
    List<Term> terms = List.of();

    /** The times of an as-of join. */
    Code time;

    Code otherTime;
    List<Measure> measures = List.of();

    /** The input's number, or the step's count or distance. */
    int n;

    /** 0 leaves their number to the engine. */
    int reducers;

    int id;
    int consumers;
    boolean written;

    /** Void if there is no key, and null for a position in a file. */
    Class<?> keyType;

    Class<?> valueType;
    boolean nullable;

    /** Whether it has few records at any size of the inputs. */
    boolean small;

    Step(Kind kind, Step input) {
        this.kind = kind;
        this.input = input;
        if (input != null) {
            keyType = input.keyType;
            valueType = input.valueType;
            nullable = input.nullable;
            small = input.small;
        }
    }

    boolean hasKey() {
        return keyType != null && keyType != Void.class;
    }

    @Override
    public String toString() {
        List<Object> arguments = new ArrayList<>();
        addIf(other != null, other == null ? "" : "d" + other.id, arguments);
        addIf(key != null, "by " + key + (otherKey == null ? "" : " and " + otherKey), arguments);
        addIf(time != null, "at " + time + " and " + otherTime, arguments);
        arguments.addAll(terms);
        addIf(order != null && terms.isEmpty(), (descending ? "descending " : "ascending ") + order, arguments);
        addIf(n > 0 || kind == Kind.READ || kind == Kind.LIMIT, n, arguments);
        arguments.addAll(measures);
        addIf(code != null, code, arguments);
        addIf(reducers > 0, reducers + " reducers", arguments);
        return "d%d = %s.%s(%s)%s  // %s, %s"
                .formatted(
                        id,
                        input == null ? "plan" : "d" + input.id,
                        kind.name().toLowerCase(Locale.ROOT),
                        String.join(
                                ", ", arguments.stream().map(Object::toString).toList()),
                        written ? ".write()" : "",
                        keyType == null ? "position" : keyType.getSimpleName(),
                        valueType.getSimpleName());
    }

    private static void addIf(boolean present, Object argument, List<Object> arguments) {
        if (present) {
            arguments.add(argument);
        }
    }
}
