package io.rondo.jdbc;

/**
 * Names the transaction of one call of {@code prepare}, as XA does.
 *
 * @param marker the id of the job's {@link Marker}
 */
record Branch(String marker, long call) {
    /** XA's id of a format: "Rond" in ASCII. */
    static final int FORMAT = 0x526f6e64;
}
