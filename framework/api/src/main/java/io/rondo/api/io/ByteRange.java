package io.rondo.api.io;

/**
 * Bytes of a file.
 *
 * @param start the first byte
 * @param end the byte after the last
 */
public record ByteRange(long start, long end) {}
