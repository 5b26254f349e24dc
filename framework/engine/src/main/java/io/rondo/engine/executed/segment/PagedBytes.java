package io.rondo.engine.executed.segment;

import io.rondo.engine.executed.resources.WorkerMemory;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Bytes that are appended and then read: in pages of memory as long as a share grants them, and from there on in a
 * scratch file. One thread appends and seals. After that, any thread may read.
 */
public final class PagedBytes implements Closeable {
    static final int PAGE = 128 << 10;

    private final WorkerMemory.Share memory;
    private final Path directory;
    private final List<byte[]> pages = new ArrayList<>();

    /** The page that is being filled. */
    private byte[] tail;

    private int filled;
    private long inMemory;
    private long inFile;

    /** Both are null while all bytes are in memory. */
    private Path file;

    private OutputStream out;

    public PagedBytes(WorkerMemory.Share memory, Path directory) {
        this.memory = memory;
        this.directory = directory;
    }

    long length() {
        return inMemory + inFile + filled;
    }

    /** The bytes for which memory was short. */
    public long inFile() {
        return inFile;
    }

    void append(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            tail = tail == null ? new byte[PAGE] : tail;
            int count = Math.min(length - done, PAGE - filled);
            System.arraycopy(bytes, offset + done, tail, filled, count);
            done += count;
            filled += count;
            if (filled == PAGE) {
                storeTail();
            }
        }
    }

    private void storeTail() throws IOException {
        if (file == null && memory.acquire(filled)) {
            pages.add(filled == PAGE ? tail : Arrays.copyOf(tail, filled));
            inMemory += filled;
            tail = null;
        } else {
            writeTail();
        }
        filled = 0;
    }

    private void writeTail() throws IOException {
        try {
            if (file == null) {
                file = Files.createDirectories(directory).resolve("pages-" + UUID.randomUUID());
                out = Files.newOutputStream(file);
            }
            out.write(tail, 0, filled);
            inFile += filled;
        } catch (IOException e) {
            throw new IOException("the scratch directory " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Ends the appending. */
    public void seal() throws IOException {
        if (filled > 0) {
            storeTail();
        }
        tail = null;
        if (out != null) {
            out.close();
        }
    }

    /** Reads ranges of the bytes one after the other, as one stream. */
    InputStream read(long[] starts, int[] lengths) {
        return new Ranges(starts, lengths);
    }

    private final class Ranges extends RefilledStream {
        private final long[] starts;
        private final int[] lengths;
        private int range;

        /** The bytes of that range that have been read. */
        private int done;

        private FileChannel channel;
        private byte[] buffer = {};

        Ranges(long[] starts, int[] lengths) {
            this.starts = starts;
            this.lengths = lengths;
        }

        @Override
        protected boolean refill() throws IOException {
            if (range == starts.length) {
                return false;
            }
            long position = starts[range] + done;
            int count = Math.min(PAGE, lengths[range] - done);
            if (position < inMemory) {
                int from = (int) (position % PAGE);
                count = Math.min(count, PAGE - from);
                refilled(pages.get((int) (position / PAGE)), from, from + count);
            } else {
                channel = channel == null ? FileChannel.open(file) : channel;
                buffer = buffer.length < count ? new byte[count + count / 4] : buffer;
                count = channel.read(ByteBuffer.wrap(buffer, 0, count), position - inMemory);
                if (count < 0) {
                    return false;
                }
                refilled(buffer, 0, count);
            }
            advance(count);
            return true;
        }

        private void advance(int count) {
            done += count;
            if (done == lengths[range]) {
                range++;
                done = 0;
            }
        }

        @Override
        public long skip(long wanted) throws IOException {
            if (available() > 0 || range == starts.length || wanted <= 0) {
                return super.skip(wanted);
            }
            int count = (int) Math.min(wanted, lengths[range] - done);
            advance(count);
            return count;
        }

        @Override
        public void close() throws IOException {
            if (channel != null) {
                channel.close();
            }
        }
    }

    /** Returns the memory and deletes the file. Repeatable. */
    @Override
    public void close() throws IOException {
        memory.release(inMemory);
        inMemory = 0;
        pages.clear();
        OutputStream open = out;
        try (open) {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        }
    }
}
