package io.rondo.engine.recorded.graph;

/** What the program has declared about a step's state. Only the client acts on it, so it is no part of a fingerprint. */
public enum StateScope {
    UNDECLARED,
    SEQUENTIAL,
    PER_TASK
}
