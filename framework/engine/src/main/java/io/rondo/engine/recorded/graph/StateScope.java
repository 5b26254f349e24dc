package io.rondo.engine.recorded.graph;

/** What the program has declared about a step's state. Only the client acts on it, so it is no part of a fingerprint. */
public enum StateScope {
    UNDECLARED(""),
    SEQUENTIAL("sequential"),
    PER_TASK("perTask"),
    STATELESS("stateless");

    private final String method;

    StateScope(String method) {
        this.method = method;
    }

    /** The name of the method that declares it. */
    public String method() {
        return method;
    }

    /** Whether the author has accepted that each task has its own copy of what the step's functions hold. */
    public boolean allowsCopies() {
        return this == PER_TASK || this == STATELESS;
    }
}
