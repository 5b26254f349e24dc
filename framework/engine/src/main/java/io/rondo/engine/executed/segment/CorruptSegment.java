package io.rondo.engine.executed.segment;

import io.rondo.base.wire.FeatureLevels;
import java.io.IOException;

/** A segment does not have the bytes that were written, or has a format that this version cannot read. */
public final class CorruptSegment extends IOException {
    private static final long serialVersionUID = 1L;

    CorruptSegment(String what) {
        super("damaged segment: " + what);
    }

    CorruptSegment(int unknownFormat) {
        super("a segment has the format of feature level " + unknownFormat + ", and this version of Rondo supports "
                + FeatureLevels.SUPPORTED + ": upgrade this worker");
    }
}
