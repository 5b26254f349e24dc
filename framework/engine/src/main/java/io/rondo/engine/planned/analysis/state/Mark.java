package io.rondo.engine.planned.analysis.state;

import java.util.Objects;

/**
 * A value as {@link RunningCounts} knows it.
 *
 * @param place where the object is held if it outlives the call, or else null; see {@link Places}
 * @param isCount whether it depends on the records before
 * @param index the constant from 0 to 5 that it is, which may name an element; or else -1
 */
record Mark(String place, boolean isCount, int index) {
    static final Mark PLAIN = held(null);

    static Mark held(String place) {
        return new Mark(place, false, -1);
    }

    Mark countedIf(boolean counts) {
        return counts ? new Mark(place, true, -1) : this;
    }

    /** The same value as a primitive, which is held nowhere. */
    Mark primitive() {
        return new Mark(null, isCount, index);
    }

    /** Written out, since the JVM takes milliseconds to link that of a record. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Mark that
                && Objects.equals(place, that.place)
                && isCount == that.isCount
                && index == that.index;
    }

    @Override
    public int hashCode() {
        return Objects.hash(place, isCount, index);
    }
}
