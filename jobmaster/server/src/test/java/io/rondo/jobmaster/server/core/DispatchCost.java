package io.rondo.jobmaster.server.core;

import java.util.Locale;
import java.util.stream.LongStream;

/** Prints the processor time that the core takes for each task, with all polls and ticks: see docs/internals/benchmarks.md. */
final class DispatchCost {
    private static final int REPLAYS = 7;

    private DispatchCost() {}

    public static void main(String[] args) {
        measure(1, 1, 5, 15_000);
        measure(1, 2, 5, 15_000);
        measure(1_000, 1, 5_000, 30_000);
        measure(1_000, 100, 5_000, 30_000);
    }

    private static void measure(int workers, int people, int taskMillis, int millis) {
        BusyCluster cluster = new BusyCluster(1, 0, 0);
        for (int person = 0; person < people; person++) {
            cluster.submit("p" + person, "", 100_000, 1, taskMillis);
        }
        cluster.pass(100);
        cluster.addWorkers(workers, 4); // each submission would wake all of them
        cluster.pass(millis);
        long nanos =
                LongStream.generate(cluster::replayNanos).limit(REPLAYS).min().orElseThrow();
        System.out.printf(
                Locale.ROOT,
                "%d workers, %d queues, %d tasks of %d ms: %.1f microseconds each%n",
                workers,
                people,
                cluster.tasks(),
                taskMillis,
                nanos / 1e3 / cluster.tasks());
    }
}
