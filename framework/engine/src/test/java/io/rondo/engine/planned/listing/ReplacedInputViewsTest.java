package io.rondo.engine.planned.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rondo.base.error.RondoException;
import io.rondo.engine.data.disk.LocalStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job that replaces its input is planned on one host, and checked on another. */
class ReplacedInputViewsTest {
    @Test
    void anotherHostFindsTheSameCommitUntilAJobWritesOne(@TempDir Path directory) throws IOException {
        LocalStorage storage = new LocalStorage();
        Path success = Files.writeString(directory.resolve("_SUCCESS"), "one");
        String uri = "file:" + directory;
        String here = ReplacedInput.asItIs(storage, uri).commit();
        ReplacedInput elsewhere = new ReplacedInput(uri, "ff" + here.replaceFirst("/", "-other/"));
        elsewhere.requireUnchanged(storage);
        Files.writeString(success, "another");
        RondoException refusal = assertThrows(RondoException.class, () -> elsewhere.requireUnchanged(storage));
        assertEquals("input-changed", refusal.code());
    }
}
