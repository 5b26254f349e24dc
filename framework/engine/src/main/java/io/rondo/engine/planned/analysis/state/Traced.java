package io.rondo.engine.planned.analysis.state;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

/**
 * A value as {@link StateTracer} knows it.
 *
 * @param objects those that it may refer to
 * @param origins what it was computed from: a {@link Cell} as earlier calls left it, a {@link Condition} that chose it,
 *     or a string that names a part of the function's arguments, such as {@code 0.shop.}
 * @param constant null unless it is a small constant; the null reference is 0
 */
record Traced(Set<HeapObject> objects, Set<Object> origins, Integer constant) {
    static final Traced NOTHING = new Traced(Set.of(), Set.of(), null);

    private static final int MAX_PATH = 3;

    static Traced of(HeapObject object) {
        return new Traced(Set.of(object), Set.of(), null);
    }

    Traced from(Collection<?> more) {
        return new Traced(objects, union(origins, more), null);
    }

    Traced or(Traced other) {
        return new Traced(
                union(objects, other.objects),
                union(origins, other.origins),
                Objects.equals(constant, other.constant) ? constant : null);
    }

    boolean lasts() {
        for (HeapObject object : objects) {
            if (object.lasts()) {
                return true;
            }
        }
        return false;
    }

    /** Whether a write through this value goes to one of its objects. A new one that has been stored counts as lasting. */
    boolean writesTo(HeapObject object) {
        return object.lasts() || !lasts();
    }

    boolean isZero() {
        return constant != null && constant == 0;
    }

    /** The origins of one of its fields or elements. */
    Set<Object> originsOf(String part) {
        Set<Object> narrowed = new LinkedHashSet<>();
        for (Object origin : origins) {
            narrowed.add(
                    origin instanceof String path && path.split("\\.", -1).length <= MAX_PATH
                            ? path + part + "."
                            : origin);
        }
        return narrowed;
    }

    /** Whether each part of the arguments among some origins lies within one among the others. */
    static boolean argumentsWithin(Set<Object> origins, Set<Object> others) {
        for (Object origin : origins) {
            if (origin instanceof String path
                    && others.stream().noneMatch(other -> other instanceof String whole && path.startsWith(whole))) {
                return false;
            }
        }
        return true;
    }

    static boolean hasArguments(Set<Object> origins) {
        return !argumentsWithin(origins, Set.of());
    }

    /** Changes neither set. */
    static <T> Set<T> union(Set<T> one, Collection<? extends T> other) {
        if (one.containsAll(other)) {
            return one;
        }
        Set<T> both = new LinkedHashSet<>(one);
        both.addAll(other);
        return both;
    }

    /** Written out, since the JVM takes milliseconds to link those of a record. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Traced that
                && objects.equals(that.objects)
                && origins.equals(that.origins)
                && Objects.equals(constant, that.constant);
    }

    @Override
    public int hashCode() {
        return Objects.hash(objects, origins, constant);
    }
}
