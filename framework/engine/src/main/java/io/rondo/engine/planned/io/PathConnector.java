package io.rondo.engine.planned.io;

/** A source or sink that reaches a path by itself. The planner refuses the path where it would refuse it for files. */
public interface PathConnector {
    /** As the program has named it; empty if there is none. */
    String path();

    /** Whether two attempts of a task may run at once. */
    default boolean allowsSpeculation() {
        return true;
    }
}
