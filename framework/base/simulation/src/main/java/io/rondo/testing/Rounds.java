package io.rondo.testing;

/** How often a random test repeats. Each build of CI has fresh seeds, so that its few rounds add up. */
public final class Rounds {
    private Rounds() {}

    /** Returns {@code full} with the profile {@code long}. */
    public static int of(int usual, int full) {
        return Boolean.getBoolean("rondo.long") ? full : usual;
    }
}
