package io.rondo.engine.planned.targets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rondo.engine.data.disk.LocalStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionDirectoryTest {
    @Test
    void aResetAlsoRemovesWhatAKilledOneHasLeft(@TempDir Path directory) throws IOException {
        for (String name : List.of("position", ".position.rondo-reset")) {
            Files.createFile(Files.createDirectory(directory.resolve(name)).resolve("_position"));
        }

        new PositionDirectory(new LocalStorage(), "file:" + directory.resolve("position")).remove();

        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(directory.resolve(".position.rondo-was-reset")), left.toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"old-8d1f", "replacing-8d1f/out"})
    void aPositionThatIsSetAsideIsFoundAndReset(String aside, @TempDir Path directory) throws IOException {
        Files.createFile(Files.createDirectories(directory.resolve(".position.rondo-" + aside))
                .resolve("_position"));
        var position = new PositionDirectory(new LocalStorage(), "file:" + directory.resolve("position"));
        assertTrue(position.exists());
        position.remove();
        assertFalse(position.exists());
    }
}
