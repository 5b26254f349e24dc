package io.rondo.worker.host;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskUserTest {
    @Test
    void aJobsDirectoryMustBeARealOneOfItsUser(@TempDir Path outer) throws IOException {
        int id = (Integer) Files.getAttribute(outer, "unix:uid");
        TaskUser user = new TaskUser(id, id + 2);
        Path real = Files.createDirectory(outer.resolve("real"));
        user.requireNothingPlanted(real);

        assertThrows(IOException.class, () -> new TaskUser(id + 1, id + 2).requireNothingPlanted(real));
        Path link = Files.createSymbolicLink(outer.resolve("link"), real);
        assertThrows(IOException.class, () -> user.requireNothingPlanted(link));
    }
}
