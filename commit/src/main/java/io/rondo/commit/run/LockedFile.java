package io.rondo.commit.run;

import io.rondo.base.disk.Disk;
import io.rondo.base.time.Clock;
import io.rondo.engine.data.disk.Mount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A hold by a lock of the operating system, which lasts while the process is stopped, and ends when it dies.
 *
 * <p>A network file system may grant the lock to each machine. So the holder also keeps writing its {@link Mount} and the
 * time into the file, and whoever gets the lock through another mount waits until that is as old as a dead {@link
 * Heartbeat}. Earlier releases left the file empty, and then the lock alone counts.
 */
final class LockedFile implements Hold {
    static final String NAME = "lock";

    private static final Logger LOG = LoggerFactory.getLogger(LockedFile.class);

    /** The names of this process's places. It must not test their locks: closing any channel to a file releases them. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    /** Every beat is padded to this length, so that it covers the last. */
    private static final int BEAT_BYTES = 128;

    private static final Pattern BEAT = Pattern.compile("([0-9]{1,18}) (true|false) (\\S*) *");

    /** What NFS and FUSE make of a file that is deleted while it is open. They remove it soon after it is closed. */
    private static final Pattern STAND_IN = Pattern.compile("\\.(nfs|fuse_hidden).*");

    private static final int REMOVAL_TRIES = 100;
    private static final Duration REMOVAL_PAUSE = Duration.ofMillis(10);

    private final Path directory;
    private final Mount mount;
    private final Clock clock;
    private FileChannel channel;
    /** Null until the hold is taken. */
    private Future<?> beating;

    private boolean closed;

    interface Deletion {
        void delete(Path tree) throws IOException;
    }

    /** The file system has no locks. */
    static final class Unsupported extends IOException {
        private static final long serialVersionUID = 1L;

        Unsupported(IOException cause) {
            super(cause);
        }
    }

    private LockedFile(Path directory, Mount mount, Clock clock) {
        this.directory = directory;
        this.mount = mount;
        this.clock = clock;
    }

    /** Empty if another has the hold, if the directory is gone, or if it is closed to this user. */
    static Optional<LockedFile> take(Path directory, Clock clock) throws IOException {
        Mount mount;
        try {
            mount = Mount.of(directory);
        } catch (NoSuchFileException | AccessDeniedException e) {
            return Optional.empty();
        }
        return take(directory, mount, clock);
    }

    static Optional<LockedFile> take(Path directory, Mount mount, Clock clock) throws IOException {
        if (!HELD.add(directory.getFileName())) {
            return Optional.empty();
        }
        LockedFile file = new LockedFile(directory, mount, clock);
        boolean locked = false;
        try {
            if (file.lock() && !file.isHeldElsewhere()) {
                file.start();
                locked = true;
            }
            return locked ? Optional.of(file) : Optional.empty();
        } finally {
            if (!locked) {
                file.close();
            }
        }
    }

    /** The last beat of a holder on a network file system, unless that is this process. */
    static Optional<String> remoteBeat(Path directory) throws IOException {
        if (Mount.of(directory).local() || !HELD.add(directory.getFileName())) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readString(directory.resolve(NAME), StandardCharsets.US_ASCII));
        } finally {
            HELD.remove(directory.getFileName());
        }
    }

    private boolean lock() throws IOException {
        Path file = directory.resolve(NAME);
        try {
            channel = FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    LinkOption.NOFOLLOW_LINKS);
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

    private boolean isHeldElsewhere() throws IOException {
        byte[] last = Channels.newInputStream(channel).readNBytes(BEAT_BYTES);
        Matcher beat = BEAT.matcher(new String(last, StandardCharsets.US_ASCII));
        return beat.matches()
                && !mount.sharesLocksWith(new Mount(beat.group(3), Boolean.parseBoolean(beat.group(2))))
                && clock.millis() - Long.parseLong(beat.group(1)) < Heartbeat.DEAD_AFTER.toMillis();
    }

    private synchronized void start() {
        beat(clock.millis());
        beating = Beats.repeat(() -> beat(clock.millis()));
    }

    private synchronized void beat(long millis) {
        String text = millis + " " + mount.local() + " " + mount.id();
        ByteBuffer bytes = StandardCharsets.US_ASCII.encode(text + " ".repeat(BEAT_BYTES - text.length()));
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes, bytes.position());
            }
            if (!mount.local()) {
                channel.force(false); // which sends it to the server
            }
        } catch (IOException e) { // a full disk must not keep a recovery from freeing space
            LOG.debug("the lock of {} cannot be written: {}", directory, e.toString());
        }
    }

    /** Removes the directory with all in it, and ends the hold. */
    void removeDirectory() throws IOException {
        removeDirectory(Disk::deleteTree);
    }

    /**
     * The lock is deleted while it is held, so that nobody takes one that is about to go. The directory is deleted after
     * that, since a network file system keeps an open file in it under another name.
     */
    void removeDirectory(Deletion deletion) throws IOException {
        try {
            Path file = directory.resolve(NAME);
            for (Path entry : entries()) {
                if (!entry.equals(file) && !isStandIn(entry)) {
                    deletion.delete(entry);
                }
            }
            deletion.delete(file);
            close();
            for (int tries = 1; !removeRest(deletion, tries == REMOVAL_TRIES); tries++) {
                LockSupport.parkNanos(REMOVAL_PAUSE.toNanos());
            }
        } catch (NoSuchFileException e) {
            // Somebody has taken the holder for dead, and removed it.
        }
    }

    /** Returns false if only the stand-in of an open file is in the way. */
    private boolean removeRest(Deletion deletion, boolean lastTry) throws IOException {
        List<Path> rest = entries();
        if (!rest.stream().allMatch(LockedFile::isStandIn)) {
            throw new DirectoryNotEmptyException(directory.toString());
        }
        try {
            for (Path standIn : rest) {
                deletion.delete(standIn); // a machine that has died leaves one for good
            }
            Files.deleteIfExists(directory);
            return true;
        } catch (FileSystemException e) {
            if (lastTry) {
                throw e;
            }
            return false;
        }
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static boolean isStandIn(Path entry) {
        return STAND_IN.matcher(entry.getFileName().toString()).matches();
    }

    /** Leaves a beat that is too old, so that nobody has to wait. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (beating != null) {
            beating.cancel(false);
            beat(0);
        }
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
