package io.rondo.jobs;

/** A record in a package that a job's class loader does not share with the engine. */
public record Point(int x, int y) {}
