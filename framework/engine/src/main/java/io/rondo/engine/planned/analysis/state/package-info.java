/**
 * Finds the state that functions keep from one record to the next. {@code RunningCounts} recognises the closed list of
 * idioms that make a step sequential. {@code StateUse} follows all state, to learn what depends on it.
 */
package io.rondo.engine.planned.analysis.state;
