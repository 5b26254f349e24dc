package io.rondo.engine.recorded.reject;

/** Marks an input format whose readers are {@link RejectingReader}s. */
public interface RejectingFormat {
    /** False if the offset of a row is only an estimate for the progress, which no message should name. */
    default boolean hasRowsAtOffsets() {
        return true;
    }
}
