package io.rondo.client.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDirectoryTest {
    @TempDir
    Path root;

    private Path directoryWith(String name, String file) throws IOException {
        return Files.createFile(Files.createDirectory(root.resolve(name)).resolve(file));
    }

    @Test
    void onlyTheDirectoriesOfDeadProcessesAreRemoved() throws IOException {
        Path dead = directoryWith("rondo-client-0-0-dead", "lock").getParent();
        Path alive = directoryWith("rondo-client-0-0-alive", "lock");
        Path beginning = directoryWith("rondo-client-0-0-beginning", "lock.new");
        Path foreign = directoryWith("other", "lock");
        Files.createSymbolicLink(root.resolve("rondo-client-0-0-link"), foreign.getParent());
        try (FileChannel channel = FileChannel.open(alive, StandardOpenOption.WRITE)) {
            channel.lock();
            try (LocalDirectory first = LocalDirectory.in(root)) {
                LocalDirectory second = LocalDirectory.in(root);
                second.close();
                assertEquals(
                        List.of(alive, beginning, foreign, first.path()),
                        Stream.of(dead, alive, beginning, foreign, first.path(), second.path())
                                .filter(Files::exists)
                                .toList());
            }
        }
    }
}
