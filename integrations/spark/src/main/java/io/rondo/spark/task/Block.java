package io.rondo.spark.task;

import io.rondo.base.wire.Wire;

/**
 * A piece of a segment in Spark's shuffle. It says where it belongs, since Spark promises no order.
 *
 * @param task the one that has written the segment
 * @param offset of the bytes within the segment
 */
record Block(int task, long segmentLength, long offset, byte[] bytes) {
    /** Arrays pass any of Spark's serialisers without being registered. */
    static final Wire<Block> WIRE = Wire.of(Block.class);
}
