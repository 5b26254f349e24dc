package io.rondo.compression.stream;

import java.io.IOException;
import java.io.InputStream;

/** A stream that is read into arrays; reading a single byte does the same with an array of one. */
public abstract class ArrayInputStream extends InputStream {
    @Override
    public abstract int read(byte[] target, int offset, int length) throws IOException;

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
