/** Finds the state that functions, mappers and reducers keep from one record to the next, and what depends on it. */
package io.rondo.engine.planned.analysis.state;
