package io.rondo.plan.compress;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Reads the members of a gzip file (RFC 1952). In block gzip, as written by bgzip, each member is short and has its
 * length in an extra field {@code BC}; a slice starts at its first such header. A member without this field belongs to
 * the block before it, as in a concatenation of block gzip and plain gzip: no slice starts there.
 */
final class GzipBlocks implements BlockSource {
    private static final int MAGIC = 0x8b1f;
    private static final int HEADER = 10;
    private static final int BLOCK_HEADER = 18;
    private static final int HEADER_CRC = 2;
    private static final int EXTRA = 4;
    private static final int NAME = 8;
    private static final int COMMENT = 16;
    private static final int RESERVED = 0xe0;

    private static final int INPUT_BYTES = 32 << 10;
    private static final int OUTPUT_BYTES = 64 << 10;

    /** Buffers outside the heap. A thread takes one for a single call of the inflater. */
    private static final Queue<ByteBuffer> SPARE = new ConcurrentLinkedQueue<>();

    private final CompressedBytes in;
    private final Inflater inflater = new Inflater(true);
    private final CRC32 crc = new CRC32();
    private boolean inMember;
    private boolean behindMember;
    private boolean noBlock;
    /** Where the current block starts: its member with a length, or the first member of the file. */
    private long blockStart;

    GzipBlocks(InputFile file, FileSlice slice) throws IOException {
        in = new CompressedBytes(slice.uri(), file, slice.start());
        if (slice.start() > 0) {
            findBlock(slice.start() + slice.length());
        } else if (in.atEnd()) {
            throw in.corrupt("it is empty");
        }
    }

    /** Whether a file starts like block gzip. */
    static boolean blockwise(String uri, InputFile file) throws IOException {
        CompressedBytes head = new CompressedBytes(uri, file, 0);
        return head.require(BLOCK_HEADER) && isBlock(head);
    }

    private static boolean isBlock(CompressedBytes in) {
        return in.peekInt(0) == 0x04088b1f && in.peekInt(10) == 0x43420006 && in.peek(14) == 2 && in.peek(15) == 0;
    }

    private void findBlock(long end) throws IOException {
        while (in.position() < end && in.require(BLOCK_HEADER)) {
            if (isBlock(in)) {
                return;
            }
            in.skip(1);
        }
        noBlock = true;
    }

    @Override
    public long nextBlock() throws IOException {
        if (noBlock) {
            return -1;
        }
        byte[] passed = new byte[inMember ? 8192 : 0];
        while (inMember) {
            read(passed, 0, passed.length);
        }
        if (in.atEnd() || behindMember && onlyZerosFollow()) {
            return -1;
        }
        if (!behindMember || in.require(BLOCK_HEADER) && isBlock(in)) {
            blockStart = in.position();
        }
        header();
        behindMember = true;
        inMember = true;
        inflater.reset();
        crc.reset();
        return blockStart;
    }

    /** Accepts trailing zeros, which tapes and some tools add. */
    private boolean onlyZerosFollow() throws IOException {
        if (in.peek(0) != 0) {
            return false;
        }
        while (!in.atEnd()) {
            if (in.peek(0) != 0) {
                throw in.corrupt("something that is not gzip follows the last member");
            }
            in.skip(1);
        }
        return true;
    }

    private void header() throws IOException {
        if (!in.require(2) || in.peekInt16(0) != MAGIC) {
            throw in.corrupt(behindMember ? "something that is not gzip follows a member" : "no gzip header is there");
        }
        if (!in.require(HEADER)) {
            throw in.corrupt("it ends inside a header");
        }
        int flags = in.peek(3);
        if (in.peek(2) != 8 || (flags & RESERVED) != 0) {
            throw in.corrupt("the gzip header is of no known kind");
        }
        in.skip(HEADER);
        if ((flags & EXTRA) != 0) {
            int length = in.take() | in.take() << 8;
            for (int i = 0; i < length; i++) {
                in.take();
            }
        }
        for (int text : new int[] {NAME, COMMENT}) {
            if ((flags & text) != 0) {
                while (in.take() != 0) {
                    continue;
                }
            }
        }
        if ((flags & HEADER_CRC) != 0) {
            in.take();
            in.take();
        }
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (inMember) {
            int read = inflate(target, offset, length);
            if (read > 0) {
                crc.update(target, offset, read);
                return read;
            }
            if (inflater.finished()) {
                trailer();
                inMember = false;
            } else if (inflater.needsDictionary()) {
                throw in.corrupt("it needs a preset dictionary, which is not supported");
            }
        }
        return -1;
    }

    /**
     * Passes buffered bytes to the inflater and moves past those that it used. The inflater gets no array: while native code
     * holds one, Java before 25 cannot collect, and soon fails another thread's large allocation (JDK-8192647).
     */
    private int inflate(byte[] target, int offset, int length) throws IOException {
        if (in.atEnd()) {
            throw in.corrupt("it ends inside a member; it was cut short");
        }
        ByteBuffer buffer = Objects.requireNonNullElseGet(
                SPARE.poll(), () -> ByteBuffer.allocateDirect(INPUT_BYTES + OUTPUT_BYTES));
        try {
            int given = Math.min(in.available(), INPUT_BYTES);
            inflater.setInput(buffer.put(0, in.array(), in.offset(), given).slice(0, given));
            int read = inflater.inflate(buffer.slice(INPUT_BYTES, Math.min(length, OUTPUT_BYTES)));
            buffer.get(INPUT_BYTES, target, offset, read);
            in.skip(given - inflater.getRemaining());
            return read;
        } catch (DataFormatException e) {
            throw in.corrupt("the data is damaged (" + e.getMessage() + ")", e);
        } finally {
            SPARE.add(buffer);
        }
    }

    private void trailer() throws IOException {
        if (!in.require(8)) {
            throw in.corrupt("it ends inside a member's checksum; it was cut short");
        }
        if (in.peekInt(0) != (int) crc.getValue() || in.peekInt(4) != (int) inflater.getBytesWritten()) {
            throw in.corrupt("a member's checksum does not match");
        }
        in.skip(8);
    }

    @Override
    public long position() {
        return in.position();
    }

    @Override
    public void close() {
        inflater.end();
    }
}
