/**
 * Reads and writes bzip2 with Commons Compress, block by block. Start with {@link
 * io.rondo.compression.bzip2.Bzip2Blocks}.
 */
package io.rondo.compression.bzip2;
