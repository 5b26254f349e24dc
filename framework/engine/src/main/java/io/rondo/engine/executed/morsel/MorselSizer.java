package io.rondo.engine.executed.morsel;

import io.rondo.plan.cores.IdleCores;

/**
 * Decides by the clock whether records go to other threads, and how many make a morsel. No result depends on its
 * decisions. For the task's thread.
 */
final class MorselSizer {
    /** Long enough to hide the waking of a thread, and short enough to give a core back soon. */
    private static final long MORSEL_NANOS = 2_000_000;

    private static final int MAX_RECORDS = 1 << 20;

    /** The idle cores' time that a step leaves to the JIT compiler first. */
    private static final long WARM_UP_NANOS = 400_000_000;

    /** A short job keeps about so many cores busy with compiling. */
    private static final int COMPILERS = 2;

    /** What the task's thread spends on a record that it gives to another thread, or gets from one. */
    private static final long NANOS_PER_RECORD = 60;

    /** The same for a result whose thread must wait until it is passed on. */
    private static final long NANOS_PER_HANDOVER = 100_000;

    private static final int MORSELS_PER_VERDICT = 128;
    private static final long PAUSE_NANOS = 2_000_000_000;
    private static final int MAX_STRIDE = 1024;
    private static final int CHEAP_STRIDE = 32;

    private final IdleCores cores;
    private final long began;
    private long notBefore;
    private boolean isCheap;
    private long records = 1;
    private int stride = 1;
    private long lastLook;
    private long gainedNanos;
    private int morsels;

    /** What a morsel has taken and left. Its time is that without waits. */
    record Cost(long nanos, long results, int handovers) {}

    /** @param setupNanos what each further thread may have to spend first, so the step runs alone for at least as long */
    MorselSizer(IdleCores cores, long setupNanos) {
        this.cores = cores;
        this.began = cores.nanoTime();
        this.lastLook = began;
        this.notBefore = began + Math.max(WARM_UP_NANOS / COMPILERS, setupNanos);
    }

    boolean shouldLend() {
        int idle = cores.count();
        if (idle == 0) {
            return false;
        }
        long now = cores.nanoTime();
        return now - notBefore >= 0 && now - began >= WARM_UP_NANOS / idle;
    }

    /** False once records are known to be so cheap that a whole batch of them may run on the task's thread. */
    boolean mayLendSoon() {
        return !isCheap || shouldLend();
    }

    /** How many records the task's thread runs itself before it asks again. */
    int nextStride() {
        long now = cores.nanoTime();
        stride = now - lastLook < MORSEL_NANOS ? Math.min(MAX_STRIDE, 2 * stride) : 1;
        isCheap |= stride >= CHEAP_STRIDE;
        lastLook = now;
        return stride;
    }

    long records() {
        return records;
    }

    void saw(Morsel morsel, Cost cost) {
        long fitting = morsel.records * MORSEL_NANOS / Math.max(1, cost.nanos());
        // A handover stops its thread, so the morsel's further records could not run beside those of others.
        records = cost.handovers() > 0 ? 1 : Math.max(1, Math.min(Math.min(fitting, MAX_RECORDS), 4 * morsel.records));
        gainedNanos += cost.nanos()
                - NANOS_PER_RECORD * ((morsel.range == null ? morsel.records : 0) + cost.results())
                - NANOS_PER_HANDOVER * cost.handovers();
        if (++morsels == MORSELS_PER_VERDICT) {
            if (gainedNanos < 0) {
                notBefore = cores.nanoTime() + PAUSE_NANOS;
            }
            morsels = 0;
            gainedNanos = 0;
        }
    }
}
