package io.rondo.dfs.hadoop;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.api.io.OutputFile;
import io.rondo.engine.data.storage.OutputStorage;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the commit of jobs requires of every storage for outputs. */
abstract class StorageContract {
    private static int directories;

    private OutputStorage storage;
    private String directory;

    abstract OutputStorage storage();

    /** The URI of an existing directory, without a slash at the end. */
    abstract String root();

    @BeforeEach
    void makeDirectory() throws IOException {
        storage = storage();
        directory = root() + "/of test ü" + directories++;
        assertTrue(storage.makeDirectories(directory));
    }

    private void write(String uri, byte[] bytes) throws IOException {
        try (OutputFile file = storage.create(uri)) {
            file.write(bytes, 0, bytes.length);
        }
    }

    private void write(String uri, String text) throws IOException {
        write(uri, text.getBytes(StandardCharsets.UTF_8));
    }

    private static FileSlice whole(Entry entry) {
        return new FileSlice(entry.uri(), entry.identity(), 0, entry.length(), entry.length(), List.of());
    }

    private Entry stat(String uri) throws IOException {
        return storage.stat(uri).orElseThrow();
    }

    private byte[] read(Entry entry) throws IOException {
        try (InputFile file = storage.open(whole(entry))) {
            byte[] bytes = new byte[(int) file.length()];
            int at = 0;
            while (at < bytes.length) {
                at += file.read(at, bytes, at, bytes.length - at);
            }
            return bytes;
        }
    }

    private String text(String uri) throws IOException {
        return new String(read(stat(uri)), StandardCharsets.UTF_8);
    }

    private List<String> names(String uri) throws IOException {
        return storage.list(uri).stream()
                .map(entry -> entry.uri().substring(entry.uri().lastIndexOf('/') + 1))
                .toList();
    }

    @Test
    void aFileIsReadFromAnyPosition() throws IOException {
        byte[] content = new byte[2_500_000];
        new Random(1).nextBytes(content);
        write(directory + "/file", content);
        Entry entry = stat(directory + "/file");
        assertFalse(entry.directory());
        assertEquals(content.length, entry.length());
        assertArrayEquals(content, read(entry));
        try (InputFile file = storage.open(whole(entry))) {
            byte[] target = new byte[10];
            for (int at : new int[] {2_000_000, 5, 1_048_570, content.length - 1}) {
                int count = file.read(at, target, 3, 5);
                assertTrue(count > 0);
                assertArrayEquals(
                        Arrays.copyOfRange(content, at, at + count), Arrays.copyOfRange(target, 3, 3 + count));
            }
            assertEquals(-1, file.read(content.length, target, 0, 1));
            assertEquals(-1, file.read(content.length + 1, target, 0, 1));
            assertTrue(file.read(0, target, 0, 1) > 0, "still usable");
        }
    }

    @Test
    void theBlocksOfAFileCoverIt() throws IOException {
        write(directory + "/file", new byte[2_500_000]);
        write(directory + "/empty", "");
        long at = 0;
        for (FileSlice slice : storage.blocks(stat(directory + "/file"))) {
            assertEquals(at, slice.start());
            assertTrue(slice.length() > 0);
            at += slice.length();
        }
        assertEquals(2_500_000, at);
        assertEquals(List.of(), storage.blocks(stat(directory + "/empty")));
    }

    @Test
    void aFileIsCreatedOnce() throws IOException {
        write(directory + "/file", "first");
        assertThrows(FileAlreadyExistsException.class, () -> storage.create(directory + "/file"));
        assertThrows(IOException.class, () -> storage.create(directory), "a directory is in the way");
        assertEquals("first", text(directory + "/file"));
    }

    /** Otherwise an abandoned attempt could create files again after the cleanup of its job. */
    @Test
    void aFileIsOnlyCreatedInAnExistingDirectory() throws IOException {
        assertThrows(IOException.class, () -> storage.create(directory + "/gone/file"));
        assertTrue(storage.stat(directory + "/gone").isEmpty());
    }

    @Test
    void closingAgainChangesNothing() throws IOException {
        OutputFile file = storage.create(directory + "/file");
        file.write(new byte[] {1, 2, 3}, 1, 2);
        file.close();
        file.close();
        assertArrayEquals(new byte[] {2, 3}, read(stat(directory + "/file")));
    }

    @Test
    void aListingIsSortedAndItsEntriesCanBeOpened() throws IOException {
        write(directory + "/b ü", "b");
        write(directory + "/a+#", "a");
        assertTrue(storage.makeDirectories(directory + "/c/d"));
        List<Entry> listed = storage.list(directory);
        assertEquals(3, listed.size());
        assertEquals("a", new String(read(listed.get(0)), StandardCharsets.UTF_8));
        assertEquals("b", new String(read(listed.get(1)), StandardCharsets.UTF_8));
        assertEquals(listed.get(1), stat(listed.get(1).uri()));
        assertTrue(listed.get(2).directory());
        assertEquals(List.of("d"), names(listed.get(2).uri()));
        assertEquals(List.of(), names(directory + "/c/d"));
    }

