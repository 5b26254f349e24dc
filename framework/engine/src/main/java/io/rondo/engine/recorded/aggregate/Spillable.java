package io.rondo.engine.recorded.aggregate;

/**
 * A partial result that may keep the values of its group, and can move them to disk without a change to its result.
 *
 * <p>It is a class since it is tested for after each merge, and a test for an interface takes a search.
 */
public abstract class Spillable implements Accumulator {
    Spillable() {}

    /** The bytes of memory that a spill would free. Asked after each merge, so it must be quick. */
    public abstract long spillableBytes();

    /** Its encoding then refers to the task's scratch files, so a state that is still to be sent must not spill. */
    public abstract void spill(Spills spills);

    /** The same bytes of any state. */
    public static long bytesOf(Object state) {
        return state instanceof Spillable values ? values.spillableBytes() : 0;
    }
}
