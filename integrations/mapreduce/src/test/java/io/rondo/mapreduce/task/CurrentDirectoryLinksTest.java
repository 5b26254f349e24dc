package io.rondo.mapreduce.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CurrentDirectoryLinksTest {
    @Test
    void aCachedFileReplacesAMiniclustersLinkAndLeavesItsTarget(@TempDir Path directory) throws Exception {
        Path users = Files.writeString(directory.resolve("side"), "the user's");
        Path working = Files.createDirectory(directory.resolve("working"));
        Files.createSymbolicLink(working.resolve("side"), users);
        Path targets =
                Files.createDirectories(directory.resolve(".hadoop").resolve(CurrentDirectoryLinks.targetsName()));
        Files.writeString(targets.resolve("side"), "cached");
        CurrentDirectoryLinks links = new CurrentDirectoryLinks(working);

        links.makeRoomFor(List.of("side"));
        Closeable taken = links.take(targets, List.of("side"), () -> {});

        try (taken) {
            assertEquals("cached", Files.readString(working.resolve("side")));
        }
        assertEquals("the user's", Files.readString(users));
    }
}
