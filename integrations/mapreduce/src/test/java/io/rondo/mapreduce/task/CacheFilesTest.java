package io.rondo.mapreduce.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheFilesTest {
    @TempDir
    Path directory;

    private Path current;
    private CurrentDirectoryLinks links;

    @BeforeEach
    void makeCurrentDirectory() throws IOException {
        current = Files.createDirectory(directory.resolve("current"));
        links = new CurrentDirectoryLinks(current);
    }

    /** @param entries names of empty files, or {@code name>target} for links */
    private Path unpack(String... entries) throws IOException {
        Path archive = directory.resolve("archive");
        try (var out = new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(archive)))) {
            for (String text : entries) {
                String[] parts = text.split(">", -1);
                TarArchiveEntry entry = new TarArchiveEntry(
                        parts[0], parts.length > 1 ? TarConstants.LF_SYMLINK : TarConstants.LF_NORMAL);
                entry.setLinkName(parts.length > 1 ? parts[1] : "");
                out.putArchiveEntry(entry);
                out.closeArchiveEntry();
            }
        }
        Path root = Files.createTempDirectory(directory, "unpacked");
        Archives.unpack(archive, "a.TGZ", root, () -> {});
        return root;
    }

    @Test
    void anArchiveKeepsItsLinksAndItsFilesCanBeRun() throws IOException {
        assertTrue(
                Files.isExecutable(unpack("bin/python>python3", "./bin/python3").resolve("bin/python")));
    }

    @Test
    void anArchiveWritesNothingOutsideItsDirectory() {
        assertThrows(IOException.class, () -> unpack("../current/file"));
        assertThrows(IOException.class, () -> unpack("door>" + current, "door/file"));
        assertThrows(IOException.class, () -> unpack("door>" + current, "door/link>x"));
        assertEquals(0, current.toFile().list().length);
    }

    @Test
    void aWildcardLinksEachFileAndTheCopiesAreMadeOnce() throws IOException {
        Path source = Files.createDirectory(directory.resolve("source"));
        Files.writeString(source.resolve("a"), "first");
        Files.writeString(source.resolve("b"), "first");
        Configuration conf = new Configuration();
        conf.set(MRJobConfig.CACHE_FILES, source.toUri() + "*");
        LocalCache.of(conf, directory.resolve("cache"), () -> {});
        Files.writeString(source.resolve("a"), "second");

        LocalCache again = LocalCache.of(conf, directory.resolve("cache"), () -> {});

        assertEquals(Set.of("a", "b"), again.links().keySet());
        assertEquals("first", Files.readString(again.links().get("a")));
    }

    private Path targets(String job, String name) throws IOException {
        Path targets = directory.resolve(job).resolve(".hadoop").resolve(CurrentDirectoryLinks.targetsName());
        Files.createDirectories(targets.resolve(name).getParent());
        Files.writeString(targets.resolve(name), job);
        return targets;
    }

    private Closeable take(String job, String name) throws Exception {
        return links.take(targets(job, name), List.of(name), () -> {
            throw new CancellationException("it would wait");
        });
    }

    @Test
    void anotherJobWaitsUntilTheLastAttemptHasGivenTheNameUp() throws Exception {
        Closeable first = take("one", "sub/side");
        Closeable second = take("one", "sub/side");
        first.close();
        assertThrows(CancellationException.class, () -> take("other", "sub/side"));
        second.close();

        Closeable other = take("other", "sub/side");
        assertEquals("other", Files.readString(current.resolve("sub/side")));
        other.close();
        assertEquals(0, current.toFile().list().length);
    }

    @Test
    void aUsersFileStaysAndIsNotTakenForAnotherOne() throws Exception {
        Path own = Files.writeString(current.resolve("side"), "one");

        take("one", "side").close();
        assertThrows(IOException.class, () -> take("other", "side"));

        assertFalse(Files.isSymbolicLink(own));
        assertEquals("one", Files.readString(own));
    }

    @Test
    void theLinkOfAKilledRunIsReplaced() throws Exception {
        Files.createSymbolicLink(current.resolve("side"), directory.resolve(".hadoop/links-1/side"));

        take("one", "side").close();

        assertEquals(0, current.toFile().list().length);
    }
}
