package io.rondo.engine.executed.segment;

import io.rondo.plan.bytes.ByteOutput;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32C;

/** Reads a segment record by record and verifies all checksums; see {@link SegmentWriter} for the format. */
public final class SegmentCursor implements AutoCloseable {
    private static final int MAX_KEY = Integer.MAX_VALUE - 16;

    private final InputStream in;
    private final CRC32C digest = new CRC32C();
    private final SegmentHeader header = new SegmentHeader();
    private byte[] block = new byte[0];
    private int at;
    private int blockLength;
    private long records;
    private final boolean known;
    private long left;

    private final ByteOutput keyBytes = new ByteOutput(64);

    public byte[] key = keyBytes.bytes;
    public int keyLength;
    public long prefix;
    /** True only if the key is that of the record before. It may be false for such a key too. */
    public boolean repeatsKey;

    public int valueOffset;
    public int valueLength;

    public SegmentCursor(SegmentSource source) throws IOException {
        this.known = source.length() != SegmentSource.UNKNOWN;
        this.left = known ? source.length() : Long.MAX_VALUE;
        this.in = source.open();
    }

    /** The array with the current record's value; valid until the next block is read. */
    public byte[] valueBytes() {
        return block;
    }

    public boolean next() throws IOException {
        if (at == blockLength && !nextBlock()) {
            return false;
        }
        int shared = varint();
        int suffix = varint();
        valueLength = varint();
        long end = (long) at + suffix + valueLength;
        boolean fits = shared >= 0 && suffix >= 0 && valueLength >= 0 && shared <= keyLength && end <= blockLength;
        if (!fits || (long) shared + suffix > MAX_KEY) {
            throw new IOException("damaged segment: a record does not fit its block");
        }
        repeatsKey = suffix == 0 && shared == keyLength && shared > 0;
        if (!repeatsKey) {
            readKey(shared, suffix);
        }
        valueOffset = at + suffix;
        at = (int) end;
        records++;
        return true;
    }

    private void readKey(int shared, int suffix) {
        keyLength = shared + suffix;
        keyBytes.position = shared;
        keyBytes.write(block, at, suffix);
        if (key != keyBytes.bytes) {
            key = keyBytes.bytes;
        }
        if (shared < Long.BYTES) { // not from the key, since reading what was just written in pieces stalls
            int sharedBits = Byte.SIZE * shared;
            prefix = prefix & ~(-1L >>> sharedBits) | KeyOrder.prefix(block, at, suffix, 0) >>> sharedBits;
        }
    }

    private int varint() throws IOException {
        return at < blockLength && block[at] >= 0 ? block[at++] : longVarint();
    }

    private int longVarint() throws IOException {
        int value = 0;
        for (int shift = 0; shift < 35 && at < blockLength; shift += 7) {
            byte b = block[at++];
            value |= (b & 0x7F) << shift;
            if (b >= 0) {
                return value;
            }
        }
        throw new IOException("damaged segment: a number does not end");
    }

    private boolean nextBlock() throws IOException {
        left -= SegmentHeader.BYTES;
        int length = header.read(in);
        if (length == 0) {
            end();
            return false;
        }
        if (length > left) {
            throw new IOException("damaged segment: a block of " + length + " bytes where " + left + " are left");
        }
        if (block.length < length || length < SegmentWriter.BLOCK && block.length > 4 * SegmentWriter.BLOCK) {
            block = new byte[Math.max(length, SegmentWriter.BLOCK + SegmentWriter.BLOCK / 2)];
        }
        readFully(block, length);
        header.update(block, length);
        header.check();
        header.addTo(digest);
        at = 0;
        blockLength = length;
        keyLength = 0;
        return true;
    }

    private void end() throws IOException {
        byte[] end = new byte[SegmentWriter.END_BYTES];
        readFully(end, end.length);
        header.update(end, end.length);
        header.check();
        long expected = (long) SegmentHeader.getInt(end, 0) << 32 | SegmentHeader.getInt(end, 4) & 0xFFFFFFFFL;
        if (expected != records || SegmentHeader.getInt(end, 8) != (int) digest.getValue() || known && left != 0) {
            throw new IOException("damaged segment: its end does not match its content");
        }
    }

    private void readFully(byte[] target, int length) throws IOException {
        if (length > left || in.readNBytes(target, 0, length) < length) {
            throw new EOFException("damaged segment: it ends too early");
        }
        left -= length;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
