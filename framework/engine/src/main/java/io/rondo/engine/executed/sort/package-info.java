/** Brings the rows of a partition into the order of their keys: in memory, or by merging sorted runs. */
package io.rondo.engine.executed.sort;
