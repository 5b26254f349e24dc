package io.rondo.testing;

/** How often a random test repeats. The gate runs a few rounds with a fixed seed, and a part all with a fresh one. */
public final class Rounds {
    private Rounds() {}

    /** Returns {@code full} with {@code -Drondo.long=true}, which {@code .ci/full} passes. */
    public static int of(int usual, int full) {
        return Boolean.getBoolean("rondo.long") ? full : usual;
    }
}
