package io.rondo.engine.executed.segment;

import io.rondo.api.codec.ByteView;
import io.rondo.engine.executed.table.Chunks;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Makes a segment of the chunks that a task has for one partition: the same bytes in memory, on disk and on the wire.
 *
 * <pre>
 * segment := block* end                                       in the order of their buckets, and then of their arrival
 * block   := header chunk                                     the header's length is that of the chunk
 * end     := header rows:int64 digest:int32                   the header's length is 0
 * header  := length:int32 bucket:int32 check:int32 crc:int32  check is the CRC32C of length and bucket,
 *                                                             crc that of both and all that follows the header
 * </pre>
 *
 * Numbers are big-endian. The digest is made of the {@code crc} of all blocks. Length and bucket have their own checksum,
 * so that a reader can trust them before it reads the chunk. Each byte of {@code check} is XORed with the feature level
 * of the format, so no version takes another format for its own.
 *
 * <p>The blocks of many segments share one {@link PagedBytes}, and stay where they were appended. Only the list of a
 * segment's blocks is put in order.
 */
public final class SegmentWriter {
    /** Bytes after the header of the end mark: number of rows and digest. */
    static final int END_BYTES = 12;

    /** The length of a segment without chunks. All such segments are equal. */
    static final int EMPTY_BYTES = SegmentHeader.BYTES + END_BYTES;

    private static final Written EMPTY = empty();

    private record Block(int bucket, long start, int length, int checksum) {}

    private final PagedBytes bytes;
    private final SegmentHeader header = new SegmentHeader();
    private final List<Block> blocks = new ArrayList<>();
    private long rows;
    private int largestChunk;

    /** A segment, which can be read once its bytes are sealed. */
    public record Written(SegmentSource source, long rows, int digest, int largestChunk) {}

    public SegmentWriter(PagedBytes bytes) {
        this.bytes = bytes;
    }

    private static Written empty() {
        byte[] header = new SegmentHeader()
                .of(0, SegmentCursor.NO_BUCKET, new ByteView(new byte[END_BYTES]), SegmentHeader.FORMAT);
        byte[] all = Arrays.copyOf(header, EMPTY_BYTES);
        return new Written(new SegmentSource.Opened(EMPTY_BYTES, () -> new ByteArrayInputStream(all)), 0, 0, 0);
    }

    public void write(int bucket, ByteView chunk) throws IOException {
        append(chunk.length, bucket, chunk);
        rows += Chunks.recordsOf(chunk);
        largestChunk = Math.max(largestChunk, chunk.length);
    }

    private void append(int statedLength, int bucket, ByteView content) throws IOException {
        long start = bytes.length();
        bytes.append(header.of(statedLength, bucket, content, SegmentHeader.FORMAT), 0, SegmentHeader.BYTES);
        bytes.append(content.bytes, content.offset, content.length);
        blocks.add(new Block(bucket, start, SegmentHeader.BYTES + content.length, header.checksum()));
    }

    /** Writes the end mark. To be called once. */
    public Written end() throws IOException {
        if (blocks.isEmpty()) {
            return EMPTY;
        }
        blocks.sort(Comparator.comparingInt(Block::bucket));
        int digest = 0;
        for (Block block : blocks) {
            digest = SegmentHeader.digest(digest, block.checksum);
        }
        append(
                0,
                SegmentCursor.NO_BUCKET,
                new ByteView(ByteBuffer.allocate(END_BYTES)
                        .putLong(rows)
                        .putInt(digest)
                        .array()));
        long[] starts = new long[blocks.size()];
        int[] lengths = new int[blocks.size()];
        long length = 0;
        for (int i = 0; i < starts.length; i++) {
            starts[i] = blocks.get(i).start;
            lengths[i] = blocks.get(i).length;
            length += lengths[i];
        }
        PagedBytes all = bytes;
        return new Written(
                new SegmentSource.Opened(length, () -> all.read(starts, lengths)), rows, digest, largestChunk);
    }
}
