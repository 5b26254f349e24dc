package io.rondo.engine.recorded.reject;

/**
 * A key of the shuffle of rejects. Its order is that of the rows in their files, with each slice's end after its rows.
 *
 * @param file empty for a record that does not come straight from one
 * @param slice the byte at which the slice begins
 * @param position grows with each row of the slice
 * @param tap tells apart the inputs that share the shuffle
 */
record RowLocation(String file, long slice, long position, int tap) {
    static final String NO_FILE = "";
    static final long END = Long.MAX_VALUE;

    boolean isEnd() {
        return position == END;
    }

    boolean hasFile() {
        return !file.equals(NO_FILE);
    }

    /** Whether it is the same row of a file, as another input has read it. */
    boolean repeats(RowLocation other) {
        return hasFile()
                && tap != other.tap
                && position == other.position
                && slice == other.slice
                && file.equals(other.file);
    }
}
