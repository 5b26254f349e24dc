package io.rondo.base.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDiskTest {
    @Test
    void aReplacedFileHasOnlyItsNewContent(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("orders");
        DiskOperations.SCRATCH.replace(file, new byte[] {1, 2, 3});
        DiskOperations.SCRATCH.replace(file, new byte[] {4});

        assertArrayEquals(new byte[] {4}, DiskOperations.SCRATCH.readAll(file));
        assertEquals(List.of(file), DiskOperations.SCRATCH.list(directory));
    }
}
