package io.rondo.formats.file;

import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The engine's files as the streams that libraries take. Closing a stream leaves the file open. */
public final class FileStreams {
    private static final int BUFFER = 1 << 18;

    private FileStreams() {}

    /** A buffered stream of the bytes from {@code start} up to {@code end}. */
    public static InputStream range(InputFile file, long start, long end) {
        InputStream unbuffered = new InputStream() {
            private long position = start;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int read = position >= end
                        ? -1
                        : file.read(position, target, offset, (int) Math.min(length, end - position));
                position += Math.max(0, read);
                return read;
            }
        };
        return new BufferedInputStream(unbuffered, (int) Math.max(1, Math.min(BUFFER, end - start)));
    }

    /** The bytes at a position; fewer at the end of the file. */
    public static byte[] bytes(InputFile file, long start, int length) throws IOException {
        return range(file, start, start + length).readNBytes(length);
    }

    /** A buffered stream that appends to a file. */
    public static OutputStream appending(OutputFile file) {
        OutputStream unbuffered = new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                file.write(source, offset, length);
            }
        };
        return new BufferedOutputStream(unbuffered, BUFFER);
    }
}
