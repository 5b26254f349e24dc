package io.rondo.engine.data.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.api.io.FileSlice;
import io.rondo.api.io.InputFile;
import io.rondo.engine.data.storage.Storage.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalIdentityTest {
    private final LocalStorage storage = new LocalStorage();

    @TempDir
    Path directory;

    private Path file;
    private Entry listed;

    @BeforeEach
    void list() throws IOException {
        file = Files.writeString(directory.resolve("in"), "one");
        listed = storage.list(directory.toString()).get(0);
    }

    private long lengthAs(String identity) throws IOException {
        try (InputFile opened = storage.open(new FileSlice(listed.uri(), identity, 0, 3, 3, List.of()))) {
            return opened.length();
        }
    }

    private void assertChanged(String identity) {
        String said = assertThrows(IOException.class, () -> lengthAs(identity)).getMessage();
        assertTrue(said.contains("was changed after the job was submitted"), said);
    }

    private void replaceKeepingLengthAndTime() throws IOException {
        Path other = Files.writeString(directory.resolve("other"), "two");
        Files.setLastModifiedTime(other, Files.getLastModifiedTime(file));
        Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** The client has listed {@code 81:7:5:a/10/100}: device, inode, directory, view, length and time. */
    @ParameterizedTest
    @CsvSource({
        "a shared mount,                         84:7:5:b/10/100, false, true",
        "grown there,                            84:7:5:b/20/200, false, true",
        "rewritten there,                        84:7:5:b/10/200, false, false",
        "cut there,                              84:7:5:b/9/100,  false, false",
        "replaced there with the same time,      84:8:5:b/10/100, false, false",
        "replaced in a volume of two containers, 81:8:5:b/10/100, true,  false",
        "replaced with its directory,            81:8:6:a/10/100, true,  false",
        "a copy,                                 84:8:6:b/10/100, true,  true",
        "a copy on a disk with the same number,  81:8:6:b/10/100, true,  true",
        "a copy in a directory of that number,   84:8:5:b/10/100, true,  true",
        "a copy with another time,               84:8:6:b/10/200, true,  false",
        "a longer file with the same numbers,    84:7:5:b/20/200, true,  false"
    })
    void whatAWorkerFinds(String what, String found, boolean onLocalDisk, boolean same) {
        LocalIdentity ofClient = LocalIdentity.parse("81:7:5:a/10/100").orElseThrow();
        assertEquals(same, LocalIdentity.parse(found).orElseThrow().hasContentOf(ofClient, () -> onLocalDisk), what);
    }

    @Test
    void aFileThatAnotherHostHasListedIsOpened() throws IOException {
        LocalIdentity here = LocalIdentity.parse(listed.identity()).orElseThrow();
        String time = "/3/" + here.modifiedNanos();
        assertEquals(3, lengthAs("other:" + here.inode() + ":" + here.directory() + ":other" + time));
        assertEquals(3, lengthAs("other:0:0:other" + time));
        assertChanged("other:0:0:other/3/1");
    }

    @Test
    void aFileMayGrowButNotBeReplaced() throws IOException {
        assertEquals(Optional.of(listed), storage.stat(listed.uri()));
        replaceKeepingLengthAndTime();
        assertChanged(listed.identity());
        String identity = storage.stat(listed.uri()).orElseThrow().identity();
        Files.writeString(file, "more", StandardOpenOption.APPEND);
        assertEquals(3, lengthAs(identity));
    }

    @Test
    void whatAnEarlierReleaseHasStoredStillCounts() throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        String time = String.valueOf(attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS));
        String stored = attributes.fileKey() + "/3/" + time;
        assertEquals(time, storage.stamp(listed), "as in a position");
        assertTrue(listed.identity().matches("[^/]*/3/" + time), "as in the digest of a run");
        assertEquals(3, lengthAs(stored));
        assertEquals(3, lengthAs(stored.replace("dev=", "dev=1")));
        replaceKeepingLengthAndTime();
        assertChanged(stored);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theProbeFindsTheOwnerOfNewFilesAndLeavesNothing() throws IOException {
        assertEquals(Optional.of(Files.getOwner(file)), OwnerProbe.in(directory));
        assertEquals(Optional.empty(), OwnerProbe.in(directory.resolve("missing")));
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(file), left.toList());
        }
    }
}
