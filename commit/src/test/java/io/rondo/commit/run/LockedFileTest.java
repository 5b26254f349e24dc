package io.rondo.commit.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.disk.Disk;
import io.rondo.engine.data.disk.Mount;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockedFileTest {
    private static final Mount NFS = new Mount("a:81", false);

    private final World clock = new World();

    @TempDir
    Path parent;

    private Path newPlace() throws IOException {
        return Files.createDirectory(parent.resolve(UUID.randomUUID().toString()));
    }

    /** A copy has the holder's beat without its lock, like a mount whose locks are its own, or a killed holder's file. */
    private boolean canTakeCopy(Path place, Mount mount) throws IOException {
        Path copy = newPlace();
        Files.copy(place.resolve(LockedFile.NAME), copy.resolve(LockedFile.NAME));
        Optional<LockedFile> taken = LockedFile.take(copy, mount, clock);
        taken.ifPresent(LockedFile::close);
        return taken.isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "the same mount,           a:81, false, a:81, false, true",
        "a disk after a reboot,    a:81, true,  b:81, true,  true",
        "another machine,          a:81, false, b:81, false, false",
        "a second mount,           a:81, false, a:84, false, false",
        "the server of the export, a:81, false, b:8,  true,  false",
        "a client of the holder,   a:8,  true,  b:81, false, false",
        "machines without an id,   '',   false, '',   false, false"
    })
    void aFreeLockShowsADeathOnlyWhereLocksAreShared(
            String seenFrom, String holder, boolean holderLocal, String other, boolean otherLocal, boolean atOnce)
            throws IOException {
        Path place = newPlace();
        LockedFile held =
                LockedFile.take(place, new Mount(holder, holderLocal), clock).orElseThrow();
        try (held) {
            assertEquals(atOnce, canTakeCopy(place, new Mount(other, otherLocal)), seenFrom);
            clock.passTime();
            assertTrue(canTakeCopy(place, new Mount(other, otherLocal)), seenFrom);
        }
    }

    @Test
    void nobodyWaitsForAHolderThatHasLetGo() throws IOException {
        Path place = newPlace();
        LockedFile.take(place, NFS, clock).orElseThrow().close();
        assertTrue(canTakeCopy(place, new Mount("b:81", false)));
    }

    @Test
    void theEmptyLockOfAnEarlierReleaseCountsAlone() throws IOException {
        Path place = newPlace();
        Files.createFile(place.resolve(LockedFile.NAME));
        assertTrue(canTakeCopy(place, NFS));
    }

    @Test
    void aDirectoryIsRemovedThoughAnOpenFileCannotBe() throws IOException {
        Path place = newPlace();
        Files.createDirectories(place.resolve("decision/content"));
        Files.createFile(place.resolve(".nfs-of-a-dead-machine"));
        LockedFile.take(place, NFS, clock).orElseThrow().removeDirectory(LockedFileTest::deleteAsNfs);
        assertFalse(Files.exists(place));
    }

    private static void deleteAsNfs(Path entry) throws IOException {
        if (Files.isDirectory(entry) || !isLocked(entry)) {
            Disk.deleteTree(entry);
        } else if (entry.endsWith(".nfs0001")) {
            throw new FileSystemException(entry.toString(), null, "Device or resource busy");
        } else {
            Files.move(entry, entry.resolveSibling(".nfs0001"));
        }
    }

    private static boolean isLocked(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return channel.tryLock() == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }
}
