package io.rondo.engine.executed.segment;

import io.rondo.engine.data.disk.Interrupts;
import io.rondo.engine.executed.resources.Revocable;
import io.rondo.engine.executed.resources.WorkerMemory;
import io.rondo.plan.bytes.SparePages;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.slf4j.LoggerFactory;

/**
 * The engine's spill buffer. Bytes are appended to pages of memory as long as a share grants them, and from there on to a
 * scratch file. If the memory is revoked, the pages move to a second file, even while they are being read.
 *
 * <p>One thread appends and seals. After that, any thread may read. This object's monitor guards the pages, their file and streams.
 */
public final class PagedBytes implements Revocable, Closeable {
    static final int PAGE = SparePages.BYTES;

    private final WorkerMemory.Share memory;
    private final Path directory;
    private final List<byte[]> pages = new ArrayList<>();

    /** Holds the pages once they have been revoked, and is null until then. */
    private Path pageFile;

    /** The page that is being filled. */
    private byte[] tail;

    private int filled;

    /** The first bytes, which were granted pages. */
    private long paged;

    private long inFile;

    /** Holds the bytes after the pages, and is null while there are none. */
    private Path file;

    private OutputStream out;
    private RandomAccessFile reader;

    /** The open streams that have been given a page. Only without any may the pages go to another buffer. */
    private final Set<Ranges> streams = new HashSet<>();

    public PagedBytes(WorkerMemory.Share memory, Path directory) {
        this.memory = memory;
        this.directory = directory;
    }

    /** A buffer without pages, for a caller whose own memory is full. It takes no memory and no file while it is empty. */
    public static PagedBytes onDisk(Path directory) {
        return new PagedBytes(new WorkerMemory(0, 1).open(), directory);
    }

    public long length() {
        return paged + inFile + filled;
    }

    /** The bytes for which memory was short. */
    public long inFile() {
        return inFile;
    }

    public void append(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            tail = tail == null ? SparePages.take() : tail;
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
        if (file == null && keepTail()) {
            tail = null;
        } else {
            writeTail();
        }
        filled = 0;
    }

    private synchronized boolean keepTail() {
        if (pageFile != null || !memory.acquire(filled)) {
            return false;
        }
        if (pages.isEmpty()) {
            memory.register(this);
        }
        pages.add(filled == PAGE ? tail : Arrays.copyOf(tail, filled));
        paged += filled;
        return true;
    }

    @Override
    public synchronized void revoke() {
        if (pages.isEmpty()) {
            return;
        }
        try {
            pageFile = newFile();
            try (OutputStream stream = Files.newOutputStream(pageFile)) {
                for (byte[] page : pages) {
                    stream.write(page);
                }
            } catch (IOException e) {
                Files.deleteIfExists(pageFile); // the next try makes another file
                throw e;
            }
            dropPages();
        } catch (IOException e) {
            LoggerFactory.getLogger(PagedBytes.class)
                    .warn("{} bytes stay in memory, since {} cannot take them: {}", paged, directory, e.toString());
        }
    }

    private void dropPages() {
        memory.release(pages.isEmpty() ? 0 : paged);
        pages.clear();
    }

    /** Returns null if the page has been revoked. */
    private synchronized byte[] pageAt(long position, Ranges stream) {
        streams.add(stream);
        return pages.isEmpty() ? null : pages.get((int) (position / PAGE));
    }

    private Path newFile() throws IOException {
        return Files.createDirectories(directory).resolve("pages-" + UUID.randomUUID());
    }

    private void writeTail() throws IOException {
        try {
            if (file == null) {
                file = newFile();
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

    /** Returns a copy of one range of a sealed buffer {@linkplain #onDisk without pages}. Its file stays open. */
    public synchronized byte[] read(long start, int length) throws IOException {
        reader = reader == null ? new RandomAccessFile(file.toFile(), "r") : reader;
        byte[] bytes = new byte[length];
        reader.seek(start);
        reader.readFully(bytes);
        return bytes;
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

        private Path opened;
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
            byte[] page = position < paged ? pageAt(position, this) : null;
            if (page != null) {
                int from = (int) (position % PAGE);
                count = Math.min(count, PAGE - from);
                refilled(page, from, from + count);
            } else {
                open(position < paged ? pageFile : file);
                buffer = buffer.length < count ? new byte[count + count / 4] : buffer;
                count = Interrupts.read(
                        channel, ByteBuffer.wrap(buffer, 0, count), position < paged ? position : position - paged);
                if (count < 0) {
                    return false;
                }
                refilled(buffer, 0, count);
            }
            advance(count);
            return true;
        }

        private void open(Path wanted) throws IOException {
            if (wanted == null) {
                throw new IOException("the spill buffer has been closed");
            } else if (!wanted.equals(opened)) {
                close();
                channel = FileChannel.open(wanted);
                opened = wanted;
            }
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
            refilled(buffer, 0, 0);
            synchronized (PagedBytes.this) {
                streams.remove(this);
            }
            if (channel != null) {
                channel.close();
            }
        }
    }

    /** Returns the memory and deletes the files. Repeatable. */
    @Override
    public synchronized void close() throws IOException {
        memory.unregister(this);
        if (streams.isEmpty()) {
            pages.forEach(SparePages::offer);
        }
        dropPages();
        OutputStream open = out;
        RandomAccessFile reading = reader;
        try (open;
                reading) {
            if (file != null) {
                Files.deleteIfExists(file);
            }
            if (pageFile != null) {
                Files.deleteIfExists(pageFile);
            }
        }
    }
}
