package io.rondo.plan.format;

import io.rondo.api.io.InputFile;
import io.rondo.plan.bytes.ByteScan;
import io.rondo.plan.bytes.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** A file's text in UTF-8, from its start. Bytes that are invalid in the file's character set fail it, with their line. */
public final class RecodedText extends InputStream {
    private static final int BLOCK = 1 << 13;

    /** As {@link InputStream#read(byte[], int, int)}. */
    public interface Bytes {
        int read(byte[] target, int offset, int length) throws IOException;
    }

    private final String uri;
    private final Bytes source;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK).flip();
    private final CharBuffer chars;
    private ByteBuffer recoded = ByteBuffer.allocate(0);
    private long line = 1;
    private boolean ended;

    public RecodedText(String uri, Bytes source, Charset charset) {
        this.uri = uri;
        this.source = source;
        this.decoder = charset.newDecoder();
        this.chars = CharBuffer.allocate(BLOCK * (int) Math.ceil(decoder.maxCharsPerByte()));
    }

    /**
     * The text as a file that is read in order.
     *
     * @param head the bytes that have been read from the start of {@code file}
     */
    static InputFile of(String uri, byte[] head, InputFile file, Charset charset) {
        var text = new RecodedText(
                uri,
                new Bytes() {
                    private long position;

                    @Override
                    public int read(byte[] target, int offset, int length) throws IOException {
                        int count;
                        if (position < head.length) {
                            count = Math.min(length, head.length - (int) position);
                            System.arraycopy(head, (int) position, target, offset, count);
                        } else {
                            count = file.read(position, target, offset, length);
                        }
                        position += Math.max(0, count);
                        return count;
                    }
                },
                charset);
        return new InputFile() {
            @Override
            public long length() {
                return Long.MAX_VALUE;
            }

            @Override
            public int read(long position, byte[] target, int offset, int length) throws IOException {
                return text.read(target, offset, length);
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? recoded.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (!hasMore()) {
            return length == 0 ? 0 : -1;
        }
        int count = Math.min(length, recoded.remaining());
        recoded.get(target, offset, count);
        return count;
    }

    @SuppressWarnings("ByteBufferBackingArray") // all buffers are made here, and begin at 0
    private boolean hasMore() throws IOException {
        while (!recoded.hasRemaining() && !ended) {
            bytes.compact();
            int count = source.read(bytes.array(), bytes.position(), bytes.remaining());
            ended = count < 0;
            bytes.position(bytes.position() + Math.max(0, count)).flip();
            boolean isUtf8 = decoder.charset().equals(StandardCharsets.UTF_8);
            if (isUtf8) {
                bytes.position(validStart(bytes.array(), bytes.limit()));
            }
            CoderResult result = decoder.decode(bytes, chars.clear(), ended);
            recoded = isUtf8
                    ? ByteBuffer.wrap(bytes.array(), 0, bytes.position())
                    : ByteBuffer.wrap(chars.flip().toString().getBytes(StandardCharsets.UTF_8));
            for (int at = 0; (at = ByteScan.indexOf('\n', recoded.array(), at, recoded.limit()) + 1) > 0; ) {
                line++;
            }
            if (result.isError()) {
                throw TextCharset.invalid(uri, line, decoder.charset());
            }
        }
        return recoded.hasRemaining();
    }

    /** The number of bytes that the decoder need not see: those up to the last of ASCII, if they are valid UTF-8. */
    private static int validStart(byte[] block, int length) {
        int end = length;
        while (end > 0 && block[end - 1] < 0) {
            end--;
        }
        return Utf8.isValid(block, 0, end) ? end : 0;
    }
}
