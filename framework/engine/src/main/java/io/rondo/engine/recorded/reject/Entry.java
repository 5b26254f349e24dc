package io.rondo.engine.recorded.reject;

/**
 * The values of the shuffle of rejects are lists of these: a reject, or at a {@link RowLocation#isEnd} what has been read.
 *
 * @param line a reject's line within its slice, or 0 for a whole file; at an end, the lines of the slice
 * @param rows at an end, the rows or records that count for a share
 */
record Entry(long line, long rows, String text, String column, String reason) {
    static Entry ofEnd(long lines, long rows) {
        return new Entry(lines, rows, null, null, null);
    }

    /** The reject of a whole file. */
    static Entry ofFile(String reason) {
        return new Entry(0, 0, null, null, reason);
    }

    /** About the size of a reject. */
    int chars() {
        return (text == null ? 0 : text.length()) + (reason == null ? 0 : reason.length()) + 1;
    }
}
