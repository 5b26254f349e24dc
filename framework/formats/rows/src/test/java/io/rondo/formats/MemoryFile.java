package io.rondo.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.Input;
import io.rondo.api.Output;
import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.InputFormat;
import io.rondo.api.io.OutputFile;
import io.rondo.api.io.OutputFormat;
import io.rondo.api.io.RecordReader;
import io.rondo.plan.compress.UnreadableInput;
import io.rondo.plan.format.RecordLimit;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A file in memory that counts the bytes that are read. */
public final class MemoryFile implements InputFile {
    final String name;
    public final byte[] bytes;
    long bytesRead;
    long failAfter = Long.MAX_VALUE;

    public MemoryFile(String name, byte[] bytes) {
        this.name = name;
        this.bytes = bytes;
    }

    static MemoryFile text(String content) {
        return new MemoryFile("a.txt", content.getBytes(StandardCharsets.UTF_8));
    }

    public static <R extends Record> MemoryFile of(Output<Object, Record> output, Class<R> type, List<R> rows)
            throws IOException {
        return of(output.format().forValues(type), null, rows);
    }

    static <K, V> MemoryFile of(OutputFormat<K, V> format, K key, List<? extends V> values) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (var writer = format.open(new OutputFile() {
            @Override
            public void write(byte[] source, int offset, int length) {
                out.write(source, offset, length);
            }

            @Override
            public void close() {}
        })) {
            for (V value : values) {
                writer.write(key, value);
            }
        }
        return new MemoryFile("part" + format.suffix(), out.toByteArray());
    }

    public <V> List<V> rows(Input<?, V> input) throws IOException {
        return rows(input.format(), Math.max(1, bytes.length));
    }

    /** Reads all slices, and checks that positions ascend. */
    <V> List<V> rows(InputFormat<?, V> format, int sliceBytes) throws IOException {
        List<V> rows = new ArrayList<>();
        long position = -1;
        for (int start = 0; start < Math.max(1, bytes.length); start += sliceBytes) {
            try (var reader = format.open(this, slice(start, sliceBytes))) {
                while (next(reader)) {
                    rows.add(reader.value());
                    if (format.keysArePositions()) {
                        assertTrue((Long) reader.key() > position);
                        position = (Long) reader.key();
                    }
                }
            }
        }
        return rows;
    }

    public FileSlice slice(int start, int most) {
        return new FileSlice("file:/" + name, "", start, Math.min(most, bytes.length - start), bytes.length, List.of());
    }

    public void assertRefused(Input<?, ?> input, String part) {
        UnreadableInput refusal = assertThrows(UnreadableInput.class, () -> rows(input));
        String message = refusal.getMessage();
        assertEquals(message.contains("the limit of rondo.max-record-size"), RecordLimit.hasRefused(refusal), message);
        assertTrue(message.contains("file:/" + name) && message.contains(part), message);
    }

    @Override
    public long length() {
        return bytes.length;
    }

    @Override
    public int read(long position, byte[] target, int offset, int length) throws IOException {
        if (position >= bytes.length) {
            return -1;
        }
        int count = (int) Math.min(length, bytes.length - position);
        bytesRead += count;
        if (bytesRead > failAfter) {
            throw new EOFException("the connection broke");
        }
        System.arraycopy(bytes, (int) position, target, offset, count);
        return count;
    }

    @Override
    public void close() {}

    private static boolean next(RecordReader<?, ?> reader) throws IOException {
        try {
            return reader.next();
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError("a file's reader throws no other", e);
        }
    }
}