    @Test
    void whatIsNotThereIsSaid() throws IOException {
        assertTrue(storage.stat(directory + "/nothing").isEmpty());
        assertTrue(storage.stat(directory + "/nothing/in it").isEmpty());
        assertThrows(IOException.class, () -> storage.list(directory + "/nothing"));
        FileSlice nothing = new FileSlice(directory + "/nothing", "", 0, 1, 1, List.of());
        assertThrows(IOException.class, () -> storage.open(nothing));
        storage.deleteTree(directory + "/nothing");
    }

    @Test
    void aFileIsNoDirectory() throws IOException {
        write(directory + "/file", "x");
        assertThrows(IOException.class, () -> storage.makeDirectories(directory + "/file"));
        assertThrows(IOException.class, () -> storage.makeDirectories(directory + "/file/inside"));
        assertEquals("x", text(directory + "/file"));
    }

    @Test
    void directoriesAreMadeOnce() throws IOException {
        assertTrue(storage.makeDirectories(directory + "/a/b"));
        assertFalse(storage.makeDirectories(directory + "/a/b"));
        assertFalse(storage.makeDirectories(directory + "/a"));
    }

    @Test
    void aReplacedFileIsNotOpened() throws IOException {
        write(directory + "/file", "first");
        FileSlice slice = whole(stat(directory + "/file"));
        storage.open(slice).close();
        write(directory + "/other", "other");
        storage.deleteTree(directory + "/file");
        storage.move(directory + "/other", directory + "/file");
        assertThrows(IOException.class, () -> storage.open(slice));
    }

    @Test
    void aTreeIsMovedAtOnce() throws IOException {
        assertTrue(storage.makeDirectories(directory + "/hidden/ready"));
        write(directory + "/hidden/ready/part ü", "x");
        storage.move(directory + "/hidden/ready", directory + "/out");
        assertEquals("x", text(directory + "/out/part ü"));
        assertEquals(List.of(), names(directory + "/hidden"));
    }

    @Test
    void aMoveNeverOverwrites() throws IOException {
        for (String name : List.of("from", "full")) {
            assertTrue(storage.makeDirectories(directory + "/" + name));
            write(directory + "/" + name + "/file", name);
        }
        assertTrue(storage.makeDirectories(directory + "/empty"));
        write(directory + "/file", "old");
        for (String target : List.of("/full", "/empty", "/file")) {
            for (String source : List.of("/from", "/from/file")) {
                assertThrows(
                        FileAlreadyExistsException.class,
                        () -> storage.move(directory + source, directory + target),
                        source + " to " + target);
            }
        }
        assertEquals("from", text(directory + "/from/file"));
        assertEquals("full", text(directory + "/full/file"));
        assertEquals("old", text(directory + "/file"));
        assertEquals(List.of(), names(directory + "/empty"));
    }

    @Test
    void anImpossibleMoveFails() throws IOException {
        write(directory + "/file", "x");
        assertThrows(IOException.class, () -> storage.move(directory + "/nothing", directory + "/else"));
        assertThrows(IOException.class, () -> storage.move(directory + "/file", directory + "/nowhere/file"));
        assertEquals("x", text(directory + "/file"));
    }

    /** A reservation relies on this to have one holder. */
    @Test
    void onlyOneOfManyDirectoriesCanBeMovedToATarget() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            List<Callable<String>> moves = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                String claim = directory + "/claim-" + i;
                String owner = "owner " + i;
                assertTrue(storage.makeDirectories(claim));
                write(claim + "/owner", owner);
                moves.add(() -> {
                    storage.move(claim, directory + "/reserved");
                    return owner;
                });
            }
            List<String> arrived = new ArrayList<>();
            for (Future<String> move : threads.invokeAll(moves)) {
                try {
                    arrived.add(move.get());
                } catch (ExecutionException e) {
                    assertTrue(
                            e.getCause() instanceof java.nio.file.FileSystemException,
                            () -> e.getCause().toString());
                }
            }
            assertEquals(1, arrived.size());
            assertEquals(arrived.get(0), text(directory + "/reserved/owner"));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void aTreeIsDeletedWithAllInIt() throws IOException {
        assertTrue(storage.makeDirectories(directory + "/a/b/c"));
        write(directory + "/a/b/file", "x");
        storage.deleteTree(directory + "/a/b/file");
        assertEquals(List.of("c"), names(directory + "/a/b"));
        storage.deleteTree(directory + "/a");
        storage.deleteTree(directory + "/a");
        assertEquals(List.of(), names(directory));
    }
}
