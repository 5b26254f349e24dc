package io.rondo.api.io;

import java.io.IOException;

/**
 * Files under their earlier names. The two {@code open} methods of a format call each other, so that it may implement
 * either. Each file remembers the format that it was made for, which shows if that implements neither.
 */
@SuppressWarnings("deprecation")
final class EarlierFiles {
    private EarlierFiles() {}

    record In(InputFile file, Object format) implements Readable {
        @Override
        public long length() {
            return file.length();
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            return file.read(position, target, offset, length);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    record Out(OutputFile file, Object format) implements Writable {
        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            file.write(source, offset, length);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    static InputFile current(Readable file, InputFormat<?, ?> format) {
        if (file instanceof In in && in.format() == format) {
            throw notImplemented(format, "open(InputFile, FileSlice)");
        }
        return file;
    }

    static OutputFile current(Writable file, OutputFormat<?, ?> format) {
        if (file instanceof Out out && out.format() == format) {
            throw notImplemented(format, "open(OutputFile)");
        }
        return file;
    }

    private static RuntimeException notImplemented(Object format, String method) {
        return new UnsupportedOperationException(
                "The format " + format.getClass().getName() + " must implement " + method + ".");
    }
}
