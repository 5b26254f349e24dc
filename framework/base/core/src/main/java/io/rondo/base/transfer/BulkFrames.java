package io.rondo.base.transfer;

import io.rondo.base.checksum.Crc32c;
import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import io.rondo.base.text.Excerpt;
import io.rondo.base.wire.Wire;
import io.rondo.base.wire.WireException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The frames of bulk transfer over TCP.
 *
 * <pre>
 * client  := magic:int64  hello:frame(pass " " feature levels)  exchange*
 * exchange:= READ:frame(request)   answered by DATA* END | ERROR
 *          | WRITE:frame(request) DATA* (END | the connection closed)   answered by END(reply) | ERROR
 * frame   := kind:byte  length:int32  crc:int32  bytes
 * </pre>
 *
 * <p>{@code crc} is the CRC32C of kind and length, xor that of the bytes. So a sender that knows the checksum of the
 * bytes does not compute it again, and the receiver gets it with the frame.
 */
final class BulkFrames {
    static final long MAGIC = 0x524F4E444F424B32L; // "RONDOBK2"
    static final int HEAD = 9;
    static final int MAX_DATA = 256 << 10;
    static final int MAX_CONTROL = 64 << 10;
    static final int MAX_HELLO = 4 << 10;
    static final String PURPOSE = "bulk";

    static final byte HELLO = 1;
    static final byte READ = 2;
    static final byte WRITE = 3;
    static final byte DATA = 4;
    static final byte END = 5;
    static final byte ERROR = 6;

    private BulkFrames() {}

    /** A failure, as it is sent to the peer. */
    record Refusal(ErrorKind kind, String code, String message) {
        static final Wire<Refusal> WIRE = Wire.of(Refusal.class);

        RondoException exception() {
            return new RondoException(kind, code, message);
        }
    }

    /**
     * A frame whose checksum was right.
     *
     * @param bytes valid until the next frame is read
     * @param crc the CRC32C of the bytes
     */
    record Frame(byte kind, ByteBuffer bytes, int crc) {
        byte[] copy() {
            byte[] copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            return copy;
        }
    }

    /** Writes the header of a frame. */
    static void putHead(ByteBuffer out, byte kind, int length, int crc) {
        out.put(kind).putInt(length).putInt(headCrc(kind, length) ^ crc);
    }

    /**
     * Returns the size of the frame at the buffer's position. If its header is incomplete, returns the size of a
     * header.
     */
    static int size(ByteBuffer in, int max) throws IOException {
        if (in.remaining() < HEAD) {
            return HEAD;
        }
        int length = in.getInt(in.position() + 1);
        if (length < 0 || length > max) {
            throw new IOException("a frame of " + length + " bytes where at most " + max + " are allowed");
        }
        return HEAD + length;
    }

    /** Reads the frame at the buffer's position. The frame must be complete. */
    static Frame take(ByteBuffer in) throws IOException {
        byte kind = in.get();
        int length = in.getInt();
        int expected = in.getInt();
        ByteBuffer bytes = in.slice(in.position(), length);
        in.position(in.position() + length);
        int crc = Crc32c.of(bytes);
        if (expected != (headCrc(kind, length) ^ crc)) {
            throw new ChecksumMismatch("a frame of the peer does not match its checksum");
        }
        return new Frame(kind, bytes, crc);
    }

    private static int headCrc(byte kind, int length) {
        return Crc32c.of(ByteBuffer.allocate(5).put(kind).putInt(length).flip());
    }

    private static RondoException known(Exception e) {
        if (e instanceof RondoException rondo) {
            return rondo;
        }
        return e instanceof WireException unreadable
                ? unreadable.refusal()
                : new RondoException(ErrorKind.RETRYABLE, "io-failed", String.valueOf(e.getMessage()), e);
    }

    static byte[] refusal(Exception e) {
        RondoException known = known(e);
        String shown = Excerpt.shortened(known.getMessage(), 2_000);
        return Refusal.WIRE.encode(new Refusal(known.kind(), known.code(), shown));
    }
}
