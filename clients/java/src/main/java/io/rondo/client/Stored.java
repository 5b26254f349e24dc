package io.rondo.client;

import io.rondo.api.DoNotImplement;
import io.rondo.api.io.Origin;

/**
 * Records that a job has left for later ones, whose lambdas capture this object and give it to {@code plan.read}. The
 * records are removed when the workflow or client that stored them ends, or earlier if this object is no longer
 * reachable. Thread-safe.
 */
@DoNotImplement
public interface Stored<K, V> extends Origin<K, V> {
    /** The job that has stored them, with its counters. */
    JobResult job();

    /** Removes the records now. Jobs that read them are refused from then on. Only the client may call it. */
    void discard();
}
