/** Counts, sums, rankings and other aggregates, as partial results that can be merged before and after a shuffle. */
package io.rondo.engine.recorded.aggregate;
