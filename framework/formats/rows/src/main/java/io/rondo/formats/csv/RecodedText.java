package io.rondo.formats.csv;

import io.rondo.plan.bytes.ByteOutput;
import io.rondo.plan.bytes.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;

/** A text in UTF-8 for one in another character set. What is invalid there stays so, and spoils only its row. */
final class RecodedText extends InputStream {
    /** {@link Utf8} writes this as the byte 0xFF. */
    private static final String INVALID = String.valueOf((char) 0xDCFF);

    private final Reader reader;
    private final char[] chars = new char[1 << 13];
    private final ByteOutput recoded = new ByteOutput(1 << 13);
    private int next;

    RecodedText(InputStream in, Charset charset) {
        reader = new InputStreamReader(
                in,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(INVALID));
    }

    @Override
    public int read() throws IOException {
        return next < recoded.position || recodeMore() ? recoded.bytes[next++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (next == recoded.position && !recodeMore()) {
            return -1;
        }
        int count = Math.min(length, recoded.position - next);
        System.arraycopy(recoded.bytes, next, target, offset, count);
        next += count;
        return count;
    }

    private boolean recodeMore() throws IOException {
        int count = reader.read(chars, 0, chars.length - 1);
        if (count < 0) {
            return false;
        } else if (Character.isHighSurrogate(chars[count - 1])) {
            count += Math.max(0, reader.read(chars, count, 1));
        }
        next = 0;
        recoded.position = 0;
        Utf8.encode(new String(chars, 0, count), recoded);
        return true;
    }
}
