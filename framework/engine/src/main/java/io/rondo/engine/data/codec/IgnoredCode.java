package io.rondo.engine.data.codec;

import io.rondo.base.error.Finding;
import io.rondo.base.log.Warnings;
import io.rondo.engine.data.bytecode.FieldCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses keys whose own {@code compareTo} or {@code equals} says otherwise than their encodings, by which they are sorted and grouped. It
 * looks only while the client's thread defines a job.
 */
public final class IgnoredCode implements AutoCloseable {
    private static final ThreadLocal<IgnoredCode> CURRENT = new ThreadLocal<>();

    private final IgnoredCode outer = CURRENT.get();
    private final Set<List<Object>> examined = new HashSet<>();

    private IgnoredCode() {}

    /** Examines the types whose codecs this thread finds, until the result is closed. */
    public static IgnoredCode watch() {
        IgnoredCode watch = new IgnoredCode();
        CURRENT.set(watch);
        return watch;
    }

    /** Examines a type that a step sorts by. */
    static void inOrder(DataType type) {
        if (CURRENT.get() != null) {
            examine(type, 0, true);
        }
    }

    /** Examines the class of an element that a task has met in a sort, since the program does not declare it. */
    static void inOpenOrder(DataType type) {
        IgnoredCode watch = watch();
        try (watch) {
            inOrder(type);
        }
    }

    /** Examines keys whose first components form the groups, and whose others sort each group. */
    public static void inSortedGroups(DataType type, int grouping) {
        if (CURRENT.get() != null) {
            examine(type, grouping, true);
        }
    }

    /** Examines the keys of a reducer, which gets them in their order, but may not depend on it. */
    public static void inReducer(DataType type) {
        if (CURRENT.get() != null) {
            examine(type, 0, false);
        }
    }

    /**
     * The type has a codec, so it does not contain itself.
     *
     * @param fixed the number of leading components whose order does not matter
     * @param sorts whether the program has asked for the order
     */
    private static void examine(DataType type, int fixed, boolean sorts) {
        Class<?> raw = type.type();
        if (ScalarCodecs.of(raw) != null || raw.isEnum() || raw.isSealed()) {
            return;
        }
        Optional<Properties> properties = Properties.of(raw);
        if (Comparable.class.isAssignableFrom(raw)
                && !raw.getName().startsWith("java.")
                && CURRENT.get().examined.add(List.of(type, fixed, sorts))) {
            report(raw, OrderProbe.of(type, fixed), properties.isPresent(), sorts);
        }
        if (properties.isPresent()) {
            List<Properties.Property> all = properties.get().all();
            for (Properties.Property property : all.subList(Math.min(fixed, all.size()), all.size())) {
                examine(DataType.of(property.type(), type.bindings()), 0, sorts);
            }
        } else if (StructuredCodecs.isListOrPair(raw)) {
            type.arguments().forEach(argument -> examine(argument, 0, sorts));
        }
    }

    private static void report(Class<?> type, OrderProbe.Verdict verdict, boolean hasComponents, boolean sorts) {
        if (verdict == OrderProbe.Verdict.SAME) {
            return;
        }
        boolean isOther = verdict == OrderProbe.Verdict.OTHER;
        String message = type.getName() + " is sorted by its " + (hasComponents ? "components" : "stored form")
                + ", but its compareTo " + (isOther ? "gives" : "may give")
                + " another order. Sort by a record that is not"
                + " Comparable, whose components are what compareTo compares, in that order, with @Descending on those to reverse.";
        if (isOther || (sorts && hasComponents)) {
            Warnings.refuse(Finding.IGNORED_COMPARISON, message);
        } else {
            Warnings.give(message);
        }
    }

    /** Examines a key that is encoded as its components. Without an array, a record's own {@code equals} leaves it without a codec. */
    static void inKey(Properties properties) {
        Class<?> type = properties.owner();
        if (CURRENT.get() != null
                && (Properties.isKotlin(type) || (properties.hasArray() && Properties.declaresEquals(type)))
                && CURRENT.get().examined.add(List.of(type))
                && FieldCode.comparesOtherwise(
                        type,
                        properties.all().stream().map(Properties.Property::name).toList())) {
            Warnings.refuse(
                    Finding.IGNORED_COMPARISON,
                    "Keys of " + type.getName() + " are grouped by all their components, but its equals compares"
                            + " otherwise. Make the key a record or data class of what must be equal.");
        }
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
