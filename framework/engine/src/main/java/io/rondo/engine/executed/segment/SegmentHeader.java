package io.rondo.engine.executed.segment;

import io.rondo.api.codec.ByteView;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The header of each block of a segment and of its end mark; see {@link SegmentWriter} for the format. */
final class SegmentHeader {
    static final int BYTES = 16;

    /** The feature level that last changed the format. Workers of later levels write the same bytes. */
    static final int FORMAT = 6;

    private static final int BUCKET_AT = 4;
    private static final int CHECK_AT = 8;
    private static final int CRC_AT = 12;

    /** Repeats a format in each byte of an int, so that damage does not pass for a format. */
    private static final int EACH_BYTE = 0x0101_0101;

    private final byte[] bytes = new byte[BYTES];
    private final ByteBuffer numbers = ByteBuffer.wrap(bytes);
    private final CRC32C crc = new CRC32C();

    /**
     * Makes the header for {@code content}.
     *
     * @param length the length to store, or 0 for the end mark
     * @param format the feature level that defines the format
     */
    byte[] of(int length, int bucket, ByteView content, int format) {
        numbers.putInt(0, length);
        numbers.putInt(BUCKET_AT, bucket);
        crc.reset();
        crc.update(bytes, 0, CHECK_AT);
        numbers.putInt(CHECK_AT, (int) crc.getValue() ^ (format * EACH_BYTE));
        crc.update(content.bytes, content.offset, content.length);
        numbers.putInt(CRC_AT, (int) crc.getValue());
        return bytes;
    }

    /** Reads the next header and returns its length, which has a checksum of its own. Refuses an unknown format. */
    int read(InputStream in) throws IOException {
        if (in.readNBytes(bytes, 0, BYTES) < BYTES) {
            throw new CorruptSegment("it ends too early");
        }
        int length = numbers.getInt(0);
        crc.reset();
        crc.update(bytes, 0, CHECK_AT);
        int mark = (int) crc.getValue() ^ numbers.getInt(CHECK_AT);
        int format = mark & 0xFF;
        if (length < 0 || mark != format * EACH_BYTE) {
            throw new CorruptSegment("the length of a block is wrong");
        }
        if (format != FORMAT) {
            throw new CorruptSegment(format);
        }
        return length;
    }

    /** Adds a part of the bytes after the header to the checksum. */
    void update(byte[] content, int length) {
        crc.update(content, 0, length);
    }

    /** Throws if the checksum of the bytes after the header is wrong. */
    void check() throws IOException {
        if ((int) crc.getValue() != numbers.getInt(CRC_AT)) {
            throw new CorruptSegment("a block's checksum is wrong");
        }
    }

    int bucket() {
        return numbers.getInt(BUCKET_AT);
    }

    int checksum() {
        return numbers.getInt(CRC_AT);
    }

    /** The digest of a segment's blocks so far, after one more block with this checksum. */
    static int digest(int before, int checksum) {
        return 31 * before + checksum;
    }

    /** The digest in the bytes that follow the header of an end mark. It stands after the number of records. */
    static int digestIn(byte[] end) {
        return ByteBuffer.wrap(end).getInt(Long.BYTES);
    }
}
