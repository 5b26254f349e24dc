package io.rondo.cli.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilationCacheTest {
    @TempDir
    Path directory;

    private Path kept(String name) {
        return directory.resolve("home/compiled").resolve(name);
    }

    private CompilationCache cache() {
        return new CompilationCache(kept(""), 3 * CompilationCache.BLOCK);
    }

    /** Checks the result, and returns whether the compiler ran. */
    private boolean compiles(String key) throws IOException {
        AtomicBoolean ran = new AtomicBoolean();
        Path classes = Files.createTempDirectory(directory, "classes");
        CompilationCache.Compilation compilation = into -> {
            ran.set(true);
            Files.writeString(Files.createDirectory(into.resolve("a")).resolve("A.class"), key);
            return "süß: " + key;
        };
        assertEquals("süß: " + key, cache().compile(key, compilation, classes));
        assertEquals(key, Files.readString(classes.resolve("a/A.class")));
        return ran.get();
    }

    @Test
    void keepsClassesAndWarningsForTheirOwnerAlone() throws IOException {
        assertTrue(compiles("a"));
        assertFalse(compiles("a"));
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(kept(""))));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(kept("a"))));
    }

    @Test
    void aDamagedFileIsReplaced() throws IOException {
        compiles("a");
        byte[] whole = Files.readAllBytes(kept("a"));
        for (int at = 0; at < whole.length; at += 5) {
            Files.write(kept("a"), Arrays.copyOf(whole, at));
            assertTrue(compiles("a"));
            byte[] flipped = whole.clone();
            flipped[at] ^= 1;
            Files.write(kept("a"), flipped);
            assertTrue(compiles("a"));
        }
        assertFalse(compiles("a"));
        Files.copy(kept("a"), kept("b"), StandardCopyOption.COPY_ATTRIBUTES);
        assertTrue(compiles("b"));
    }

    @Test
    void whatOthersMayWriteIsNotUsed() throws IOException {
        compiles("a");
        Files.setPosixFilePermissions(kept("a"), PosixFilePermissions.fromString("rw-rw----"));
        assertTrue(compiles("a"));
        Files.setPosixFilePermissions(kept(""), PosixFilePermissions.fromString("rwx---rwx"));
        assertTrue(compiles("a"));
        compiles("b");
        assertFalse(Files.exists(kept("b")));
    }

    @Test
    void aDirectoryThatCannotBeMadeIsNoError() throws IOException {
        Files.createFile(directory.resolve("home"));
        assertTrue(compiles("a"));
        assertTrue(compiles("a"));
    }

    @Test
    void anotherCommandMayKeepTheSameMeanwhile() throws IOException {
        CompilationCache.Compilation overtaken = into -> {
            assertTrue(compiles("a"));
            Files.writeString(Files.createDirectory(into.resolve("a")).resolve("A.class"), "a");
            return "süß: a";
        };
        cache().compile("a", overtaken, Files.createDirectory(directory.resolve("slow")));
        assertFalse(compiles("a"));
    }

    @Test
    void whatWasUsedLongestAgoMakesRoom() throws IOException {
        compiles("a");
        compiles("b");
        Files.setLastModifiedTime(kept("a"), FileTime.fromMillis(1000));
        Files.setLastModifiedTime(kept("b"), FileTime.fromMillis(2000));
        Files.setLastModifiedTime(Files.createFile(kept(".killed.partial")), FileTime.fromMillis(3000));
        assertFalse(compiles("a"));
        compiles("c");
        compiles("d");
        assertEquals(Set.of("a", "c", "d"), Set.of(kept("").toFile().list()));
    }
}
