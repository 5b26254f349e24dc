/**
 * Formats that are only read, each from the start of a file to its end. Start with {@link
 * io.rondo.compression.stream.StreamBlocks}.
 */
package io.rondo.compression.stream;
