package io.rondo.formats.parquet.write;

import io.rondo.plan.bytes.ByteOutput;
import java.util.Arrays;

/** The bytes of a page. It outgrows a usual page only for long values, and then takes little more memory than they need. */
final class PageBuffer extends ByteOutput {
    private static final int USUAL_BYTES = 4 << 20;

    PageBuffer() {
        super(64);
    }

    @Override
    protected void overflow(int count) {
        long needed = (long) position + count;
        if (needed <= USUAL_BYTES || needed > Integer.MAX_VALUE / 2) {
            super.overflow(count);
        } else {
            bytes = Arrays.copyOf(bytes, (int) (needed + needed / 8));
            limit = bytes.length;
        }
    }

    /** Empties it, and frees the memory of long values. */
    void clear() {
        position = 0;
        if (limit > 2 * USUAL_BYTES) {
            bytes = new byte[64];
            limit = bytes.length;
        }
    }
}
