/** Reads and writes zstd with zstd-jni, frame by frame. Start with {@link io.rondo.compression.zstd.ZstdBlocks}. */
package io.rondo.compression.zstd;
