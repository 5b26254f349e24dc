package io.rondo.engine.data.disk;

import io.rondo.base.disk.DiskOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * Appends to a file past the page cache. An output must reach the disk anyway, and the pages for a large one would cost
 * processor time and displace inputs and map outputs. One buffer is filled while the other is written. For one thread.
 */
final class UncachedWriter implements AutoCloseable {
    private static final int BUFFER = 4 << 20;

    /** Of addresses, positions and lengths; a multiple of the block size of common file systems. */
    private static final int ALIGNMENT = 64 << 10;

    /** Buffers are outside the heap, and together take at most a sixteenth of its size. */
    private static final Semaphore WRITERS =
            new Semaphore((int) Math.min(256, Runtime.getRuntime().maxMemory() / 16 / (2 * BUFFER)));

    /** Only a collection would free a buffer, so they are used again. */
    private static final Queue<ByteBuffer> SPARE = new ConcurrentLinkedQueue<>();

    private final FileChannel cached;
    private final FileChannel uncached;
    private final BackgroundStep background;
    private final ByteBuffer[] buffers = new ByteBuffer[2];
    private int filling;
    private long position;

    private UncachedWriter(FileChannel cached, FileChannel uncached, long position, BackgroundStep background) {
        this.cached = cached;
        this.uncached = uncached;
        this.position = position;
        this.background = background;
    }

    /**
     * Empty if the file system or the JVM cannot do it, or if too many files are being written so.
     *
     * @param cached an ordinary channel of the file, which the caller forces and closes
     * @param position the file's length, in whole mebibytes
     */
    static Optional<UncachedWriter> open(
            DiskOperations disk, Path path, FileChannel cached, long position, BackgroundStep background) {
        if (!WRITERS.tryAcquire()) {
            return Optional.empty();
        }
        try {
            OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            FileChannel uncached = disk.open(path, StandardOpenOption.WRITE, direct);
            return Optional.of(new UncachedWriter(cached, uncached, position, background));
        } catch (ReflectiveOperationException | IOException | UnsupportedOperationException e) {
            WRITERS.release();
            return Optional.empty();
        }
    }

    void write(byte[] source, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            ByteBuffer buffer = buffer();
            int count = Math.min(length - done, buffer.remaining());
            buffer.put(source, offset + done, count);
            done += count;
            if (!buffer.hasRemaining()) {
                long at = position;
                background.start(() -> store(buffer, at));
                position += BUFFER;
                filling ^= 1;
            }
        }
    }

    private ByteBuffer buffer() {
        if (buffers[filling] == null) {
            ByteBuffer spare = SPARE.poll();
            buffers[filling] = spare != null
                    ? spare.clear()
                    : ByteBuffer.allocateDirect(BUFFER + ALIGNMENT)
                            .alignedSlice(ALIGNMENT)
                            .slice(0, BUFFER);
        }
        return buffers[filling];
    }

    private void store(ByteBuffer buffer, long at) throws IOException {
        try {
            writeAll(uncached, buffer.flip(), at);
        } catch (IOException e) {
            // Some file systems refuse only now. If the disk is full or broken, the ordinary way fails too.
            writeAll(cached, buffer.rewind(), at);
        }
        buffer.clear();
    }

    private static void writeAll(FileChannel channel, ByteBuffer buffer, long at) throws IOException {
        while (buffer.hasRemaining()) {
            channel.write(buffer, at + buffer.position());
        }
    }

    /** Writes the rest, which is no whole number of blocks and so goes through the cache. To be called once. */
    @Override
    public void close() throws IOException {
        try (uncached) {
            background.await();
            if (buffers[filling] != null) {
                writeAll(cached, buffers[filling].flip(), position);
            }
        } finally {
            for (ByteBuffer buffer : buffers) {
                if (buffer != null) {
                    SPARE.add(buffer);
                }
            }
            WRITERS.release();
        }
    }
}
