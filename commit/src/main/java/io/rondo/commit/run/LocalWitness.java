package io.rondo.commit.run;

import io.rondo.base.disk.Disk;
import io.rondo.base.time.Clock;
import io.rondo.engine.data.disk.LocalStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A locked temporary directory, named after the holder of a heartbeat. Whoever finds it unlocked knows that the holder
 * is dead. Not finding it proves nothing, so a holder can do without one.
 */
final class LocalWitness implements Hold {
    private static final Logger LOG = LoggerFactory.getLogger(LocalWitness.class);

    private final String holder;
    private final Optional<LockedFile> lock;

    private LocalWitness(String holder, Optional<LockedFile> lock) {
        this.holder = holder;
        this.lock = lock;
    }

    /** To be called before anybody can know the holder's name. */
    static LocalWitness of(String holder) {
        Optional<LockedFile> lock = Optional.empty();
        try {
            lock = LockedFile.take(Files.createDirectory(directory(holder)), Clock.SYSTEM);
        } catch (IOException e) {
            LOG.debug("{} cannot be locked: {}", directory(holder), e.toString());
        }
        if (lock.isEmpty()) {
            forget(holder);
        }
        return new LocalWitness(holder, lock);
    }

    static boolean sawDeathOf(String holder) {
        Path directory = directory(holder);
        try {
            // A cleaner of temporary files may have removed the file from under a living holder.
            if (!Files.exists(directory.resolve(LockedFile.NAME))
                    || !new LocalStorage().isOwn(directory.toUri().toString())) {
                return false;
            }
            Optional<LockedFile> free = LockedFile.take(directory, Clock.SYSTEM);
            free.ifPresent(LockedFile::close);
            return free.isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    static boolean seesAlive(String holder) {
        try {
            return Files.exists(directory(holder).resolve(LockedFile.NAME))
                    && new LocalStorage().isOwn(directory(holder).toUri().toString())
                    && !sawDeathOf(holder);
        } catch (IOException e) {
            return false;
        }
    }

    static void forget(String holder) {
        try {
            Disk.deleteTree(directory(holder));
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} cannot be removed: {}", directory(holder), e.toString());
        }
    }

    private static Path directory(String holder) {
        return Path.of(System.getProperty("java.io.tmpdir"), ".rondo-alive-" + holder);
    }

    void remove() {
        try {
            if (lock.isPresent()) {
                lock.get().removeDirectory();
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be removed: {}", directory(holder), e.toString());
        }
        close();
    }

    @Override
    public void close() {
        lock.ifPresent(LockedFile::close);
    }
}
