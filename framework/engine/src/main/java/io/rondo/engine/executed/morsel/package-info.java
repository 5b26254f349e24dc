/** Runs stateless steps on pieces of a task's input in several threads, and passes their results on in the input's order. */
package io.rondo.engine.executed.morsel;
