package io.rondo.base.net;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the connections to all ports of this process that ended without a valid credential, or for breaking a limit.
 * A flood shows here, whether its connections are silent, send noise or hang up at once.
 */
public final class StrangerConnections {
    private static final LongAdder COUNT = new LongAdder();

    private StrangerConnections() {}

    public static void add() {
        COUNT.increment();
    }

    public static long count() {
        return COUNT.sum();
    }
}
