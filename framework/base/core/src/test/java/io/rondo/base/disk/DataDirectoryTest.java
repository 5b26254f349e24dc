package io.rondo.base.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.base.error.ErrorKind;
import io.rondo.base.error.RondoException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
    private static final DirectoryKind STORAGE = DirectoryKind.of("storage node", "node-id", "chunks|incoming");
    private static final DirectoryKind WORKER = DirectoryKind.of("worker", "jobs", "");
    private static final DirectoryKind MINICLUSTER = DirectoryKind.of("minicluster", "zookeeper", "logs");

    @TempDir
    Path root;

    private Path directory;

    @BeforeEach
    void withoutLinks() throws IOException {
        root = root.toRealPath();
        directory = root.resolve("folder");
    }

    private static void take(Path directory, DirectoryKind kind) {
        DataDirectory.take(directory, kind).close();
    }

    /** Returns the message of the refusal, and checks that nothing was changed. */
    private String refusal(Path given, DirectoryKind kind) throws IOException {
        List<String> before = tree();
        RondoException refused = assertThrows(RondoException.class, () -> take(given, kind));
        assertEquals("folder-refused", refused.code());
        assertEquals(ErrorKind.USER, refused.kind());
        assertEquals(before, tree());
        return refused.getMessage();
    }

    /** Returns all files with their permissions. */
    private List<String> tree() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.sorted().map(file -> file + " " + permissions(file)).toList();
        }
    }

    private static String permissions(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException e) {
            return e.toString(); // a broken link
        }
    }

    private Path write(String name) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "content");
    }

    @Test
    void aMissingDirectoryIsCreatedForItsOwnerOnly() throws IOException {
        Path deep = root.resolve("a/b/c");
        take(deep, STORAGE);
        assertEquals("rwx------", permissions(deep));
        take(deep, STORAGE);
    }

    @Test
    void anEmptyDirectoryIsRestrictedToItsOwner() throws IOException {
        Files.createDirectory(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
        take(directory, STORAGE);
        assertEquals("rwx------", permissions(directory));
    }

    @Test
    void aDirectoryWithForeignFilesIsRefusedAndSomeAreNamed() throws IOException {
        for (int i = 0; i < 8; i++) {
            write("folder/thesis-" + i);
        }
        String message = refusal(directory, WORKER);
        assertTrue(message.contains(directory + " contains files that no worker has written"), message);
        assertTrue(message.contains("thesis-0, thesis-1, thesis-2, thesis-3, thesis-4 and 3 more"), message);
    }

    @Test
    void foreignFilesMayBeAddedLater() throws IOException {
        take(directory, WORKER);
        Path file = write("folder/thesis");
        take(directory, WORKER);
        assertEquals("content", Files.readString(file));
    }

    @Test
    void theDirectoryOfAnotherKindOfDaemonIsRefused() throws IOException {
        take(directory, STORAGE);
        String message = refusal(directory, WORKER);
        assertTrue(message.contains("belongs to a storage node, so a worker cannot use it"), message);
    }

    @Test
    void aDirectoryWithoutMarkerIsAcceptedIfAllFilesAreTheDaemons() throws IOException {
        write("folder/chunks/0/c");
        write("folder/incoming/thesis");
        assertTrue(refusal(directory, STORAGE).contains("chunks, incoming"), "no file is distinctive");
        write("folder/node-id");
        write("folder/version-2");
        assertTrue(refusal(directory, STORAGE).contains("written: version-2."));
        Files.delete(directory.resolve("version-2"));
        try (DataDirectory taken = DataDirectory.take(directory, STORAGE)) {
            assertEquals(3, taken.unmarked().size());
        }
        try (DataDirectory taken = DataDirectory.take(directory, STORAGE)) {
            assertEquals(List.of(), taken.unmarked());
        }
        refusal(directory, WORKER);
    }

    @Test
    void anEmptyMarkerIsWrittenAgain() throws IOException {
        take(directory, STORAGE);
        write("folder/node-id");
        Files.write(directory.resolve("rondo-folder"), new byte[0]);
        take(directory, STORAGE);
        refusal(directory, WORKER);
    }

    @Test
    void filesOfFileSystemsAndDesktopsAreIgnored() throws IOException {
        Files.createDirectories(directory.resolve("lost+found"));
        Files.createDirectories(directory.resolve(".snapshot"));
        write("folder/.DS_Store");
        take(directory, STORAGE);
        assertTrue(Files.exists(directory.resolve(".DS_Store")));
    }

    @Test
    void aDirectoryInsideAnotherDaemonsDirectoryIsRefused() throws IOException {
        take(directory, STORAGE);
        String message = refusal(directory.resolve("a/b"), STORAGE);
        assertTrue(message.contains("lies in " + directory + ", which belongs to a storage node"), message);
    }

    @Test
    void aMiniclustersDirectoryMayContainDaemonsButNoMinicluster() throws IOException {
        take(directory, MINICLUSTER);
        take(directory.resolve("storage-0"), STORAGE);
        refusal(directory.resolve("storage-0/inside"), WORKER);
        refusal(directory.resolve("another"), MINICLUSTER);
    }

    @Test
    void aMarkerInAWorldWritableDirectoryIsIgnored() throws IOException {
        Files.writeString(root.resolve("rondo-folder"), "worker\n");
        refusal(directory, STORAGE);
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwxrwx"));
        take(directory, STORAGE);
    }

    @Test
    void symbolicLinksAndRelativePathsAreResolved() throws IOException {
        take(directory, STORAGE);
        Path link = Files.createSymbolicLink(root.resolve("link"), directory);
        refusal(link, WORKER);
        refusal(link.resolve("inside"), WORKER);
        refusal(Path.of(root + "/missing/../folder/"), WORKER);
        try (DataDirectory taken = DataDirectory.take(link, STORAGE)) {
            assertEquals(directory, taken.path());
            assertTrue(refusal(directory, STORAGE).contains("is in use by another daemon"));
        }
    }

    @Test
    void aFileOrABrokenLinkIsRefused() throws IOException {
        Path file = write("file");
        assertTrue(refusal(file, WORKER).contains(file + " is not a directory"));
        assertTrue(refusal(file.resolve("inside"), WORKER).contains(file + " is a file"));
        refusal(Files.createSymbolicLink(root.resolve("link"), root.resolve("missing")), WORKER);
        assertFalse(Files.exists(root.resolve("missing")));
    }

    @Test
    void onlyOneDaemonCanUseADirectoryAtATime() throws IOException {
        try (DataDirectory first = DataDirectory.take(directory, WORKER)) {
            assertTrue(refusal(first.path(), WORKER).contains("is in use by another daemon"));
            refusal(directory, WORKER); // the first refusal has not ended the lock
        }
        take(directory, WORKER);
    }
}
