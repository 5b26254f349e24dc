package io.rondo.dfs.model;

/**
 * The inode numbers of the entries in a sealed directory. They follow from the directory's number and its manifest, so clients know
 * them while the entries have no inodes, and the entries keep them when the directory is unsealed.
 *
 * <p>Each directory has a range of its own, above all numbers that the leader counts out. Entries are numbered in the order in which
 * the manifest first names them: the files {@code a/x} and {@code a/y} give 0 to {@code a}, 1 to {@code a/x} and 2 to {@code a/y}.
 */
public final class SealedInodes {
    /** Below this feature level, entries show their directory's attributes and number, and get new numbers when it is unsealed. */
    public static final int LEVEL = 8;

    private static final long LOWEST = 1L << 50;
    private static final int ENTRY_BITS = 22;

    /** It keeps the numbers within the 18 digits that a chunk's name may have. */
    private static final int DIRECTORY_BITS = 37;

    private SealedInodes() {}

    /** Whether a directory has a range, and the range has room for its entries. */
    public static boolean fit(long directory, long entries) {
        return directory < 1L << DIRECTORY_BITS && entries <= 1L << ENTRY_BITS;
    }

    public static long firstIn(long directory) {
        return LOWEST + (directory << ENTRY_BITS);
    }

    public static boolean isOfEntry(long number) {
        return number >= LOWEST;
    }

    /** The number of the sealed directory in which an entry was published. Any other number is returned as it is. */
    public static long originOf(long number) {
        return isOfEntry(number) ? (number - LOWEST) >> ENTRY_BITS : number;
    }
}
