package io.rondo.dfs.chunk;

import io.rondo.base.error.ErrorCode;
import io.rondo.base.error.RondoException;
import io.rondo.base.transfer.BulkSource;
import io.rondo.dfs.model.ChunkId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The format of a chunk's file.
 *
 * <pre>
 * file   := body  crc*  footer
 * crc    := int32, the CRC32C of each 64 KiB block of the body, the last one shorter
 * footer := magic:int64  bodyLength:int64  name:int64  bodyCrc:int32  footerCrc:int32
 * </pre>
 *
 * {@code name} is a hash of the chunk's id and shows that a file has a wrong name. {@code footerCrc} is the CRC32C of
 * all crcs and of the footer before it. The last byte of the magic number is the version of the format. Later versions
 * keep the footer.
 */
public final class ChunkFile {
    public static final int BLOCK = 64 << 10;
    private static final long MAGIC = 0x524F4E444F434831L; // "RONDOCH1"
    private static final int FOOTER = 32;
    /** A direct buffer, which the kernel fills without an extra copy. */
    private static final ThreadLocal<ByteBuffer> STEP =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(4 * BLOCK));

    private ChunkFile() {}

    /** Thrown if a file's bytes are not those that were written. */
    public static final class CorruptChunk extends IOException {
        private static final long serialVersionUID = 1L;

        CorruptChunk(String message) {
            super(message);
        }
    }

    /** The length and checksums of a body, as its file states them. */
    public record Footer(long length, int crc, int[] blockCrcs) {}

    public static long nameHash(ChunkId id) {
        long hash = id.nonce() * 31 + id.index();
        for (byte b : id.writerId().getBytes(StandardCharsets.UTF_8)) {
            hash = hash * 1_099_511_628_211L + b;
        }
        return hash;
    }

    /** The checksums and the footer that follow the body. */
    public static ByteBuffer tail(ChunkId id, long length, int crc, int[] blockCrcs, int blocks) {
        ByteBuffer tail = ByteBuffer.allocate(4 * blocks + FOOTER);
        for (int i = 0; i < blocks; i++) {
            tail.putInt(blockCrcs[i]);
        }
        tail.putLong(MAGIC).putLong(length).putLong(nameHash(id)).putInt(crc);
        CRC32C tailCrc = new CRC32C();
        tailCrc.update(tail.array(), 0, tail.position());
        return tail.putInt((int) tailCrc.getValue()).flip();
    }

    /** The inverse of {@link #tail}, for bytes that have been checked. */
    public static Footer parseTail(byte[] bytes) {
        ByteBuffer tail = ByteBuffer.wrap(bytes);
        int[] crcs = new int[(bytes.length - FOOTER) / 4];
        tail.asIntBuffer().get(crcs);
        return new Footer(tail.getLong(bytes.length - FOOTER + 8), tail.getInt(bytes.length - 8), crcs);
    }

    /** Reads and checks what follows the body. Throws USER {@code wrong-version} if a later version wrote the file. */
    public static Footer open(FileChannel file, ChunkId id) throws IOException {
        long size = file.size();
        ByteBuffer footer = read(file, size - FOOTER, FOOTER);
        long magic = footer.getLong();
        long length = footer.getLong();
        long blocks = (length + BLOCK - 1) / BLOCK;
        if (magic >> Byte.SIZE != MAGIC >> Byte.SIZE
                || length < 0
                || size != length + 4 * blocks + FOOTER
                || footer.getLong() != nameHash(id)) {
            throw new CorruptChunk("the chunk " + id + " is damaged: its footer does not fit its length or its name");
        }
        ByteBuffer tail = read(file, length, Math.toIntExact(size - length));
        CRC32C crc = new CRC32C();
        crc.update(tail.array(), 0, tail.capacity() - 4);
        if (tail.getInt(tail.capacity() - 4) != (int) crc.getValue()) {
            throw new CorruptChunk("the chunk " + id + " is damaged: the list of its checksums is damaged");
        }
        if (magic != MAGIC) {
            throw RondoException.user(
                    ErrorCode.WRONG_VERSION,
                    "The chunk " + id + " was written by a later version of Rondo, and this one cannot read it."
                            + " Start a version that can: see docs/operate/upgrade.md.");
        }
        return parseTail(tail.array());
    }

    /** Reads a range of the body and verifies every block that it touches. */
    public static ByteBuffer read(FileChannel file, ChunkId id, Footer footer, long offset, int length)
            throws IOException {
        byte[] bytes = new byte[length];
        read(file, id, footer, offset, bytes, 0, length);
        return ByteBuffer.wrap(bytes);
    }

    /**
     * Reads a range into an array, a few blocks at a time: so a block is still in the processor's cache when it is
     * copied.
     */
    public static void read(
            FileChannel file, ChunkId id, Footer footer, long offset, byte[] target, int targetOffset, int length)
            throws IOException {
        if (offset < 0 || length < 0 || offset + length > footer.length()) {
            throw new IOException("the chunk " + id + " has " + footer.length() + " bytes, not " + (offset + length));
        }
        ByteBuffer step = STEP.get();
        long end = offset + length;
        for (long from = offset / BLOCK * BLOCK; from < end; from += step.capacity()) {
            long count = Math.min(Math.min(footer.length(), (end + BLOCK - 1) / BLOCK * BLOCK) - from, step.capacity());
            step.clear().limit((int) count);
            fill(file, from, step);
            check(id, footer, from, step.flip());
            long start = Math.max(offset, from);
            int copied = (int) (Math.min(end, from + count) - start);
            step.limit((int) (start - from) + copied).position((int) (start - from));
            step.get(target, targetOffset + (int) (start - offset), copied);
        }
    }

    /**
     * A range of the body to be sent. Whole blocks go from the file to the network unread, with their stored checksums;
     * the rest is read and verified here. The source closes the file if the range has whole blocks.
     *
     * @param failed called if sending the blocks fails, because of the file or of the connection
     */
    public static BulkSource toSend(
            FileChannel file, ChunkId id, Footer footer, long offset, int length, Consumer<IOException> failed)
            throws IOException {
        int firstBlock = (int) ((offset + BLOCK - 1) / BLOCK);
        int endBlock = (int) ((offset + length) / BLOCK);
        if (firstBlock >= endBlock) {
            return new BulkSource.Memory(read(file, id, footer, offset, length));
        }
        long from = (long) firstBlock * BLOCK;
        long to = (long) endBlock * BLOCK;
        return new BulkSource.Blocks(
                read(file, id, footer, offset, (int) (from - offset)),
                file,
                from,
                BLOCK,
                Arrays.copyOfRange(footer.blockCrcs(), firstBlock, endBlock),
                read(file, id, footer, to, (int) (offset + length - to)),
                failed);
    }

    /** @param bytes a part of the body that starts at {@code from}, the start of a block */
    private static void check(ChunkId id, Footer footer, long from, ByteBuffer bytes) throws CorruptChunk {
        CRC32C crc = new CRC32C();
        int end = bytes.limit();
        for (int at = 0; at < end; at += BLOCK) {
            crc.reset();
            crc.update(bytes.limit(Math.min(end, at + BLOCK)).position(at));
            if ((int) crc.getValue() != footer.blockCrcs()[(int) ((from + at) / BLOCK)]) {
                throw new CorruptChunk(
                        "the chunk " + id + " is damaged: the block at byte " + (from + at) + " is damaged");
            }
        }
    }

    /** Reads bytes of the file without verifying them. */
    public static ByteBuffer read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        fill(file, position, bytes);
        return bytes.flip();
    }

    private static void fill(FileChannel file, long position, ByteBuffer bytes) throws IOException {
        if (position < 0) {
            throw new CorruptChunk("a chunk is damaged: its file is too short");
        }
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new CorruptChunk("a chunk is damaged: its file is too short");
            }
        }
    }
}
