package io.rondo.engine.planned.usage;

import org.objectweb.asm.Type;
import org.objectweb.asm.tree.analysis.BasicValue;

/** A value that {@link RunningCounts} follows: an object that outlives the call, a count, or both. */
final class Mark extends BasicValue {
    /** Where the object is held; null if it is not. See {@link Places}. */
    private final String place;

    /** Whether it depends on the records before. */
    private final boolean isCount;

    private final int size;

    private Mark(String place, boolean isCount, int size) {
        super(Type.getObjectType("mark " + place + " " + isCount + " " + size)); // which equals compares
        this.place = place;
        this.isCount = isCount;
        this.size = size;
    }

    static Mark held(String place) {
        return new Mark(place, false, 1);
    }

    /** The same value as a count. Null stands for the result of a method that has none. */
    static BasicValue counted(BasicValue value) {
        return value == null ? null : new Mark(placeOf(value), true, value.getSize());
    }

    /** Null unless the value is held. */
    static String placeOf(BasicValue value) {
        return value instanceof Mark mark ? mark.place : null;
    }

    static boolean isCount(BasicValue value) {
        return value instanceof Mark mark && mark.isCount;
    }

    @Override
    public int getSize() {
        return size;
    }
}
