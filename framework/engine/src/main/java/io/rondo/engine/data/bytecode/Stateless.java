package io.rondo.engine.data.bytecode;

/**
 * Marks a class of Rondo's outside the engine whose objects never change, and whose methods have no effects. The planner
 * takes that on trust, and does not read their code.
 */
public interface Stateless {}
