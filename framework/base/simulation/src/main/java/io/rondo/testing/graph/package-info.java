/** Random programs, and a plain interpreter that computes their results without the engine. */
package io.rondo.testing.graph;
