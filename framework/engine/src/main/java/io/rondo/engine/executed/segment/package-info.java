/**
 * The format of sorted, encoded records: a segment per partition, in a file or in memory. Start with {@link
 * io.rondo.engine.executed.segment.SegmentWriter}. Keys are compared as bytes only.
 */
package io.rondo.engine.executed.segment;
