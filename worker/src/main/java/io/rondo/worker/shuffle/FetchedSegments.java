package io.rondo.worker.shuffle;

import io.rondo.engine.executed.segment.SegmentSource;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongPredicate;

/**
 * Holds the segments that one attempt has fetched: in memory as far as it has some, and otherwise in one scratch file, which
 * stays open. Thread-safe.
 */
public final class FetchedSegments implements Closeable {
    private static final int MAX_IN_MEMORY = 64 << 20;

    /** A read of the file goes through a native buffer of its size. */
    private static final int MAX_READ = 128 << 10;

    private final Path directory;
    private final LongPredicate memory;

    // This object's lock guards these fields. The file is no channel, since an interrupt would close that.
    private Path path;
    private RandomAccessFile file;
    private long fileLength;
    private boolean closed;

    /** Rooms in the file whose transfers have failed. The next try of a segment needs the same length. */
    private final List<Room> unused = new ArrayList<>();

    /** @param memory takes so many bytes, or returns false */
    public FetchedSegments(Path directory, LongPredicate memory) {
        this.directory = directory;
        this.memory = memory;
    }

    /** This process cannot store a segment; the sender is not at fault. */
    static final class Failed extends IOException {
        private static final long serialVersionUID = 1L;

        Failed(IOException cause) {
            super("a fetched segment cannot be stored: " + cause, cause);
        }
    }

    /** The room for one segment, which can be read once it is filled. */
    public interface Room extends SegmentSource {
        /** @param position within the segment */
        void put(long position, byte[] bytes, int offset, int count) throws IOException;
    }

    public Room allocate(long length) {
        if (length <= MAX_IN_MEMORY && memory.test(length)) {
            return new InMemory(new byte[(int) length]);
        }
        synchronized (this) {
            for (int i = 0; i < unused.size(); i++) {
                if (unused.get(i).length() == length) {
                    return unused.remove(i);
                }
            }
            fileLength += length;
            return new InFile(fileLength - length, length);
        }
    }

    /** Takes back a room that could not be filled, so that retries do not make the file grow. */
    synchronized void release(Room room) {
        if (room.spilled()) {
            unused.add(room);
        }
    }

    private record InMemory(byte[] content) implements Room {
        @Override
        public void put(long position, byte[] bytes, int offset, int count) {
            System.arraycopy(bytes, offset, content, (int) position, count);
        }

        @Override
        public long length() {
            return content.length;
        }

        @Override
        public InputStream open() {
            return new ByteArrayInputStream(content);
        }
    }

    private final class InFile implements Room {
        private final long start;
        private final long length;

        InFile(long start, long length) {
            this.start = start;
            this.length = length;
        }

        @Override
        public void put(long position, byte[] bytes, int offset, int count) throws Failed {
            writeFile(start + position, bytes, offset, count);
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public boolean spilled() {
            return true;
        }

        @Override
        public InputStream open() {
            return new FileRange(start, start + length);
        }
    }

    private final class FileRange extends InputStream {
        private final long end;
        private long position;

        FileRange(long position, long end) {
            this.position = position;
            this.end = end;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length > 0 && position == end) {
                return -1;
            }
            int count = (int) Math.min(Math.min(length, MAX_READ), end - position);
            readFile(position, target, offset, count);
            position += count;
            return count;
        }

        @Override
        public long skip(long count) {
            long skipped = Math.max(0, Math.min(count, end - position));
            position += skipped;
            return skipped;
        }
    }

    private synchronized void writeFile(long position, byte[] bytes, int offset, int count) throws Failed {
        try {
            fileAt(position).write(bytes, offset, count);
        } catch (IOException e) {
            throw new Failed(e);
        }
    }

    private synchronized void readFile(long position, byte[] target, int offset, int count) throws IOException {
        fileAt(position).readFully(target, offset, count);
    }

    private RandomAccessFile fileAt(long position) throws IOException {
        if (closed) {
            throw new IOException("the attempt has ended");
        }
        if (file == null) {
            path = Files.createDirectories(directory).resolve("fetched-" + UUID.randomUUID());
            file = new RandomAccessFile(path.toFile(), "rw");
        }
        file.seek(position);
        return file;
    }

    /** Deletes the scratch file. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (file != null) {
            file.close();
            Files.deleteIfExists(path);
        }
    }
}
