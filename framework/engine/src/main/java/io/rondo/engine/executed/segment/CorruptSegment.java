package io.rondo.engine.executed.segment;

import java.io.IOException;

/** A segment does not have the bytes that were written. */
public final class CorruptSegment extends IOException {
    private static final long serialVersionUID = 1L;

    CorruptSegment(String what) {
        super("damaged segment: " + what);
    }
}
