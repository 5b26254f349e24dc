package io.rondo.worker.shuffle;

import io.rondo.engine.executed.segment.SegmentSource;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Stores one fetched segment, in memory if there is enough, else in a scratch file. For one thread. */
final class SegmentBuffer extends OutputStream {
    private static final int FIRST = 16 << 10;
    private static final int MAX_IN_MEMORY = 64 << 20;
    private static final int STREAM_BUFFER = 128 << 10;

    private final FetchMemory memory;
    private final Path file;
    private byte[] bytes = new byte[0];
    private int count;
    private OutputStream spilled;

    /** @param memory for all fetched segments together */
    SegmentBuffer(FetchMemory memory, Path file) {
        this.memory = memory;
        this.file = file;
    }

    /** This worker cannot store the segment; the sender is not at fault. */
    static final class Failed extends IOException {
        private static final long serialVersionUID = 1L;

        Failed(IOException cause) {
            super("a fetched segment cannot be stored: " + cause, cause);
        }
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        if (spilled != null || !fits(length)) {
            toFile(source, offset, length);
            return;
        }
        System.arraycopy(source, offset, bytes, count, length);
        count += length;
    }

    private boolean fits(int length) {
        int needed = count + length;
        if (needed <= bytes.length) {
            return true;
        }
        int size = Math.max(Math.max(FIRST, needed), bytes.length + bytes.length / 2);
        int more = size - bytes.length;
        if (needed > MAX_IN_MEMORY || !memory.acquire(more)) {
            return false;
        }
        bytes = Arrays.copyOf(bytes, size);
        return true;
    }

    private void toFile(byte[] source, int offset, int length) throws Failed {
        try {
            if (spilled == null) {
                Files.createDirectories(file.getParent());
                spilled = new BufferedOutputStream(Files.newOutputStream(file), STREAM_BUFFER);
                spilled.write(bytes, 0, count);
                release();
            }
            spilled.write(source, offset, length);
        } catch (IOException e) {
            throw new Failed(e);
        }
    }

    private void release() {
        memory.release(bytes.length);
        bytes = new byte[0];
    }

    /** Ends the segment and returns it. */
    SegmentSource finish() throws Failed {
        if (spilled != null) {
            try {
                spilled.close();
                return new InFile(file, Files.size(file));
            } catch (IOException e) {
                throw new Failed(e);
            }
        }
        memory.release(bytes.length - count);
        byte[] exact = Arrays.copyOf(bytes, count);
        bytes = exact;
        return new InMemory(exact);
    }

    /** The scratch file, if one was needed. */
    Optional<Path> file() {
        return spilled == null ? Optional.empty() : Optional.of(file);
    }

    /** Discards the bytes so far. */
    void discard() throws IOException {
        release();
        if (spilled != null) {
            Files.deleteIfExists(file); // deleted first, since closing may fail on a full disk
            spilled.close();
        }
    }

    private record InMemory(byte[] bytes) implements SegmentSource {
        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public InputStream open() {
            return new ByteArrayInputStream(bytes);
        }
    }

    private record InFile(Path file, long length) implements SegmentSource {
        @Override
        public boolean spilled() {
            return true;
        }

        @Override
        public InputStream open() throws IOException {
            return new BufferedInputStream(Files.newInputStream(file), STREAM_BUFFER);
        }
    }
}
