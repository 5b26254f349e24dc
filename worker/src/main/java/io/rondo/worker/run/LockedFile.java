package io.rondo.worker.run;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A hold by a lock of the operating system, which lasts while the process is stopped, and ends when it dies. */
final class LockedFile implements Hold {
    static final String NAME = "lock";

    private static final Logger LOG = LoggerFactory.getLogger(LockedFile.class);

    /** The names of this process's places. It must not test their locks: closing any channel to a file releases them. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private FileChannel channel;

    /** The file system has no locks. */
    static final class Unsupported extends IOException {
        private static final long serialVersionUID = 1L;

        Unsupported(IOException cause) {
            super(cause);
        }
    }

    private LockedFile(Path directory) {
        this.directory = directory;
    }

    /** Empty if another has the lock, if the directory is gone, or if it is closed to this user. */
    static Optional<LockedFile> take(Path directory) throws IOException {
        if (!HELD.add(directory.getFileName())) {
            return Optional.empty();
        }
        LockedFile file = new LockedFile(directory);
        boolean locked = false;
        try {
            locked = file.lock();
            return locked ? Optional.of(file) : Optional.empty();
        } finally {
            if (!locked) {
                file.close();
            }
        }
    }

    private boolean lock() throws IOException {
        Path file = directory.resolve(NAME);
        try {
            channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException | AccessDeniedException e) {
            return false;
        }
        try {
            return channel.tryLock() != null && Files.exists(file); // its last holder may have removed it
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (ClosedChannelException e) {
            throw e;
        } catch (IOException e) {
            throw new Unsupported(e);
        }
    }

    @Override
    public void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            LOG.debug("the lock of {} is not closed: {}", directory, e.toString());
        } finally {
            HELD.remove(directory.getFileName());
        }
    }
}
