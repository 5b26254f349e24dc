/** Decides how many tasks and lent threads share a JVM's heap at once, and ends the attempts that a full heap has stalled. */
package io.rondo.worker.heap;
