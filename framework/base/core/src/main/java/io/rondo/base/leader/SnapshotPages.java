package io.rondo.base.leader;

import java.util.function.Consumer;

/** A state at one moment, as pages of bounded size. */
@FunctionalInterface
public interface SnapshotPages {
    /** The maximum size of a page in bytes. Larger pages are neither stored nor read. */
    int MAX_BYTES = 8 << 20;

    /**
     * Creates the pages one by one, in the order in which they must be read. May run on any thread while the core
     * goes on. Equal states give equal pages.
     */
    void writeTo(Consumer<byte[]> pages);
}
