package io.rondo.engine.planned.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.disk.LocalStorage;
import io.rondo.engine.planned.listing.InputFiles.Found;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampledDigestTest {
    private final LocalStorage storage = new LocalStorage();

    @TempDir
    Path directory;

    private List<Found> listed(String name, String content) throws IOException {
        Path file = Files.writeString(directory.resolve(name), content);
        return List.of(new Found(storage, storage.stat(file.toUri().toString()).orElseThrow()));
    }

    private String ofUnreadable(String name, String content) throws IOException {
        List<Found> files = listed(name, content);
        Files.delete(directory.resolve(name));
        return SampledDigest.of(files);
    }

    @Test
    void aFileThatCannotBeReadStillCountsByItsNameAndSize() throws IOException {
        String loaded = SampledDigest.of(listed("a.csv", "1\n"));

        assertTrue(loaded.startsWith(ofUnreadable("a.csv", "1\n")));
        assertFalse(loaded.startsWith(ofUnreadable("b.csv", "1\n")));
        assertFalse(loaded.startsWith(ofUnreadable("a.csv", "10\n")));
    }

    @Test
    void theDigestThatTargetsStoreStaysTheSame() throws IOException {
        String loaded = SampledDigest.of(listed("a.csv", "1\n"));

        assertEquals("cfd4a2a0835b3c76843262ef9d963ea1", loaded);
        assertNotEquals(loaded, SampledDigest.of(listed("a.csv", "2\n")));
    }
}
