package io.rondo.base.transfer;

import io.rondo.base.checksum.Crc32c;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Sends and receives frames over one connection with blocking calls. A call throws SocketTimeoutException if the peer
 * takes longer than the timeout for a frame. The connection holds its direct buffers only during an exchange. For one
 * thread, but any thread may close it.
 */
final class FrameChannel implements Closeable {
    private final Link link;
    private int timeoutMillis;
    /** Received bytes that were not read yet: from position to limit. Null between exchanges. */
    private ByteBuffer in;
    /** Bytes to send: up to the position. Null between exchanges. */
    private ByteBuffer out;

    FrameChannel(Link link, int timeoutMillis) {
        this.link = link;
        this.timeoutMillis = timeoutMillis;
    }

    void timeout(int millis) {
        timeoutMillis = millis;
    }

    void writeLong(long value) throws IOException {
        room(Long.BYTES);
        out.putLong(value);
    }

    void write(byte kind, byte[] bytes, int offset, int length) throws IOException {
        write(kind, bytes, offset, length, Crc32c.of(bytes, offset, length));
    }

    /** @param crc the CRC32C of the bytes */
    void write(byte kind, byte[] bytes, int offset, int length, int crc) throws IOException {
        room(BulkFrames.HEAD + length);
        BulkFrames.putHead(out, kind, length, crc);
        out.put(bytes, offset, length);
    }

    /** Writes the remaining bytes of a buffer as data frames. */
    void writeData(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            ByteBuffer part = bytes.slice(bytes.position(), Math.min(TransferBuffers.DATA_BYTES, bytes.remaining()));
            bytes.position(bytes.position() + part.remaining());
            room(BulkFrames.HEAD + part.remaining());
            BulkFrames.putHead(out, BulkFrames.DATA, part.remaining(), Crc32c.of(part));
            out.put(part);
        }
    }

    /** Writes a range of a file as data frames. */
    void writeData(FileChannel file, long offset, long length) throws IOException {
        long end = offset + length;
        for (long position = offset; position < end; ) {
            int size = (int) Math.min(TransferBuffers.DATA_BYTES, end - position);
            room(BulkFrames.HEAD + size);
            int head = out.position();
            ByteBuffer body = out.slice(head + BulkFrames.HEAD, size);
            int read = file.read(body, position);
            if (read < 0) {
                throw new EOFException("a file ended early");
            }
            BulkFrames.putHead(out, BulkFrames.DATA, read, Crc32c.of(body.flip()));
            out.position(head + BulkFrames.HEAD + read);
            position += read;
        }
    }

    /**
     * Writes blocks of a file as data frames, with as many blocks in a frame as fit. Their checksums are
     * not computed again.
     */
    void writeBlocks(FileChannel file, long offset, int size, int[] crcs) throws IOException {
        int max = BulkFrames.MAX_DATA / size;
        for (int first = 0; first < crcs.length; first += max) {
            int end = Math.min(first + max, crcs.length);
            int crc = crcs[first];
            for (int block = first + 1; block < end; block++) {
                crc = Crc32c.combine(crc, crcs[block], size);
            }
            int length = (end - first) * size;
            room(BulkFrames.HEAD);
            BulkFrames.putHead(out, BulkFrames.DATA, length, crc);
            send();
            link.transfer(file, offset + (long) first * size, length);
        }
    }

    /** Makes room in the send buffer. It holds one frame of the largest size. */
    private void room(int bytes) throws IOException {
        if (out == null) {
            out = TransferBuffers.acquire();
        }
        if (out.remaining() < bytes) {
            send();
        }
    }

    /** Sends all frames written so far. */
    void flush() throws IOException {
        if (out != null) {
            send();
        }
    }

    private void send() throws IOException {
        link.allow(timeoutMillis);
        link.write(out.flip());
        out.clear();
    }

    /** Reads the next frame. Throws EOFException if the peer has closed the connection. */
    BulkFrames.Frame read(int max) throws IOException {
        link.allow(timeoutMillis);
        fill(BulkFrames.HEAD);
        fill(BulkFrames.size(in, max));
        return BulkFrames.take(in);
    }

    /** Reads until the receive buffer has this many bytes. */
    private void fill(int bytes) throws IOException {
        if (in == null) {
            link.awaitInput(); // an idle connection must not hold a buffer
            in = TransferBuffers.acquire().limit(0);
        }
        if (in.remaining() >= bytes) {
            return;
        }
        if (in.capacity() - in.position() < bytes || !in.hasRemaining()) {
            in.compact().flip();
        }
        int from = in.position();
        int filled = in.limit();
        in.limit(in.capacity()).position(filled);
        while (in.position() - from < bytes) {
            link.read(in);
        }
        in.limit(in.position()).position(from);
    }

    /** Releases the buffers when an exchange is complete. */
    void releaseBuffers() {
        link.releaseBuffers();
        if (out != null && out.position() == 0) {
            TransferBuffers.release(out);
            out = null;
        }
        if (in != null && !in.hasRemaining()) {
            TransferBuffers.release(in);
            in = null;
        }
    }

    @Override
    public void close() throws IOException {
        link.close();
    }
}
