package io.rondo.base.disk;

import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks a directory against other daemons, in this process and in others. The lock ends with the process at the
 * latest.
 */
final class DirectoryLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLock.class);

    /**
     * The lock files that this process holds, by file key. Such a file must not be opened again: closing any channel
     * to it would release the lock.
     */
    private static final Set<Object> LOCKED = new HashSet<>();

    private final FileChannel channel;
    private final Object identity;

    private DirectoryLock(FileChannel channel, Object identity) {
        this.channel = channel;
        this.identity = identity;
    }

    /** Throws USER {@code folder-refused} if another daemon uses the directory. */
    static DirectoryLock take(Path directory) throws IOException {
        Path file = directory.resolve(DataDirectory.LOCK);
        synchronized (LOCKED) {
            if (Files.exists(file) && LOCKED.contains(identity(file))) {
                throw inUse(directory);
            }
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            if (!lock(channel, file)) {
                channel.close();
                throw inUse(directory);
            }
            DirectoryLock lock = new DirectoryLock(channel, identity(file));
            LOCKED.add(lock.identity);
            return lock;
        }
    }

    /** Returns true, with a warning, if the file system has no locks, as some network file systems. */
    private static boolean lock(FileChannel channel, Path file) {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) { // this process has it, by another path to the file system
            return false;
        } catch (IOException e) {
            LOG.warn("{} cannot be locked; make sure that only one daemon uses the directory: {}", file, e.toString());
            return true;
        }
    }

    private static Object identity(Path file) throws IOException {
        Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        return key == null ? file : key;
    }

    private static RondoException inUse(Path directory) {
        return RondoException.user(
                "folder-refused",
                "The directory " + directory
                        + " is in use by another daemon. Stop that daemon, or give each daemon its own directory.");
    }

    /** Idempotent. */
    @Override
    public void close() {
        synchronized (LOCKED) {
            if (channel.isOpen()) {
                LOCKED.remove(identity);
                try {
                    channel.close();
                } catch (IOException e) {
                    // Harmless, as nothing was written to the file.
                    LOG.debug("closing the lock file failed, but the lock is released: {}", e.toString());
                }
            }
        }
    }
}
