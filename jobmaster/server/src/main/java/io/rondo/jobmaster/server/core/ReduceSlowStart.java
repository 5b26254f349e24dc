package io.rondo.jobmaster.server.core;

/**
 * Decides how many reduces a worker may start before the tasks that they read, here called maps, are done, so that they
 * can begin to fetch.
 *
 * <p>A reduce that only fetches takes no slot from these maps. It keeps its slot for the time when the last map is
 * done, unless it is another job's turn. If all workers are on one host, no data crosses the network
 * and nothing is gained, so reduces start when all maps are done.
 *
 * @param maps all tasks of the stage that is read
 * @param reduces all reduces of the stage
 * @param slots of the worker
 * @param taken slots of the worker that other tasks than these maps take
 * @param here reduces of the stage on this worker
 * @param workers all workers
 * @param hosts the number of their hosts
 */
record ReduceSlowStart(int maps, int mapsDone, int reduces, int slots, int taken, int here, int workers, int hosts) {
    /**
     * Reduces may start when one in this many maps is done. Hadoop starts them after one in twenty, and its users are
     * advised to wait longer on shared clusters. Early reduces may be cancelled for others, and three quarters of the
     * maps' time are enough to fetch their outputs, unless the network is the bottleneck anyway.
     */
    private static final int DONE_DIVISOR = 4;

    /** Whether enough maps are done to start reduces. */
    static boolean enough(int maps, int done) {
        return (long) done * DONE_DIVISOR >= maps;
    }

    boolean due() {
        return hosts > 1 && mapsDone < maps && enough(maps, mapsDone);
    }

    /** At most the worker's even share, so that the first worker to poll does not get all reduces. */
    int room() {
        int share = (reduces + workers - 1) / Math.max(1, workers);
        return due() ? Math.max(0, Math.min(slots - taken, share - here)) : 0;
    }
}
