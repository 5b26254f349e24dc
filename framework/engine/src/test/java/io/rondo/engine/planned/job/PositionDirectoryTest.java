package io.rondo.engine.planned.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rondo.engine.data.disk.LocalStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PositionDirectoryTest {
    @Test
    void aResetAlsoRemovesWhatAKilledOneHasLeft(@TempDir Path directory) throws IOException {
        for (String name : List.of("position", ".position.rondo-reset")) {
            Files.createFile(Files.createDirectory(directory.resolve(name)).resolve("_position"));
        }

        new PositionDirectory(new LocalStorage(), "file:" + directory.resolve("position")).remove();

        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
