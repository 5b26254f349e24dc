package io.rondo.s3;

import io.rondo.base.disk.ScratchDirectories;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * The body of one request, which can be sent again. A task may write many files at once, so all but the last bytes
 * wait in a scratch file.
 */
final class PartBuffer implements Closeable {
    private static final int IN_MEMORY = 1 << 18;

    private final MessageDigest digest = newDigest();
    private final CRC32 crc = new CRC32();
    private byte[] tail = new byte[0];
    private int tailLength;
    private FileChannel scratch;
    private long scratchLength;

    static PartBuffer of(byte[] content) {
        PartBuffer buffer = new PartBuffer();
        buffer.digest.update(content);
        buffer.crc.update(content);
        buffer.tail = content;
        buffer.tailLength = content.length;
        return buffer;
    }

    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has MD5", e);
        }
    }

    long length() {
        return scratchLength + tailLength;
    }

    void write(byte[] source, int offset, int length) throws IOException {
        digest.update(source, offset, length);
        crc.update(source, offset, length);
        for (int done = 0; done < length; ) {
            if (tailLength == IN_MEMORY) {
                spill();
            }
            int count = Math.min(length - done, IN_MEMORY - tailLength);
            if (tailLength + count > tail.length) {
                tail = Arrays.copyOf(tail, Math.min(IN_MEMORY, 2 * (tailLength + count)));
            }
            System.arraycopy(source, offset + done, tail, tailLength, count);
            tailLength += count;
            done += count;
        }
    }

    private void spill() throws IOException {
        if (scratch == null) {
            // On POSIX this unlinks the file at once, so a killed process leaves none.
            scratch = FileChannel.open(
                    Files.createTempFile(ScratchDirectories.root(), "rondo-part-", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        ByteBuffer bytes = ByteBuffer.wrap(tail, 0, tailLength);
        while (bytes.hasRemaining()) {
            scratchLength += scratch.write(bytes, scratchLength);
        }
        tailLength = 0;
    }

    /** For the header Content-MD5. It is called once, after the last write. */
    String md5() {
        return Base64.getEncoder().encodeToString(digest.digest());
    }

    /** For the header x-amz-checksum-crc32. */
    String crc32() {
        return Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(Integer.BYTES)
                        .putInt((int) crc.getValue())
                        .array());
    }

    RequestBody body() {
        return RequestBody.fromContentProvider(
                () -> new SequenceInputStream(new ScratchStream(), new ByteArrayInputStream(tail, 0, tailLength)),
                length(),
                "application/octet-stream");
    }

    /** Begins the next part. */
    void clear() {
        digest.reset();
        crc.reset();
        scratchLength = 0;
        tailLength = 0;
    }

    @Override
    public void close() throws IOException {
        tail = new byte[0];
        if (scratch != null) {
            scratch.close();
        }
    }

    private final class ScratchStream extends InputStream {
        private long position;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (position == scratchLength) {
                return -1;
            }
            int count = (int) Math.min(length, scratchLength - position);
            int read = scratch.read(ByteBuffer.wrap(target, offset, count), position);
            position += Math.max(0, read);
            return read;
        }
    }
}
