package io.rondo.worker.shuffle;

import com.sun.management.UnixOperatingSystemMXBean;
import io.rondo.base.lifecycle.Closer;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the files of map outputs open, so that a segment costs only a read. Beyond a quarter of the files that the process
 * may open, a new one replaces a random one. Each reducer reads all files in the same order, so replacing the least recently
 * used would close each file just before it is needed. Thread-safe.
 */
final class MapOutputFiles {
    /** Any system allows four times as many, and asking for its limit takes time. */
    private static final int ALWAYS_ALLOWED = 64;

    private static final int MAX_FILES = 32_768;

    /** The open files of all workers in this process. */
    private static final AtomicInteger IN_PROCESS = new AtomicInteger();

    // This object's lock guards these fields. The list has the keys of the map.
    private final Map<Path, FileChannel> channels = new HashMap<>();
    private final List<Path> paths = new ArrayList<>();
    private long opened;

    private static final class Limit {
        static final long FILES =
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                        ? Math.min(MAX_FILES, system.getMaxFileDescriptorCount() / 4)
                        : ALWAYS_ALLOWED;
    }

    /**
     * A job can replace its output at any moment by a link to a file of the worker, or by a named pipe. Opening a pipe
     * only for reading would wait for a writer, so the file is opened for writing too.
     */
    static FileChannel open(Path path) throws IOException {
        Closer opened = new Closer();
        try {
            FileChannel file = opened.add(FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
            return file.position(0); // fails for a pipe
        } catch (IOException e) {
            opened.close();
            throw e instanceof FileSystemException ? e : new IOException(path + " is no regular file", e);
        }
    }

    /** Fills the rest of the buffer from a position of the file. */
    void read(Path path, long position, ByteBuffer target) throws IOException {
        int start = target.position();
        while (target.hasRemaining()) {
            try {
                if (channel(path).read(target, position + target.position() - start) < 0) {
                    throw new EOFException(path + " ends too early");
                }
            } catch (ClosedChannelException e) {
                // Unless this thread was interrupted, another one was, or has replaced the file by another.
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    private FileChannel channel(Path path) throws IOException {
        synchronized (this) {
            FileChannel known = channels.get(path);
            if (known != null && known.isOpen()) {
                return known;
            }
        }
        return keep(path, open(path));
    }

    private synchronized FileChannel keep(Path path, FileChannel fresh) throws IOException {
        opened++;
        FileChannel known = channels.get(path);
        if (known != null && known.isOpen()) {
            fresh.close();
            return known;
        }
        channels.put(path, fresh);
        if (known == null && (paths.size() < ALWAYS_ALLOWED || IN_PROCESS.get() < Limit.FILES)) {
            paths.add(path);
            IN_PROCESS.incrementAndGet();
        } else if (known == null) {
            Path replaced = paths.set(ThreadLocalRandom.current().nextInt(paths.size()), path);
            channels.remove(replaced).close();
        }
        return fresh;
    }

    /** Closes those of these files that are open, so that deleting them frees their space. */
    void close(Collection<Path> files) {
        try (Closer closer = new Closer()) {
            synchronized (this) {
                files.stream().map(channels::remove).filter(Objects::nonNull).forEach(closer::add);
                if (paths.size() > channels.size()) {
                    IN_PROCESS.addAndGet(channels.size() - paths.size());
                    paths.retainAll(channels.keySet());
                }
            }
        }
    }

    /** How often a file was opened. */
    synchronized long opened() {
        return opened;
    }
}
