package io.rondo.engine.data.loop;

/** Tells a loop to stop, since the results that it has stored are large enough for one batch. */
public interface BatchEnd {
    /** To be asked once for each row, when its result has been stored. */
    boolean isAfter(int row);
}
