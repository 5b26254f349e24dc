package io.rondo.jdbc.write;

/**
 * Names the transaction of one call of {@code prepare}, as XA does.
 *
 * @param marker the id of the job's {@link Marker}
 */
public record Branch(String marker, long call) {
    /** XA's id of a format: "Rond" in ASCII. */
    public static final int FORMAT = 0x526f6e64;
}
