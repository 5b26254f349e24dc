package io.rondo.base.fault;

/**
 * Receives each {@link FaultPoint} that is reached. Found by {@link java.util.ServiceLoader}; only tests provide one.
 */
public interface FaultHook {
    /** Runs on the thread that reached the point. It may throw or block, to simulate a crash or a pause. */
    void reached(FaultPoint point);
}
