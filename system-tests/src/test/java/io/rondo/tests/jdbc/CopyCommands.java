package io.rondo.tests.jdbc;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rondo.base.log.ProcessLog;
import io.rondo.tests.commands.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;

/** For tests that run {@code bin/copy}. In their commands, {@code @} stands for the test's directory. */
abstract class CopyCommands extends ReadDatabases {
    @TempDir
    Path directory;

    /** The warnings and notices of the last copy. */
    final List<String> said = new CopyOnWriteArrayList<>();

    JsonNode copy(int exit, String words) throws Exception {
        said.clear();
        ProcessLog.divert(event -> event.logger().equals(ProcessLog.NOTICES) && said.add(event.message()));
        try {
            return Commands.run(exit, "copy " + words.replace("@", directory + "/"));
        } finally {
            ProcessLog.divert(event -> false);
        }
    }

    JsonNode load(int exit, String csv, String words) throws Exception {
        Files.writeString(directory.resolve("in.csv"), csv);
        return copy(exit, "@in.csv " + words);
    }

    void assertSaid(String part) {
        assertTrue(said.stream().anyMatch(message -> message.contains(part)), said::toString);
    }
}
