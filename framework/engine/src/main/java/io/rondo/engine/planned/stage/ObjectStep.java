package io.rondo.engine.planned.stage;

/**
 * A step that takes the user's own objects one at a time, since a function could tell a batch from a stream.
 *
 * @param alone whether all its records go through one task, in their order
 * @param cause for people, as a clause
 */
public record ObjectStep(int step, boolean alone, String cause) {}
