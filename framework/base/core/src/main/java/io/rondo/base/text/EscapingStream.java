package io.rondo.base.text;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Passes UTF-8 on as {@link ControlCharacters#escapedLines} writes it, however it is cut into writes. CR LF becomes a
 * line feed, and bytes that are not UTF-8 become the replacement character.
 */
final class EscapingStream extends OutputStream {
    private static final int BUFFER = 4 << 10;

    private final OutputStream target;
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    private final CharBuffer decoded = CharBuffer.allocate(BUFFER);

    /** Between two writes, the beginning of a character. */
    private final ByteBuffer undecoded = ByteBuffer.allocate(BUFFER);

    /** A carriage return waits until it is known whether a line feed follows. */
    private boolean carriageReturn;

    EscapingStream(OutputStream target) {
        this.target = target;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int count = Math.min(length - done, undecoded.remaining());
            undecoded.put(bytes, offset + done, count);
            done += count;
            utf8.decode(undecoded.flip(), decoded.clear(), false);
            undecoded.compact();
            pass(decoded.flip().toString());
        }
    }

    private void pass(String piece) throws IOException {
        String text = (carriageReturn ? "\r" + piece : piece).replace("\r\n", "\n");
        carriageReturn = text.endsWith("\r");
        String known = carriageReturn ? text.substring(0, text.length() - 1) : text;
        target.write(ControlCharacters.escapedLines(known).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void flush() throws IOException {
        target.flush();
    }
}
