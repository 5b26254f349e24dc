package io.rondo.api.compress;

/**
 * A compressed file is damaged, so trying again cannot help. Rondo's own decompression throws the superclass. In a job's
 * jars, a clause that catches this class catches that too; elsewhere, as in a unit test, catch an IOException.
 *
 * @deprecated see {@link io.rondo.api.compress}
 */
@Deprecated
public final class CorruptFile extends io.rondo.plan.compress.CorruptFile {
    private static final long serialVersionUID = 1L;

    /**
     * @param position in the compressed file, near the damage
     * @param what the damage, as a clause
     */
    public CorruptFile(String uri, long position, String what, Throwable cause) {
        super(uri, position, what, cause);
    }

    public CorruptFile(String uri, long position, String what) {
        super(uri, position, what);
    }
}
