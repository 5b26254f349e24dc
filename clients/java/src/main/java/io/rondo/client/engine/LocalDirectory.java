package io.rondo.client.engine;

import io.rondo.base.disk.Disk;
import io.rondo.base.disk.ScratchDirectories;
import io.rondo.engine.data.storage.HiddenNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary directory on this machine. Its process holds a lock in it. Making one removes those of the same user
 * whose lock is free, since their processes were killed.
 */
public final class LocalDirectory implements TemporaryDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(LocalDirectory.class);
    private static final String PREFIX = HiddenNames.OF_CLIENT;
    private static final String LOCK = "lock";

    /**
     * The prefix of this process's directories. It must not test their locks, since closing any channel to a file
     * releases them. The prefix has the start time too, since containers reuse process ids.
     */
    private static final String OWN = PREFIX + ProcessHandle.current().pid() + "-"
            + ProcessHandle.current()
                    .info()
                    .startInstant()
                    .orElse(Instant.EPOCH)
                    .toEpochMilli() + "-";

    private final Path path;
    private final FileChannel lock;

    private LocalDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /** Makes one among the machine's temporary files. */
    public static LocalDirectory make() {
        return in(ScratchDirectories.root());
    }

    static LocalDirectory in(Path root) {
        try {
            Path path = Files.createTempDirectory(root, OWN).toAbsolutePath();
            removeAbandoned(root, Files.getOwner(path));
            return new LocalDirectory(path, lock(path));
        } catch (IOException e) {
            throw ScratchDirectories.failure(root, e);
        }
    }

    /** The file gets its name when it is locked, so that nobody takes a new directory for an abandoned one. */
    private static FileChannel lock(Path directory) throws IOException {
        Path file = directory.resolve(LOCK + ".new");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            channel.lock();
            Files.move(file, directory.resolve(LOCK));
        } catch (IOException e) {
            LOG.debug("{} cannot be locked, so it stays if this process is killed: {}", directory, e.toString());
        }
        return channel;
    }

    private static void removeAbandoned(Path root, UserPrincipal user) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(root)) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                if (name.startsWith(PREFIX) && !name.startsWith(OWN)) {
                    removeIfAbandoned(entry, user);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            LOG.debug("{} cannot be listed: {}", root, e.toString());
        }
    }

    private static void removeIfAbandoned(Path directory, UserPrincipal user) {
        try {
            if (Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).equals(user) && !Files.isSymbolicLink(directory)) {
                try (FileChannel channel = FileChannel.open(directory.resolve(LOCK), StandardOpenOption.WRITE)) {
                    if (channel.tryLock() != null) {
                        Disk.deleteTree(directory);
                    }
                }
            }
        } catch (IOException | UncheckedIOException | OverlappingFileLockException e) {
            LOG.debug("{} is being made or removed by somebody else: {}", directory, e.toString());
        }
    }

    public Path path() {
        return path;
    }

    @Override
    public String output(String name) {
        return path.resolve(name).toUri().toString();
    }

    @Override
    public void remove(String name) {
        try {
            Disk.deleteTree(path.resolve(name));
        } catch (IOException e) {
            LOG.warn("{} cannot be removed: {}", path.resolve(name), e.toString());
        }
    }

    @Override
    public void close() {
        try (lock) {
            Disk.deleteTree(path);
        } catch (IOException e) {
            LOG.warn("{} cannot be removed: {}", path, e.toString());
        }
    }
}
