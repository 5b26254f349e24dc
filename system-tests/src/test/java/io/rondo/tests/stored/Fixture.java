package io.rondo.tests.stored;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rondo.base.disk.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Unpacks an archive of stored data for one test. Such data holds absolute paths under checksums, so all of it was written
 * at one place and is opened there. A lock gives that place to one JVM at a time; within a JVM, use {@code @Isolated}.
 */
final class Fixture implements BeforeEachCallback, AfterEachCallback {
    private static final Path PLACE = Path.of("/tmp/rondo-stored");
    private static final Path LOCK = Path.of("/tmp/rondo-stored.lock");

    private FileChannel lock;

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        assumeTrue(Files.isWritable(PLACE.getParent()), "needs to write to " + PLACE);
        try {
            Files.setPosixFilePermissions(Files.createFile(LOCK), PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (FileAlreadyExistsException e) {
            // It stays for all later builds, of any user.
        }
        lock = FileChannel.open(LOCK, StandardOpenOption.WRITE, NOFOLLOW_LINKS);
        lock.lock();
        clear();
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        if (lock != null) {
            try (FileChannel held = lock) {
                if (held.isOpen()) { // a timeout closes it
                    clear();
                }
            }
        }
    }

    private static void clear() throws IOException {
        if (Files.exists(PLACE, NOFOLLOW_LINKS)) {
            Disk.deleteTree(PLACE);
        }
    }

    /** Returns the place. Files keep their times, which positions compare. */
    Path unpack(Format format, String name) throws IOException {
        Files.createDirectory(
                PLACE, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try (InputStream file = Fixture.class.getResourceAsStream("/stored/" + format.commit + "/" + name + ".tar.gz");
                var archive = new TarArchiveInputStream(new GZIPInputStream(file), "UTF-8")) {
            for (TarArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                Path path = entry.resolveIn(PLACE);
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.copy(archive, path);
                    Files.setLastModifiedTime(path, entry.getLastModifiedTime());
                }
                Files.setAttribute(path, "unix:mode", entry.getMode());
            }
        }
        return PLACE;
    }

    /** Hidden ones too, sorted. */
    static List<String> names(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    /** The lines of an output's part files, sorted. */
    static List<String> rows(Path output) throws IOException {
        List<String> rows = new ArrayList<>();
        for (String name : names(output)) {
            if (name.startsWith("part-")) {
                rows.addAll(Files.readAllLines(output.resolve(name)));
            }
        }
        return rows.stream().sorted().toList();
    }
}
