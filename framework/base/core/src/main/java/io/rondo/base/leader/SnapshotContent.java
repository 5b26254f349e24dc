package io.rondo.base.leader;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The content of a snapshot. It is written once, then read back from the store and checked. */
public interface SnapshotContent {
    void writeTo(OutputStream out) throws IOException;

    /** Reads the stored snapshot to its end. Throws if it differs from the written one or cannot be restored. */
    void check(InputStream stored) throws IOException;
}
