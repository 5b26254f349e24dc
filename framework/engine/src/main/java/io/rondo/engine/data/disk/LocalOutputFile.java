package io.rondo.engine.data.disk;

import io.rondo.api.io.OutputFile;
import io.rondo.base.disk.Disk;
import io.rondo.base.disk.DiskOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/**
 * A new local file that is durable when it is closed. Another thread forces or writes what has been given so far, so that
 * the disk works while the task computes, and closing waits only for the last bytes. For one thread.
 */
final class LocalOutputFile implements OutputFile {
    private static final long FORCE_BYTES = 8 << 20;

    /** This much of a file goes through the page cache, where the next job finds it. */
    static final int CACHED_BYTES = 32 << 20;

    private final DiskOperations disk;
    private final Path path;
    private final FileChannel channel;
    private final BackgroundStep background = new BackgroundStep();
    private long written;
    private long unforced;
    private boolean closed;

    /** Null while the cache is used. */
    private UncachedWriter uncached;

    LocalOutputFile(Path path, FileChannel channel) {
        this(DiskOperations.REAL, path, channel);
    }

    LocalOutputFile(DiskOperations disk, Path path, FileChannel channel) {
        this.disk = disk;
        this.path = path;
        this.channel = channel;
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        try {
            if (closed) {
                throw new ClosedChannelException();
            }
            int head = 0;
            if (written <= CACHED_BYTES && written + length > CACHED_BYTES) {
                head = (int) (CACHED_BYTES - written);
                writeCached(source, offset, head);
                uncached = UncachedWriter.open(disk, path, channel, CACHED_BYTES, background)
                        .orElse(null);
            }
            written += length;
            if (uncached != null) {
                uncached.write(source, offset + head, length - head);
            } else {
                writeCached(source, offset + head, length - head);
            }
        } catch (IOException e) {
            throw withPath(e);
        }
    }

    private void writeCached(byte[] source, int offset, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(source, offset, length);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
        unforced += length;
        if (unforced >= FORCE_BYTES && background.isIdle()) {
            unforced = 0;
            background.start(() -> channel.force(false));
        }
    }

    private IOException withPath(IOException e) {
        return (IOException)
                new FileSystemException(path.toString(), null, e.getMessage() == null ? e.toString() : e.getMessage())
                        .initCause(e);
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (channel) {
            if (uncached != null) {
                uncached.close();
            }
            background.await();
            channel.force(true);
        } catch (IOException e) {
            throw withPath(e);
        }
        Disk.syncDirectory(path.getParent());
    }
}
