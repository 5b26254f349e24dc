package io.rondo.engine.executed.segment;

import io.rondo.engine.planned.stage.JobLevel;
import io.rondo.plan.bytes.ByteOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Writes the sorted records of one partition as a segment: the same bytes in memory, on disk and on the wire.
 *
 * <pre>
 * segment := block* end
 * block   := header body                                  the header's length is that of the body, at least 1
 * end     := header records:int64 digest:int32            the header's length is 0
 * header  := length:int32 check:int32 crc:int32           check is CRC32C of the length's four bytes,
 *                                                         crc that of the length and all that follows the header
 * body    := record*                                      about 64 KiB; a larger record has a block of its own
 * record  := shared:varint suffix:varint value:varint suffix bytes, value bytes
 * </pre>
 *
 * Numbers are big-endian. {@code shared} counts the bytes that a key has in common with the key before it in the block,
 * so a repeated key takes three bytes. The digest is the CRC32C of the {@code crc} of all blocks. The length has its
 * own checksum, so that a reader can trust it before it allocates memory.
 *
 * <p>Each byte of {@code check} is XORed with the segment's format: the {@link JobLevel} of its job, or 0 for a job that
 * states none. So workers of 0.4.0 and earlier share the segments of their own jobs, and refuse all others as damaged.
 */
public final class SegmentWriter {
    static final int BLOCK = 64 << 10;

    private static final int FIRST = 1 << 10;
    /** Bytes after the header of the end mark: number of records and digest. */
    static final int END_BYTES = 12;

    private final OutputStream out;
    private final int level;
    private final ByteOutput body = new ByteOutput(FIRST);
    private final CRC32C digest = new CRC32C();
    private final SegmentHeader header = new SegmentHeader();
    private final ByteOutput lastKey = new ByteOutput(64);
    private long lastPrefix;
    private long records;
    private long written;

    /** For segments that only this version reads. */
    public SegmentWriter(OutputStream out) {
        this(out, JobLevel.CURRENT);
    }

    /** For the map outputs of a job with this level. */
    public SegmentWriter(OutputStream out, int level) {
        this.level = level;
        this.out = out;
    }

    /** Starts another segment on the same stream. */
    public void begin() {
        digest.reset();
        records = 0;
        written = 0;
        body.position = 0;
        lastKey.position = 0;
    }

    public void write(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException {
        int shared = remember(key, keyOffset, keyLength);
        int suffix = keyLength - shared;
        body.ensure(15 + suffix + valueLength);
        if ((shared | suffix | valueLength) <= Byte.MAX_VALUE) {
            byte[] bytes = body.bytes;
            int at = body.position;
            bytes[at] = (byte) shared;
            bytes[at + 1] = (byte) suffix;
            bytes[at + 2] = (byte) valueLength;
            body.position = at + 3;
        } else {
            body.writeLength(shared);
            body.writeLength(suffix);
            body.writeLength(valueLength);
        }
        body.write(key, keyOffset + shared, suffix);
        body.write(value, valueOffset, valueLength);
        records++;
        if (body.position >= BLOCK) {
            flushBlock();
        }
    }

    /** Makes this the last key. Returns the number of bytes that it shares with the one before. */
    private int remember(byte[] key, int offset, int length) {
        long prefix = KeyOrder.prefix(key, offset, length, 0);
        int most = Math.min(lastKey.position, length);
        int shared = Math.min(most, Long.numberOfLeadingZeros(prefix ^ lastPrefix) / Byte.SIZE);
        if (shared == Long.BYTES) {
            int mismatch = Arrays.mismatch(lastKey.bytes, shared, most, key, offset + shared, offset + most);
            shared = mismatch < 0 ? most : shared + mismatch;
        }
        lastPrefix = prefix;
        lastKey.position = shared;
        lastKey.write(key, offset + shared, length - shared);
        return shared;
    }

    private void flushBlock() throws IOException {
        out.write(header.of(body.position, body.bytes, body.position, level));
        header.addTo(digest);
        out.write(body.bytes, 0, body.position);
        written += SegmentHeader.BYTES + body.position;
        body.position = 0;
        lastKey.position = 0;
    }

    /**
     * Writes the end mark.
     *
     * @param offset of the segment in its file
     */
    public MapOutput.Segment end(long offset) throws IOException {
        if (body.position > 0) {
            flushBlock();
        }
        byte[] end = new byte[END_BYTES];
        SegmentHeader.putInt(end, 0, (int) (records >>> 32));
        SegmentHeader.putInt(end, 4, (int) records);
        SegmentHeader.putInt(end, 8, (int) digest.getValue());
        out.write(header.of(0, end, END_BYTES, level));
        out.write(end);
        written += SegmentHeader.BYTES + END_BYTES;
        return new MapOutput.Segment(offset, written, records, (int) digest.getValue());
    }
}
