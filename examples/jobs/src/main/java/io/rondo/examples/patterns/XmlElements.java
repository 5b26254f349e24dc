package io.rondo.examples.patterns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.RecordReader;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the elements of one name, which have no attributes and are not nested, as text. */
record XmlElements(String name) implements InputFormat<Long, String> {
    @Override
    public boolean splittable() {
        return true;
    }

    @Override
    public RecordReader<Long, String> open(InputFile file, FileSlice slice) {
        return new RecordReader<>() {
            private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16).limit(0);
            private final ByteArrayOutputStream passed = new ByteArrayOutputStream();
            private long position = slice.start();
            private long start;

            @Override
            public boolean next() throws IOException {
                start = pass("<" + name + ">");
                boolean found = start >= 0 && start < slice.start() + slice.length();
                if (found && pass("</" + name + ">") < 0) {
                    throw new EOFException("The element at byte " + start + " has no end.");
                }
                return found;
            }

            /** Reads to the end of the next such tag. Returns where it begins, or -1 if there is none. */
            private long pass(String text) throws IOException {
                byte[] tag = text.getBytes(UTF_8);
                passed.reset();
                int matched = 0;
                for (; matched < tag.length && position < file.length(); position++) {
                    if (!buffer.hasRemaining()) {
                        buffer.clear().limit(file.read(position, buffer.array(), 0, buffer.capacity()));
                    }
                    byte next = buffer.get();
                    passed.write(next);
                    matched = next == tag[matched] ? matched + 1 : next == '<' ? 1 : 0;
                }
                return matched == tag.length ? position - matched : -1;
            }

            @Override
            public Long key() {
                return start;
            }

            @Override
            public String value() {
                return "<" + name + ">" + passed.toString(UTF_8);
            }

            @Override
            public long offset() {
                return start;
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }
}
