package io.rondo.plan.compress;

/** A compressed file is damaged, truncated or not in the format that its name says. */
public class CorruptFile extends UnreadableInput {
    private static final long serialVersionUID = 1L;

    private static final String NAME_IT =
            " If it has another compression or none, say so: -D rondo.input-compression=none, or compressed(\"none\").";

    /**
     * @param uri the file
     * @param position the position in the compressed file near the damage
     * @param what the damage, as a clause
     */
    public CorruptFile(String uri, long position, String what, Throwable cause) {
        super(
                "The file " + uri + " cannot be decompressed: " + what + ", at or near byte " + position
                        + " of the compressed file."
                        + (position < FileSignatures.BYTES ? NAME_IT : ""),
                cause);
    }

    public CorruptFile(String uri, long position, String what) {
        this(uri, position, what, null);
    }
}
