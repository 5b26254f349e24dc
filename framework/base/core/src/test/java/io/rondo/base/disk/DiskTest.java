package io.rondo.base.disk;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DiskTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileSystemNeedNotSyncDirectories() throws IOException {
        Path directory = Path.of("/proc/self");
        try (FileChannel channel = FileChannel.open(directory)) {
            assertThrows(IOException.class, () -> channel.force(true));
        }
        Disk.syncDirectory(directory);
    }

    @Test
    void anotherFailureIsReported(@TempDir Path directory) {
        assertThrows(NoSuchFileException.class, () -> Disk.syncDirectory(directory.resolve("none")));
    }
}
