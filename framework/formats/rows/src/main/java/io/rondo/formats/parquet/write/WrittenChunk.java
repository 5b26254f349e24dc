package io.rondo.formats.parquet.write;

/**
 * What the end of the file needs to know of a chunk. The arrays are structures in Thrift's encoding.
 *
 * @param columnIndex empty if it has none
 * @param storedBytes the length in the file
 * @param plainBytes what that would be without compression
 */
@SuppressWarnings("ArrayRecordComponent")
record WrittenChunk(byte[] metadata, byte[] columnIndex, byte[] offsetIndex, long storedBytes, long plainBytes) {}
