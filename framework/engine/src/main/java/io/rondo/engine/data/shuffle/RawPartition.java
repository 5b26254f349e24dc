package io.rondo.engine.data.shuffle;

import io.rondo.api.codec.ByteView;
import java.io.IOException;

/**
 * A cursor over the encoded records of a partition, in the order of their keys. Records with equal keys come in the
 * order of their tasks, and then as they were sent. No key is compared before the first call of {@link #next}. For the
 * task's thread.
 */
public interface RawPartition {
    /** Moves to the next record. Returns false after the last. */
    boolean next() throws IOException;

    /** Valid until {@link #next} is called. */
    ByteView key();

    /** Valid until {@link #next} is called. */
    ByteView value();

    /** The part that has been read, from 0 to 1. */
    double fraction();
}
