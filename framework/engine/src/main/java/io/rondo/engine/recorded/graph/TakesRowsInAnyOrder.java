package io.rondo.engine.recorded.graph;

/** A format or a sink that holds a table. As in SQL, its rows have an order only if the program has sorted them. */
public interface TakesRowsInAnyOrder {}
